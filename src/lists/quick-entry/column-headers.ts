// The column headers that are recognised in pasted tables and imported spreadsheets.

import { foldCaseAndAccents } from '../../shared/text.ts'

export type PastedColumnKind = 'name' | 'quantity' | 'unit' | 'shop' | 'done' | 'note' | 'count' | 'other'

/** The folded header names that users give each column. */
const COLUMN_NAMES: Readonly<Record<PastedColumnKind, string>> = {
  name:
    'nome|artigo|artigos|produto|produtos|item|itens|descricao|ingrediente|ingredientes|compras|lista|lista de compras|o que|name|items|' +
    'product|products|article|description|ingredient|ingredients|shopping list|what|nombre|articulo|articulos|producto|productos|descripcion|food|alimento|comida',
  quantity: 'quantidade|quantidades|quant|qtd|qtde|qt|quantity|qty|amount|count|how many|how much|cantidad|cant',
  unit: 'unidade|unidades|un|uni|unid|und|medida|unit|units|uom|measure|unidad|ud|uds',
  shop: 'loja|lojas|local|onde|supermercado|mercado|shop|store|where|market|supermarket|tienda|donde|super',
  done: 'comprado|feito|no cesto|done|bought|checked|got it|hecho|en la cesta|✓|✔|✅|☑|x',
  note: 'nota|notas|observacao|observacoes|obs|comentario|comentarios|note|notes|comment|comments|observaciones',
  count: 'n.o|no|nr|#',
  other:
    'preco|precos|preco unitario|valor|custo|total|subtotal|categoria|seccao|secao|corredor|marca|price|unit price|cost|category|' +
    'section|aisle|department|brand|precio|precios|precio unitario|importe|coste|seccion|pasillo'
}
const columnsByName = new Map(
  (Object.keys(COLUMN_NAMES) as PastedColumnKind[]).flatMap(column =>
    COLUMN_NAMES[column].split('|').map(name => [name, column] as const)
  )
)

/** Returns the meaning of a column from its header text, or undefined if it is not recognised. */
export const findColumnKindByHeader = (name: string): PastedColumnKind | undefined =>
  columnsByName.get(foldCaseAndAccents(name).replace(/[.:?]$/, ''))
