import { visitHtml } from './html.ts'
import { HIDDEN_ELEMENTS, LINE_ELEMENTS } from './plain-text.ts'

const SKIPPED_ELEMENTS = new Set([...HIDDEN_ELEMENTS, 'title', 'nav', 'footer'])
const BLOCK_ELEMENTS = new Set([...LINE_ELEMENTS, 'section', 'article', 'header', 'ul', 'ol', 'dl', 'table'])

export interface PageLine {
  text: string
  /** From 1 to 6 within a heading. */
  headingLevel: number | undefined
  /** The kind of list that the line is an item of. */
  list: 'bulleted' | 'numbered' | undefined
}

/**
 * Passes a page's text to `onLine`, divided as a browser shows it. A list item is one line, whatever it contains.
 * @throws PageTooComplexError
 */
export function visitPageLines(html: string, onLine: (line: PageLine) => void): void {
  let text = ''
  let headingLevel: number | undefined
  const depths = { skipped: 0, item: 0, numbered: 0 }

  function endLine(): void {
    const trimmed = text.replace(/\s+/g, ' ').trim()
    text = ''
    if (trimmed === '') return
    const listKind = depths.numbered > 0 ? 'numbered' : 'bulleted'
    onLine({ text: trimmed, headingLevel, list: depths.item > 0 && !headingLevel ? listKind : undefined })
  }

  function onTag(name: string, step: 1 | -1): void {
    const isHeading = /^h[1-6]$/.test(name)
    if (name === 'li' || isHeading || (depths.item === 0 && BLOCK_ELEMENTS.has(name))) endLine()
    else if (BLOCK_ELEMENTS.has(name) || name === 'td') text += ' '
    if (SKIPPED_ELEMENTS.has(name)) depths.skipped += step
    if (name === 'li') depths.item += step
    if (name === 'ol') depths.numbered += step
    if (isHeading) headingLevel = step > 0 ? Number(name[1]) : undefined
  }

  visitHtml(html, {
    onOpen: name => onTag(name, 1),
    onClose: name => onTag(name, -1),
    onText(data) {
      if (depths.skipped === 0) text += data
    }
  })
  endLine()
}
