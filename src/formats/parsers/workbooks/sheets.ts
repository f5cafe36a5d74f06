/** Encodes a workbook's sheets in a single text. Each sheet starts with its name between two form feeds. */

const SHEET_HEADER = /(?:^|\n)\f([^\f\n]*)\f\n/

/** The maximum number of visible sheets in a workbook. */
export const MAX_SHEETS = 50

/** A text area may add line breaks at the start. */
export const startsWithWorksheet = (text: string): boolean => /^\n*\f/.test(text)

export const encodeWorksheetAsText = (name: string, text: string): string =>
  `\f${name.replace(/[\f\n]/g, ' ')}\f\n${text}`

/** Matches the default names that spreadsheet applications give to sheets. */
const DEFAULT_SHEET_NAME = /^(?:sheet|folha|hoja|planilha|página|tabelle|feuil)[ _]?\d*$/i

export interface WorksheetText {
  /** Empty if the text is not a workbook, or the sheet has a default name. */
  name: string
  /** The name in the workbook, even if it is a default one. */
  tabName?: string
  text: string
}

export function splitTextIntoWorksheets(text: string): WorksheetText[] {
  const [first = '', ...rest] = text.split(SHEET_HEADER)
  if (rest.length === 0) return [{ name: '', text }]
  const sheets: WorksheetText[] = first.trim() === '' ? [] : [{ name: '', text: first }]
  for (let index = 0; index < rest.length; index += 2) {
    const [name = '', rows = ''] = rest.slice(index, index + 2)
    sheets.push({ name: DEFAULT_SHEET_NAME.test(name) ? '' : name, tabName: name, text: rows })
  }
  return sheets
}
