import type { Field } from '../../shared/field-error.ts'
import { fold } from '../../shared/text.ts'
import { knownUnit, readUnit } from '../items/quantity.ts'
import { joinShops } from '../shops/shop-names.ts'
import { type Amount, isPrice, readAlone } from './amount.ts'
import { checkTexts, type Own, readLine } from './line.ts'
import { unmarked } from './marks.ts'
import { containers, measures } from './words.ts'

/** Rows of a spreadsheet or a table: a cell for the name, and others for how much of it, and where. */

export type Column = 'name' | 'quantity' | 'unit' | 'shop' | 'done' | 'note' | 'count' | 'other'

/** What people call the columns of a list, folded. */
const headings: Readonly<Record<Column, string>> = {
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
const columnOf = new Map(
  (Object.keys(headings) as Column[]).flatMap(column =>
    headings[column].split('|').map(name => [name, column] as const)
  )
)

/** What is in a column, by what people call it. */
export const columnNamed = (name: string): Column | undefined => columnOf.get(fold(name).replace(/[.:?]$/, ''))

export interface Table {
  /** The delimiter. */
  sign: string
  /** The cells of the header. */
  names: readonly string[]
  /** What is in them; undefined: something else. */
  columns: readonly (Column | undefined)[]
}

export type Row = Own & { note: string }

/** Only this many cells are searched for a quantity or a shop. */
const MAX_CELLS = 12

/** A cell may stand in quotes, each of its own twice. */
const split = (line: string, sign: string): string[] =>
  Array.from(`${line}${sign}`.matchAll(new RegExp(`("(?:[^"]|"")*"|[^${sign}]*)[${sign}]`, 'g')), ([, cell = '']) =>
    (/^".*"$/.test(cell) ? cell.slice(1, -1).replace(/""/g, '"') : cell).replace(/\s+/g, ' ').trim()
  )

/** As Markdown has its rows. */
const inPipes = /^\|(.*)\|$/
const withoutPipes = (line: string): string => inPipes.exec(line.trim())?.[1] ?? line

/** Reads a header line; undefined if the line is none. */
export function tableOf(line: string): Table | undefined {
  const sign = ['\t', '|', ';', ','].find(one => withoutPipes(line).includes(one))
  // With a bullet it is an item of our own lists, whatever that is called.
  if (!sign || /^- /.test(line)) return undefined
  const names = split(withoutPipes(line), sign)
  const columns = names.map(columnNamed)
  return columns.includes('name') && columns.filter(Boolean).length > 1 ? { sign, names, columns } : undefined
}

/** The cells of a line, which is `text` without its marks; undefined where it is no row of a table. */
export function cellsIn(line: string, text: string, table?: Table): string[] | undefined {
  if (table && withoutPipes(line).includes(table.sign)) return split(withoutPipes(line), table.sign)
  if (text.includes('\t')) return split(text, '\t')
  if (inPipes.test(line.trim())) return split(withoutPipes(line), '|')
  // A line with quotes, or with a bullet as in our own lists, is no row.
  return /^- |"/.test(line)
    ? undefined
    : ['|', ';']
        .map(sign => split(line, sign))
        .find(cells => cells.length > 2 && cells.slice(1, MAX_CELLS).some(cell => readAlone(cell)))
}

const isYes = /^(?:true|verdadeiro|verdadero|sim|s[ií]|yes|x)$/i
const isNo = /^(?:false|falso|n[ãa]o|no)$/i
const isTicked = (cell: string): boolean => isYes.test(cell) || (unmarked(cell).text === '' && unmarked(cell).done)
const isUnit = (word: string): boolean =>
  knownUnit(word) !== undefined || containers.has(fold(word)) || measures.includes(fold(word))

/** What is in which cell, where no line above says it: the name, then or before it how much of it, then the shop. */
export function guessColumns(all: readonly string[]): (Column | undefined)[] {
  const cells = all.slice(0, MAX_CELLS)
  const columns = cells.map((cell): Column | undefined => (isNo.test(cell) || isTicked(cell) ? 'done' : undefined))
  const free = (from: number, fits: (cell: string, index: number) => boolean) =>
    cells.findIndex((cell, index) => index >= from && !columns[index] && cell !== '' && fits(cell, index))
  const put = (index: number, column: Column) => {
    if (index >= 0) columns[index] = column
  }
  const units = cells.map(isUnit)
  const alone = cells.map(readAlone)
  // `1.500` is one only with its unit, and a price stands behind the name.
  const amounts = cells.map(
    (cell, index) =>
      (alone[index] !== undefined && (index === 0 || !isPrice(cell))) ||
      (units[index + 1] && readAlone(`${cell} ${cells[index + 1]}`) !== undefined)
  )
  const isAmount = (_: string, index: number) => amounts[index] === true
  const isUnitAt = (index: number) => units[index] === true && amounts[index - 1] === true
  const name = free(0, (cell, index) => /\p{L}/u.test(cell) && !isAmount(cell, index) && !isUnitAt(index))
  put(name, 'name')
  // Before the name it may count the rows; behind it a price has decimals.
  const [before, after] = [free(0, isAmount), free(name, isAmount)]
  const isCount = before >= 0 && before < name && /^\d+$/.test(cells[after] ?? '')
  const quantity = isCount ? after : before
  put(before, isCount ? 'count' : 'quantity')
  put(quantity, 'quantity')
  if (isUnitAt(quantity + 1) && !columns[quantity + 1]) put(quantity + 1, 'unit')
  // `leite⇥1 L⇥6` are six of one litre.
  const count = free(quantity + 1, (cell, index) => isAmount(cell, index) && alone[index]?.unit === '')
  if (name >= 0 && name < quantity && count > 0 && alone[quantity]?.unit) {
    put(quantity, 'name')
    put(count, 'quantity')
  }
  put(
    free(name, cell => /^[^\d€$£]*\p{L}/u.test(cell)),
    'shop'
  )
  return columns
}

/** One item of a row, with what no other field has in its note; undefined where it names none. */
export function readCells(cells: readonly string[], table?: Table): Field<Row> | undefined {
  const columns = table?.columns ?? guessColumns(cells)
  const of = (column: Column) => cells.filter((cell, index) => columns[index] === column && cell !== '').join(' ')
  const [name, quantity, unit, shop] = [of('name'), of('quantity'), of('unit'), of('shop')]
  if (name === '') return undefined
  const amount = readAlone(`${quantity} ${unit}`.trim()) ?? withUnit(readAlone(quantity), unit)
  const read = readLine(name)
  if (read.error) return read
  const notes = cells.flatMap((cell, index) => {
    const column = columns[index]
    const isAmount = column === 'quantity' || column === 'unit'
    const isElsewhere = isAmount ? amount !== undefined : column && column !== 'note' && column !== 'other'
    if (cell === '' || isElsewhere) return []
    return column === 'note' || !table ? cell : `${table.names[index] ?? ''}: ${cell}`
  })
  return checkTexts({
    ...read.value,
    ...(amount && { ...amount, name: unmarked(name).text, text: '' }),
    shop: joinShops([read.value.shop, shop]),
    done: read.value.done || isTicked(of('done')),
    said: {
      quantity: read.value.said.quantity || amount !== undefined,
      unit: (amount ?? read.value).unit !== '',
      shop: read.value.said.shop || shop !== ''
    },
    note: notes.join('\n')
  })
}

function withUnit(amount: Amount | undefined, word: string): Amount | undefined {
  const unit = readUnit(word).value
  return amount && unit !== undefined ? { thousandths: amount.thousandths, unit } : undefined
}
