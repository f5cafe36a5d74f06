// Adds the list's texts to the page's `#texts`, where the lazy scripts of every release look for them.

import { getPageLanguage } from './texts.ts'

/** The build sets this to `LIST_PAGE_TEXTS`, or to one language of it. */
declare const BUNDLED_TEXTS: Record<string, Record<string, string>>

const element = document.getElementById('texts')
if (element) {
  const pageTexts: object = JSON.parse(element.textContent ?? '{}')
  element.textContent = JSON.stringify({ ...BUNDLED_TEXTS[getPageLanguage()], ...pageTexts })
}
