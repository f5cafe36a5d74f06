import type { MessageKey } from '../../i18n/index.ts'
import { MAX_IMPORT_BYTES } from '../../model/limits.ts'
import type { DecodedFile, ParseFailure } from '../types.ts'
import { rejectFile } from './collector.ts'
import { checkImportSize } from './own-exports.ts'

/** Decodes an uploaded file into text, whichever application and locale saved it. */

export async function decodeImportFileToText(file: Uint8Array): Promise<DecodedFile | ParseFailure> {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.length)
  const tooLarge = checkImportSize(bytes.toString('utf8', 0, 200), bytes.length)
  if (tooLarge) return tooLarge
  if (bytes.length === 0) return rejectFile('file.empty')
  const kind = detectBinaryType(bytes)
  // Imported on demand, because the spreadsheet libraries are slow to load.
  if (kind === 'workbook') return (await import('./workbooks/workbook.ts')).convertWorkbookToText(bytes)
  if (kind) return rejectFile(kind)
  // A larger file is an export, which is UTF-8. Detecting another encoding would take several copies of it.
  const text = bytes.length > MAX_IMPORT_BYTES ? new TextDecoder().decode(bytes) : decodeText(bytes)
  return text === undefined ? rejectFile('file.unknown') : { status: 'decoded', text }
}

export const ZIP_SIGNATURE = 'PK\x03\x04'

/** PNG, JPEG, GIF, BMP, HEIF, AVIF and WebP. A text may also start with `BM`, but has no zero byte. */
const PICTURE_START = /^(?:\x89PNG|\xff\xd8\xff|GIF8|BM.*\0|....ftyp(?:hei|mif|avif)|RIFF....WEBP)/s

/** Detects a type by the leading bytes, and that of a zip archive by the file names in it. */
function detectBinaryType(bytes: Buffer): MessageKey | 'workbook' | undefined {
  const start = bytes.toString('latin1', 0, 2048)
  if (PICTURE_START.test(start)) return 'file.picture'
  if (start.startsWith('%PDF')) return 'file.pdf'
  if (start.startsWith('{\\rtf')) return 'file.document'
  // Excel and Word until 2003.
  if (start.startsWith('\xd0\xcf\x11\xe0')) return 'file.sheet'
  if (!start.startsWith(ZIP_SIGNATURE)) return undefined
  const has = (name: string) => bytes.includes(name)
  if (/xl[/\\]workbook\d*\.xml/i.test(bytes.toString('latin1'))) return 'workbook'
  if (has('xl/workbook.bin') || has('opendocument.spreadsheet') || has('Index/Tables')) return 'file.sheet'
  return has('word/document.xml') || has('opendocument.text') ? 'file.document' : 'file.zip'
}

const countMatches = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** Decodes bytes in the detected encoding. Returns undefined for binary data. */
function decodeText(bytes: Buffer): string | undefined {
  const utf16 = detectUtf16(bytes)
  const unicode = new TextDecoder(utf16).decode(bytes)
  // UTF-8 may have a few invalid bytes.
  const invalidCount = utf16 ? 0 : countMatches(unicode, /\ufffd/g)
  const isUnicode = invalidCount === 0 || invalidCount < countMatches(unicode, /[^\0-\x7f\ufffd]/g) / 2
  const text = isUnicode ? unicode : decodeLegacyEncoding(bytes)
  const start = text.slice(0, 100_000)
  // A few control characters do not indicate binary data; they are reported later with their lines.
  return countMatches(start, /[^\P{Cc}\s]/gu) > start.length / 100 ? undefined : text
}

/** Detects UTF-16 by its byte order mark, or else by the zero in every other byte that Latin letters produce. */
function detectUtf16(bytes: Buffer): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second] = bytes
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  const start = bytes.subarray(0, 2000)
  const even = start.filter((byte, index) => byte === 0 && index % 2 === 0).length
  const odd = start.filter(byte => byte === 0).length - even
  if (odd > start.length / 4 && even < odd / 10) return 'utf-16le'
  return even > start.length / 4 && odd < even / 10 ? 'utf-16be' : undefined
}

/** Windows-1252 from 0x80 to 0x9f. Some releases of Node's decoder leave these bytes as control characters. */
const WINDOWS_1252 = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ'
/** The bytes from 0x80 in the code page of Excel's “CSV (MS-DOS)” in Western Europe. */
const DOS_CODE_PAGE =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤' +
  'ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

const decodeCodePage = (bytes: Buffer, codePage: string): string =>
  bytes.toString('latin1').replace(/[\x80-\xff]/g, char => codePage.charAt(char.charCodeAt(0) - 0x80) || char)

const countExpectedLetters = (text: string): number => countMatches(text, /[áàâãçéêíóôõúüñÁÀÂÃÇÉÊÍÓÔÕÚÜÑ€ºª]/g)

/** Decodes pre-Unicode text as Windows, MS-DOS or Mac, whichever gives the most letters of the supported languages. */
function decodeLegacyEncoding(bytes: Buffer): string {
  const candidates = [WINDOWS_1252, DOS_CODE_PAGE].map(codePage => decodeCodePage(bytes, codePage))
  candidates.push(new TextDecoder('macintosh').decode(bytes))
  return candidates.reduce((best, text) => (countExpectedLetters(text) > countExpectedLetters(best) ? text : best))
}
