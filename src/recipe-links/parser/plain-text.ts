import { CONTROL_CHARS_REGEX_CLASS, hasVisibleCharacters, stripInvisible } from '../../shared/text.ts'
import { visitHtml } from './html.ts'

/** Publishing systems often escape a text that is escaped already. */
const MAX_ESCAPE_LEVELS = 3
export const HIDDEN_ELEMENTS = new Set(['script', 'style', 'template', 'noscript', 'svg', 'button', 'select'])
export const LINE_ELEMENTS = new Set(['br', 'p', 'div', 'li', 'tr', 'dt', 'h1', 'h2', 'h3', 'h4', 'h5', 'h6'])
const LINE_TAG = /<(?:br|p|div|li|tr)[\s/>]/i
const CELL_ELEMENTS = new Set(['td', 'th', 'dd'])
/** A `<` that starts no tag, as in "cream <a third fat". The parser would drop the text after it. */
const LONE_BRACKET = /<(?!!--|[^<>]*>)/g
const SPACES = new RegExp(`[\\s${CONTROL_CHARS_REGEX_CLASS}]+`, 'gu')

const getSeparator = (name: string): string => (LINE_ELEMENTS.has(name) ? '\n' : CELL_ELEMENTS.has(name) ? ' ' : '')

function stripMarkup(html: string): string {
  // Where tags mark the lines, a line break is only white space.
  const source = LINE_TAG.test(html) ? html.replace(/[\r\n]/g, ' ') : html
  let text = ''
  let hiddenDepth = 0
  visitHtml(source.replace(LONE_BRACKET, '&lt;'), {
    onOpen(name) {
      if (HIDDEN_ELEMENTS.has(name)) hiddenDepth++
      text += getSeparator(name)
    },
    onClose(name) {
      if (HIDDEN_ELEMENTS.has(name)) hiddenDepth--
      text += getSeparator(name)
    },
    onText(data) {
      if (hiddenDepth === 0) text += data
    }
  })
  return text
}

/** Converts a text that may contain tags and entities to its lines that are not blank. */
export function toPlainLines(html: string): string[] {
  let text = html
  for (let level = 0; level < MAX_ESCAPE_LEVELS && /[<&]/.test(text); level++) text = stripMarkup(text)
  return text
    .split(/[\r\n]+/)
    .map(line => stripInvisible(line).replace(SPACES, ' ').trim())
    .filter(hasVisibleCharacters)
}

export const toPlainText = (html: string): string => toPlainLines(html).join(' ')
