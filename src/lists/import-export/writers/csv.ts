import Papa from 'papaparse'
import { getTranslatorForLanguage, type Language } from '../../../i18n/index.ts'
import { formatQuantity } from '../../items/quantity.ts'
import type { ItemData, ListData } from '../types.ts'

/** Writes lists as CSV that a spreadsheet in the user's locale opens with a double click. */

/** Spreadsheets expect semicolons where the comma is the decimal separator. */
const DELIMITERS = { pt: ';', en: ',', es: ';' } as const

/**
 * Matches a cell that a spreadsheet would treat as a formula. Leading apostrophes are escaped too, so that they survive
 * an import.
 */
const FORMULA_START = /^'*[=+\-@\t\r＝＋－＠]/
const escapeFormula = (text: string): string => (FORMULA_START.test(text) ? `'${text}` : text)

/** Formats a quantity, with four decimals where three could be mistaken for thousands. */
const formatQuantityCell = ({ thousandths }: ItemData, language: Language): string =>
  formatQuantity(thousandths, language).replace(/[.,]\d{3}$/, '$&0')

const COLUMNS = ['name', 'quantity', 'unit', 'shop', 'note', 'done', 'list', 'template', 'number'] as const
type CsvRow = Partial<Record<(typeof COLUMNS)[number], string>>

export function formatCsv(lists: readonly ListData[], language: Language): string {
  const t = getTranslatorForLanguage(language)
  const keys = lists.map(({ name, isTemplate }) => `${name} ${isTemplate}`)
  // List numbers distinguish lists with the same name, and keep an unnamed, empty list from becoming an empty row.
  const areNumbered =
    new Set(keys).size < keys.length ||
    lists.some(({ name, isTemplate, items }) => !name && !isTemplate && !items.length)
  const hasTemplates = lists.some(({ isTemplate }) => isTemplate)
  const usedColumns = COLUMNS.filter(
    column => (column !== 'template' || hasTemplates) && (column !== 'number' || areNumbered)
  )
  const rows = lists.flatMap(({ name, isTemplate, items }, index) => {
    const listCells: CsvRow = { list: escapeFormula(name), template: isTemplate ? 'x' : '', number: String(index + 1) }
    const itemRows = items.map(
      (item): CsvRow => ({
        name: escapeFormula(item.type),
        quantity: formatQuantityCell(item, language),
        unit: item.unit,
        shop: escapeFormula(item.shop),
        note: escapeFormula(item.note),
        done: item.done ? 'x' : '',
        ...listCells
      })
    )
    return itemRows.length > 0 ? itemRows : [listCells]
  })
  const table = [
    usedColumns.map(column => t(`file.column.${column}`)),
    ...rows.map(row => usedColumns.map(column => row[column] ?? ''))
  ]
  // Without the byte order mark, Excel assumes Windows-1252.
  return `\ufeff${Papa.unparse(table, { delimiter: DELIMITERS[language], newline: '\r\n' })}\r\n`
}
