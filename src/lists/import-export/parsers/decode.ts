import type { MessageKey } from '../../../i18n/index.ts'
import { MAX_IMPORT_BYTES } from '../../limits.ts'
import type { ParseFailure } from '../types.ts'
import { checkImportSize } from './own-exports.ts'

/** Decodes an uploaded file into text, whichever application and locale saved it. */

const failure = (key: MessageKey): ParseFailure => ({ why: { key } })

export async function decodeImportFileToText(bytes: Uint8Array): Promise<{ text: string } | ParseFailure> {
  const tooLarge = checkImportSize(new TextDecoder().decode(bytes.subarray(0, 200)), bytes.length)
  if (tooLarge) return tooLarge
  if (bytes.length === 0) return failure('file.empty')
  const kind = detectBinaryType(bytes)
  if (kind === 'workbook') {
    // Imported on demand, because the spreadsheet libraries are slow to load.
    const { convertWorkbookToText } = await import('./workbook.ts')
    return convertWorkbookToText(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
  }
  if (kind) return failure(kind)
  // A larger file is an export, which is UTF-8. Detecting another encoding would take several copies of it.
  const text = bytes.length > MAX_IMPORT_BYTES ? new TextDecoder().decode(bytes) : decodeText(bytes)
  return text === undefined ? failure('file.unknown') : { text }
}

/** The leading bytes of non-text file types, each with the key of its error message. */
const FILE_SIGNATURES: readonly [start: string, messageKey: MessageKey][] = [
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
const IMAGE_CONTAINER = /^....ftyp(?:hei|mif|avif)|^RIFF....WEBP/s

function detectBinaryType(bytes: Uint8Array): MessageKey | 'workbook' | undefined {
  const start = decodeLatin1(bytes.subarray(0, 2048))
  const [, messageKey] = FILE_SIGNATURES.find(([signature]) => start.startsWith(signature)) ?? []
  if (IMAGE_CONTAINER.test(start)) return 'file.picture'
  // A text may also start with `BM`.
  if (messageKey === 'file.picture' && start.startsWith('BM') && !start.includes('\0')) return undefined
  return messageKey === 'file.zip' ? detectZipType(bytes) : messageKey
}

/** Detects the type of a zip archive from the file names in it. */
function detectZipType(bytes: Uint8Array): MessageKey | 'workbook' {
  const has = (name: string) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(name)
  if (has('xl/workbook.xml')) return 'workbook'
  if (has('xl/workbook.bin') || has('opendocument.spreadsheet') || has('Index/Tables')) return 'file.sheet'
  return has('word/document.xml') || has('opendocument.text') ? 'file.document' : 'file.zip'
}

const decodeLatin1 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')

/** Decodes bytes in the detected encoding. Returns undefined for binary data. */
function decodeText(bytes: Uint8Array): string | undefined {
  const utf16Encoding = detectUtf16(bytes)
  const text = utf16Encoding
    ? new TextDecoder(utf16Encoding).decode(bytes)
    : (tryDecodeUtf8(bytes) ?? decodeLegacyEncoding(bytes))
  const start = text.slice(0, 100_000)
  const controls = start.match(/[^\P{Cc}\s]/gu) ?? []
  // A few control characters do not indicate binary data; they are reported later with their lines.
  return controls.length > start.length / 100 ? undefined : text
}

/** Decodes UTF-8, tolerating a few invalid bytes. Returns undefined if there are too many. */
function tryDecodeUtf8(bytes: Uint8Array): string | undefined {
  const text = new TextDecoder().decode(bytes)
  const invalidCount = text.match(/\ufffd/g)?.length ?? 0
  return invalidCount === 0 || invalidCount < (text.match(/[^\0-\x7f\ufffd]/g)?.length ?? 0) / 2 ? text : undefined
}

/** Detects UTF-16 by its byte order mark, or else by the zero in every other byte that Latin letters produce. */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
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
const WINDOWS_1252 = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ'
/** The bytes from 0x80 in the code page of Excel's “CSV (MS-DOS)” in Western Europe. */
const DOS_CODE_PAGE =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤' +
  'ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

const mapHighBytes = (text: string, codePage: string): string =>
  text.replace(/[\x80-\xff]/g, char => codePage.charAt(char.charCodeAt(0) - 0x80) || char)

const EXPECTED_LETTERS = /[áàâãçéêíóôõúüñÁÀÂÃÇÉÊÍÓÔÕÚÜÑ€ºª]/g
const countExpectedLetters = (text: string): number => text.match(EXPECTED_LETTERS)?.length ?? 0

/** Decodes pre-Unicode text as Windows, MS-DOS or Mac, whichever gives the most letters of the supported languages. */
function decodeLegacyEncoding(bytes: Uint8Array): string {
  const latin1 = decodeLatin1(bytes)
  const candidates = [
    mapHighBytes(latin1, WINDOWS_1252),
    mapHighBytes(latin1, DOS_CODE_PAGE),
    new TextDecoder('macintosh').decode(bytes)
  ]
  return candidates.reduce((best, text) => (countExpectedLetters(text) > countExpectedLetters(best) ? text : best))
}
