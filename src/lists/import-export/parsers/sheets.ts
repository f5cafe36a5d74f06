/** Sheets of a workbook within one text: each begins with its name, between two form feeds. */

const begins = /(?:^|\n)\f([^\f\n]*)\f\n/

export const asSheet = (name: string, text: string): string => `\f${name.replace(/[\f\n]/g, ' ')}\f\n${text}`

/** What programs call sheets that nobody named. */
const unnamed = /^(?:sheet|folha|hoja|planilha|página|tabelle|feuil)[ _]?\d*$/i

export interface Sheet {
  /** Empty: of a text that is no workbook, or of a sheet that nobody named. */
  name: string
  text: string
}

export function sheetsIn(text: string): Sheet[] {
  const [first = '', ...rest] = text.split(begins)
  if (rest.length === 0) return [{ name: '', text }]
  const sheets = first.trim() === '' ? [] : [{ name: '', text: first }]
  for (let at = 0; at < rest.length; at += 2) {
    const [name = '', rows = ''] = rest.slice(at, at + 2)
    sheets.push({ name: unnamed.test(name) ? '' : name, text: rows })
  }
  return sheets
}
