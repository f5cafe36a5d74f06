import { Parser } from 'htmlparser2'

/** The parser's time for each tag grows with the depth. Chromium also nests no deeper. */
const MAX_DEPTH = 512

/** Thrown for a page whose structure would take too much time or memory. */
export class PageTooComplexError extends Error {}

interface HtmlVisitor {
  /** @param contentStart the offset after the start tag */
  onOpen?(name: string, attributes: Record<string, string>, contentStart: number): void
  /**
   * Called for every element, also if it has no end tag.
   * @param contentEnd the offset after its content
   */
  onClose?(name: string, contentEnd: number): void
  onText?(text: string): void
}

/**
 * Passes the elements and texts of a document to a visitor, without building a tree.
 * @throws PageTooComplexError
 */
export function visitHtml(html: string, { onOpen, onClose, onText }: HtmlVisitor): void {
  let depth = 0
  const parser: Parser = new Parser({
    onopentag(name, attributes) {
      if (++depth > MAX_DEPTH) throw new PageTooComplexError()
      onOpen?.(name, attributes, parser.endIndex + 1)
    },
    onclosetag(name) {
      depth--
      onClose?.(name, parser.startIndex)
    },
    ontext: onText
  })
  parser.end(html)
}

export function decodeEntities(text: string): string {
  const parts: string[] = []
  visitHtml(text.replaceAll('<', '&lt;'), { onText: part => parts.push(part) })
  return parts.join('')
}
