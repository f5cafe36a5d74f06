// The column headers that are recognised in pasted tables and imported spreadsheets.

import { foldCaseAndAccents } from '../../shared/text.ts'

export type PastedColumnKind = 'name' | 'quantity' | 'unit' | 'shop' | 'done' | 'note' | 'count' | 'other'

const PRICE_NAMES = 'preco|precos|valor|custo|price|cost|precio|precios|coste'
const UNIT_PRICE_NAMES = 'preco unitario|valor unitario|unit price|precio unitario'

/** The folded header names that users give each column. */
const COLUMN_NAMES: Readonly<Record<PastedColumnKind, string>> = {
  name:
    'nome|artigo|artigos|produto|produtos|item|itens|descricao|ingrediente|ingredientes|compras|lista|lista de compras|o que|name|items|' +
    'product|products|article|description|ingredient|ingredients|shopping list|what|nombre|articulo|articulos|producto|productos|descripcion|food|alimento|comida|' +
    'nome do produto|nome do artigo|item name|product name|nombre del producto|nombre del articulo',
  quantity: 'quantidade|quantidades|quant|qtd|qtde|qt|quantity|qty|amount|count|how many|how much|cantidad|cant',
  unit: 'unidade|unidades|un|uni|unid|und|medida|unit|units|uom|measure|unidad|ud|uds',
  shop: 'loja|lojas|local|onde|supermercado|mercado|shop|store|where|market|supermarket|tienda|donde|super',
  done: 'comprado|feito|no cesto|done|bought|checked|got it|hecho|en la cesta|✓|✔|✅|☑|x',
  note: 'nota|notas|observacao|observacoes|obs|comentario|comentarios|note|notes|comment|comments|observaciones',
  count: 'n.o|no|nr|#',
  other:
    `${PRICE_NAMES}|${UNIT_PRICE_NAMES}|total|subtotal|categoria|seccao|secao|corredor|marca|category|` +
    'section|aisle|department|brand|importe|seccion|pasillo'
}
const columnsByName = new Map(
  (Object.keys(COLUMN_NAMES) as PastedColumnKind[]).flatMap(column =>
    COLUMN_NAMES[column].split('|').map(name => [name, column] as const)
  )
)

/** Returns the meaning of a column from its header text, or undefined if it is not recognised. */
export const findColumnKindByHeader = (name: string): PastedColumnKind | undefined =>
  columnsByName.get(foldCaseAndAccents(name).replace(/[.:?]$/, ''))

const PRICE_HEADER = new RegExp(`^(?:(${UNIT_PRICE_NAMES})|${PRICE_NAMES})(?=$|[ (/.:])`)

/**
 * Parses the header of a price column, such as `Preço (€/kg)`. Returns what would follow the number in a typed line:
 * `€/kg`. Returns undefined for any other header.
 */
export function parsePriceHeader(name: string): string | undefined {
  const [match, unitPrice] = PRICE_HEADER.exec(foldCaseAndAccents(name)) ?? []
  if (match === undefined) return undefined
  const rest = name
    .slice(match.length)
    .replace(/[()]|[.:]$/g, '')
    .trim()
  return unitPrice && !rest.includes('/') ? `${rest} each`.trim() : rest
}
