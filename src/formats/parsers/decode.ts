import type { MessageKey } from '../../i18n/index.ts'
import type { DecodedFile, ParseFailure } from '../types.ts'
import { rejectFile } from './collector.ts'
import { checkImportSize } from './own-exports.ts'

/** Converts an uploaded workbook or UTF-8 file to text. Other encodings are rejected, because a guess can garble names. */
export async function decodeImportFileToText(file: Uint8Array): Promise<DecodedFile | ParseFailure> {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.length)
  const tooLarge = checkImportSize(bytes.toString('utf8', 0, 200), bytes.length)
  if (tooLarge) return tooLarge
  if (bytes.length === 0) return rejectFile('file.empty')
  const kind = detectBinaryType(bytes)
  // Imported on demand, because the spreadsheet libraries are slow to load.
  if (kind === 'workbook') return (await import('./workbooks/workbook.ts')).convertWorkbookToText(bytes)
  if (kind) return rejectFile(kind)
  const text = decodeText(bytes)
  return text === undefined ? rejectFile('file.notUtf8') : { status: 'decoded', text }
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

/** Decodes UTF-8 without its byte order mark. Returns undefined for another encoding and for binary data. */
function decodeText(bytes: Buffer): string | undefined {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    return isBinary(text) ? undefined : text
  } catch {
    return undefined
  }
}

/**
 * Binary data can be valid UTF-8, and so can UTF-16 without a byte order mark. A few control characters do not indicate
 * either; they are reported later with their lines.
 */
function isBinary(text: string): boolean {
  const start = text.slice(0, 100_000)
  return (start.match(/[^\P{Cc}\s]/gu)?.length ?? 0) > start.length / 10
}
