/** The inputs of `npm run bench -- stalls`. Each is built at a scale of 1 and of 10. */
import { writeXlsx } from 'hucre/xlsx'
import {
  MAX_IMPORT_BYTES,
  MAX_ITEMS_PER_LIST,
  MAX_OWN_AISLES,
  MAX_SHOPS_WITH_AISLE_ORDER
} from '../src/model/limits.ts'
import {
  buildBlankNumbersWorkbook,
  buildRowXml,
  buildSheetXml,
  buildSparseWorkbook,
  buildWorkbook,
  repeatText
} from '../test/helper/workbooks.ts'

const buildCsv = (count: number, buildRow: (index: number) => string): string =>
  `Item,Quantity,Unit,Shop,Note,Price\n${repeatText(count, index => `${buildRow(index)}\n`)}`

export const buildOrdinaryFile = (count: number): string =>
  buildCsv(count, n => `Product ${n}x,2,kg,Shop${n % 5},,1.50`)

const buildNames = (count: number): string[] => Array.from({ length: count }, (_, n) => `Produto ${n}.`)
const buildLines = (count: number, formatLine: (name: string) => string) => buildNames(count).map(formatLine).join('\n')
/** This note on every item of a full list brings a file close to the size limit. */
const NOTE = ''.padEnd(MAX_IMPORT_BYTES / MAX_ITEMS_PER_LIST - 64, 'sem sal ')

export const buildCsvWithNotes = (count: number): string =>
  `Artigo;Quantidade;Nota\n${buildLines(count, name => `${name};2 kg;${NOTE}`)}`

/** A file of each format with this many items. With a full list's items, it is the largest that an import accepts. */
export const LARGEST_FILES: Record<string, (count: number) => string | Promise<Uint8Array>> = {
  text: count => buildLines(count, name => `2 kg ${name} ${NOTE.slice(0, 100)} @Mercado`),
  Markdown: count => `# Casa\n\n${buildLines(count, name => `- [ ] 2 kg ${name}\n  > ${NOTE}`)}`,
  CSV: buildCsvWithNotes,
  'CSV of 100 columns': count => `Artigo${';x'.repeat(99)}\n${buildLines(count, name => name + ';1,25'.repeat(99))}`,
  JSON: count => JSON.stringify(buildNames(count).map(name => ({ name, note: NOTE }))),
  workbook: count =>
    writeXlsx({
      sheets: [{ name: 'Casa', rows: [['Artigo', 'Nota'], ...buildNames(count).map(name => [name, name + NOTE])] }]
    })
}

const toLetters = (index: number): string => String(index).replace(/\d/g, digit => 'abcdefghij'.charAt(Number(digit)))

/** Files in which every row is the same product. */
export const NAMESAKE_FILES: Record<string, (count: number) => string> = {
  shops: count => buildCsv(count, n => `milk,1,,Shop${n},,`),
  units: count => buildCsv(count, n => `milk,1,x${toLetters(n)},,,`),
  notes: count => buildCsv(count, n => `milk,1,,,note ${n},`),
  'shops in each row': count => buildCsv(count, n => `milk,1,,"${repeatText(15, k => `s${15 * n + k},`)}",,`),
  'full notes': count => buildCsv(count, n => `milk,1,,,${String(n).padEnd(490, 'x')},`),
  'texts of the largest size': count =>
    `# Home\n\n${repeatText(count, n => `- [ ] ${'𠀀'.repeat(140)}\n  > ${'𠀀'.repeat(490)}${n}\n`)}`,
  'lines in its notes': count =>
    `# Home\n\n${repeatText(count, n => `- [ ] milk\n${repeatText(90, k => `  > ${(90 * n + k).toString(36)}\n`)}`)}`,
  prices: count => buildCsv(count, n => `milk,0.5,l,Shop${n},,${((n + 1) / 100).toFixed(2)}`)
}

const ONE_ITEM = [buildSheetXml(buildRowXml('milk|2'))]

export const HARD_FILES: Record<string, (scale: number) => Buffer | string> = {
  'workbook, sparse sheets': scale => buildSparseWorkbook(5 * scale),
  'workbook, numbers in 1,100 blank formats': scale => buildBlankNumbersWorkbook(20_000 * scale, 1100),
  'workbook, far columns': scale =>
    buildWorkbook({
      sheets: [buildSheetXml('<row><c r="CV1"><v>1</v></c><c r="XFD1"><v>1</v></c></row>'.repeat(1000 * scale))]
    }),
  'workbook, many strings and styles': scale =>
    buildWorkbook({
      sheets: ONE_ITEM,
      strings: Array(30_000 * scale).fill('a'),
      formats: Array(5000 * scale).fill('0')
    }),
  'workbook, one long string in every row': scale =>
    buildWorkbook({
      sheets: [buildSheetXml('<row><c t="s"><v>0</v></c></row>'.repeat(16 * scale))],
      strings: ['milk '.repeat(6000)]
    }),
  'workbook, huge merged ranges': scale =>
    buildWorkbook({
      sheets: [buildSheetXml(buildRowXml('milk|Lidl').repeat(1000 * scale), Array(5000 * scale).fill('B1:XFD1048576'))]
    }),
  'text, short lines': scale => 'a\n'.repeat(799 * scale),
  'text, line breaks': scale => `a${'\r'.repeat(500_000 * scale)}a`,
  'text, quotation marks': scale => '"'.repeat(100_000 * scale),
  'CSV, many lists with prices': scale =>
    `Item,Price,List\n${repeatText(1000 * scale, n => `Product ${n}x,1.50,List ${n % 200}\n`)}`,
  'JSON, unreadable entries': scale =>
    `[${'{"name":"a","quantity":-1},{"name":""},'.repeat(990 * scale)}{"name":"milk"}]`,
  'Markdown, largest export': scale =>
    `# Home\n\n${repeatText(1000 * scale, n => `- [ ] ${'𠀀'.repeat(130)}${toLetters(n)}\n  > ${'𠀀'.repeat(500)}\n`)}`
}

/** The parser searches the open elements for each end tag. */
export const buildSlowRecipePage = (scale: number): string => '<i>'.repeat(500) + '</b>'.repeat(125_000 * scale)

const buildListsFile = (count: number, buildSettings: (list: number) => object): string =>
  JSON.stringify({
    lists: Array.from({ length: count }, (_, n) => ({
      name: `List ${n}`,
      settings: buildSettings(n),
      items: [{ name: 'milk' }]
    }))
  })

/** Files with this many lists, to be imported into one list. */
export const LAYOUT_FILES: Record<string, (count: number) => string> = {
  'JSON, many lists with the same aisles': count =>
    buildListsFile(count, () => ({
      aisles: Array.from({ length: MAX_OWN_AISLES }, (_, n) => ({
        id: `own-${10_000_000 + n}`,
        name: `${'ệ'.repeat(30)} ${n}`
      }))
    })),
  'JSON, many lists with orders of aisles': count =>
    buildListsFile(count, list => ({
      aisleOrders: Array.from({ length: MAX_SHOPS_WITH_AISLE_ORDER }, (_, n) => ({
        shop: `Shop ${list} ${n}`,
        aisles: ['dairy']
      }))
    }))
}
