// Adds the texts that were bundled with this script to the page's `#texts`, where the lazy scripts of every release look for them.

import { getPageLanguage } from './texts.ts'

/** The build sets this to the texts of one of `SCRIPT_BUILDS`. */
declare const BUNDLED_TEXTS: Record<string, Record<string, string>>

const element = document.getElementById('texts')
if (element) {
  const pageTexts: object = JSON.parse(element.textContent ?? '{}')
  const bundled = BUNDLED_TEXTS[getPageLanguage()] ?? BUNDLED_TEXTS.en
  element.textContent = JSON.stringify({ ...bundled, ...pageTexts })
}
