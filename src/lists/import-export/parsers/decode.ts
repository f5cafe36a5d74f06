import type { MessageKey } from '../../../i18n/index.ts'
import { MAX_FILE, MAX_MB, type NotRead } from '../types.ts'

/** Makes text of a file's bytes, whatever program of whatever country saved them. */

const refused = (key: MessageKey): NotRead => ({ why: { key } })

export async function decodeFile(bytes: Uint8Array): Promise<{ text: string } | NotRead> {
  if (bytes.length > MAX_FILE) return { why: { key: 'file.tooLarge', params: { max: MAX_MB } } }
  if (bytes.length === 0) return refused('file.empty')
  const kind = kindOf(bytes)
  if (kind === 'workbook') {
    // Loaded where one is sent: its library takes a while.
    const { textOfWorkbook } = await import('./workbook.ts')
    return textOfWorkbook(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
  }
  if (kind) return refused(kind)
  const text = textOf(bytes)
  return text === undefined ? refused('file.unknown') : { text }
}

/** How files begin that are no text, and what is said of each. */
const beginnings: readonly [start: string, said: MessageKey][] = [
  ['%PDF', 'file.pdf'],
  ['\x89PNG', 'file.picture'],
  ['\xff\xd8\xff', 'file.picture'],
  ['GIF8', 'file.picture'],
  ['BM', 'file.picture'],
  // Excel and Word until 2003.
  ['\xd0\xcf\x11\xe0', 'file.sheet'],
  ['PK\x03\x04', 'file.zip'],
  ['{\\rtf', 'file.document']
]
const boxes = /^....ftyp(?:hei|mif|avif)|^RIFF....WEBP/s

function kindOf(bytes: Uint8Array): MessageKey | 'workbook' | undefined {
  const start = latin1(bytes.subarray(0, 2048))
  const [, said] = beginnings.find(([beginning]) => start.startsWith(beginning)) ?? []
  if (boxes.test(start)) return 'file.picture'
  // `BM` may be a word.
  if (said === 'file.picture' && start.startsWith('BM') && !start.includes('\0')) return undefined
  return said === 'file.zip' ? kindOfZip(bytes) : said
}

/** What is in a zip, by the names of its files. */
function kindOfZip(bytes: Uint8Array): MessageKey | 'workbook' {
  const has = (name: string) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(name)
  if (has('xl/workbook.xml')) return 'workbook'
  if (has('xl/workbook.bin') || has('opendocument.spreadsheet') || has('Index/Tables')) return 'file.sheet'
  return has('word/document.xml') || has('opendocument.text') ? 'file.document' : 'file.zip'
}

const latin1 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')

/** Undefined for what is no text. */
function textOf(bytes: Uint8Array): string | undefined {
  const wide = wideOf(bytes)
  const text = wide ? new TextDecoder(wide).decode(bytes) : (utf8In(bytes) ?? olderIn(bytes))
  const start = text.slice(0, 100_000)
  const controls = start.match(/[^\P{Cc}\s]/gu) ?? []
  // A few control characters do not make it binary; they are reported with their lines later.
  return controls.length > start.length / 100 ? undefined : text
}

/** A few bytes that do not belong there are no reason to take it for something else. */
function utf8In(bytes: Uint8Array): string | undefined {
  const text = new TextDecoder().decode(bytes)
  const wrong = text.match(/\ufffd/g)?.length ?? 0
  return wrong === 0 || wrong < (text.match(/[^\0-\x7f\ufffd]/g)?.length ?? 0) / 2 ? text : undefined
}

/** UTF-16, by its mark; without one every other byte is a zero, as the letters are Latin. */
function wideOf(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second] = bytes
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  const zeros = [0, 0]
  const start = bytes.subarray(0, 2000)
  for (const [index, byte] of start.entries()) if (byte === 0) zeros[index % 2] = (zeros[index % 2] ?? 0) + 1
  const [even = 0, odd = 0] = zeros
  if (odd > start.length / 4 && even < odd / 10) return 'utf-16le'
  return even > start.length / 4 && odd < even / 10 ? 'utf-16be' : undefined
}

/** Windows-1252 from 0x80 to 0x9f. Some releases of Node's decoder leave these bytes as control characters. */
const windows = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ'
/** Excel's “CSV (MS-DOS)” in Western Europe. */
const dos =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤' +
  'ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

const withSigns = (text: string, signs: string): string =>
  text.replace(/[\x80-\xff]/g, sign => signs.charAt(sign.charCodeAt(0) - 0x80) || sign)

const ours = /[áàâãçéêíóôõúüñÁÀÂÃÇÉÊÍÓÔÕÚÜÑ€ºª]/g
const countOurs = (text: string): number => text.match(ours)?.length ?? 0

/** Text from before Unicode: of Windows, MS-DOS or a Mac, whichever gives most letters of our languages. */
function olderIn(bytes: Uint8Array): string {
  const plain = latin1(bytes)
  const all = [withSigns(plain, windows), withSigns(plain, dos), new TextDecoder('macintosh').decode(bytes)]
  return all.reduce((best, text) => (countOurs(text) > countOurs(best) ? text : best))
}
