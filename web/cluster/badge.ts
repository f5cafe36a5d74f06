import { createElement } from '../shared/dom.ts'

/**
 * Creates the coloured badge for a web server or database node. Screen readers skip it, and read the name beside it.
 */
export function createServerBadgeElement(
  { text, colour }: { text: string; colour: number | 'bad' },
  isNode: boolean
): HTMLElement {
  const element = createElement('span', isNode ? 'mark node' : 'mark', text)
  element.dataset.colour = String(colour)
  element.setAttribute('aria-hidden', 'true')
  return element
}
