import { tryParseJson } from '../../shared/json.ts'
import { decodeEntities } from './html.ts'

/** A repair takes many times the memory of its text. */
const MAX_REPAIRED_LENGTH = 500_000
/** A string, a comment, or a trailing comma. An unterminated one extends to the end, so that none is scanned twice. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|\/\/[^\n]*|\/\*.*?(?:\*\/|$)|,(?=\s*[\]}])/gs
const ESCAPE_OR_CONTROL = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})?|\p{Cc}/gu

function repairString(token: string): string {
  return token.replace(ESCAPE_OR_CONTROL, match => {
    if (match === '\\') return ''
    return match.startsWith('\\') ? match : JSON.stringify(match).slice(1, -1)
  })
}

function repair(text: string): string {
  const unescaped = text.includes('"') ? text : decodeEntities(text)
  const repaired = unescaped.replace(TOKEN, token => (token.startsWith('"') ? repairString(token) : ''))
  const bare = repaired.replace('<![CDATA[', '').replace('<!--', '').trimEnd()
  return bare.replace(/(?:\]\]>|-->|;)$/, '')
}

/**
 * Parses JSON with the errors that templates commonly produce: raw line breaks and invalid escapes in strings, comments,
 * trailing commas, a CDATA section or a semicolon around the value, and entities instead of all quotation marks.
 * Returns undefined if it has other errors.
 */
export function parseLenientJson(text: string): unknown {
  return tryParseJson(text) ?? (text.length <= MAX_REPAIRED_LENGTH ? tryParseJson(repair(text)) : undefined)
}
