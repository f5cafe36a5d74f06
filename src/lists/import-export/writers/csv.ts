import Papa from 'papaparse'
import { type Language, translator } from '../../../i18n/index.ts'
import { formatQuantity } from '../../items/quantity.ts'
import type { FileItem, FileList } from '../types.ts'

/** Lists as a spreadsheet opens them by a double click, where people speak a language. */

/** Spreadsheets expect semicolons where the comma is the decimal sign. */
const signs = { pt: ';', en: ',', es: ';' } as const

/** A spreadsheet takes a cell that begins like this for a formula. Leading apostrophes are escaped, too, so that they read back. */
const begins = /^'*[=+\-@\t\r＝＋－＠]/
const shielded = (text: string): string => (begins.test(text) ? `'${text}` : text)

/** With four decimals where three could be taken for thousands. */
const quantityOf = ({ thousandths }: FileItem, language: Language): string =>
  formatQuantity(thousandths, language).replace(/[.,]\d{3}$/, '$&0')

const columns = ['name', 'quantity', 'unit', 'shop', 'note', 'done', 'list', 'template', 'number'] as const
type Cells = Partial<Record<(typeof columns)[number], string>>

export function asCsv(lists: readonly FileList[], language: Language): string {
  const t = translator(language)
  const keys = lists.map(({ name, isTemplate }) => `${name} ${isTemplate}`)
  // Numbers tell lists of one name apart, and one that has neither a name nor items from nothing.
  const areNumbered =
    new Set(keys).size < keys.length ||
    lists.some(({ name, isTemplate, items }) => !name && !isTemplate && !items.length)
  const hasTemplates = lists.some(({ isTemplate }) => isTemplate)
  const shown = columns.filter(it => (it !== 'template' || hasTemplates) && (it !== 'number' || areNumbered))
  const rows = lists.flatMap(({ name, isTemplate, items }, index) => {
    const ofList: Cells = { list: shielded(name), template: isTemplate ? 'x' : '', number: String(index + 1) }
    const ofItems = items.map(
      (item): Cells => ({
        name: shielded(item.type),
        quantity: quantityOf(item, language),
        unit: item.unit,
        shop: shielded(item.shop),
        note: shielded(item.note),
        done: item.done ? 'x' : '',
        ...ofList
      })
    )
    return ofItems.length > 0 ? ofItems : [ofList]
  })
  const all = [shown.map(it => t(`file.column.${it}`)), ...rows.map(row => shown.map(it => row[it] ?? ''))]
  // Without the mark Excel takes it for Windows-1252.
  return `\ufeff${Papa.unparse(all, { delimiter: signs[language], newline: '\r\n' })}\r\n`
}
