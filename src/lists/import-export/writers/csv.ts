import Papa from 'papaparse'
import { getTranslatorForLanguage, type Language } from '../../../i18n/index.ts'
import { formatQuantity } from '../../items/quantity.ts'
import type { ItemData, ListData } from '../types.ts'

/** Lists as a spreadsheet opens them by a double click, where people speak a language. */

/** Spreadsheets expect semicolons where the comma is the decimal sign. */
const DELIMITERS = { pt: ';', en: ',', es: ';' } as const

/** A spreadsheet takes a cell that begins like this for a formula. Leading apostrophes are escaped, too, so that they read back. */
const FORMULA_START = /^'*[=+\-@\t\r＝＋－＠]/
const escapeFormula = (text: string): string => (FORMULA_START.test(text) ? `'${text}` : text)

/** With four decimals where three could be taken for thousands. */
const formatQuantityCell = ({ thousandths }: ItemData, language: Language): string =>
  formatQuantity(thousandths, language).replace(/[.,]\d{3}$/, '$&0')

const COLUMNS = ['name', 'quantity', 'unit', 'shop', 'note', 'done', 'list', 'template', 'number'] as const
type CsvRow = Partial<Record<(typeof COLUMNS)[number], string>>

export function formatCsv(lists: readonly ListData[], language: Language): string {
  const t = getTranslatorForLanguage(language)
  const keys = lists.map(({ name, isTemplate }) => `${name} ${isTemplate}`)
  // Numbers tell lists of one name apart, and one that has neither a name nor items from nothing.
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
  // Without the mark Excel takes it for Windows-1252.
  return `\ufeff${Papa.unparse(table, { delimiter: DELIMITERS[language], newline: '\r\n' })}\r\n`
}
