import type { ptCatalogue } from '../../src/i18n/pt/index.ts'
import { isolateBidi } from '../../src/shared/text.ts'

export type MessageKey = keyof typeof ptCatalogue

/**
 * Returns the page's locale, such as `pt-PT`. It is not read from `<html lang>`, which changes when the browser
 * translates the page.
 */
export const getPageLocale = (): string => document.body.dataset.lang ?? 'pt'

/** Returns the page's language without its region: `pt` for `pt-PT`. */
export const getPageLanguage = () => getPageLocale().slice(0, 2) as 'pt' | 'en' | 'es'

let texts: Partial<Record<string, string>> | undefined

export const fillPlaceholders = (text: string, params: Record<string, unknown>): string =>
  text.replace(/\{(\w+)\}/g, (placeholder, name: string) => isolateBidi(String(params[name] ?? placeholder)))

/** Returns the translated text for a message key from the page's `#texts`, with its `{…}` placeholders filled in. */
export function t(key: MessageKey, params: Record<string, unknown> = {}): string {
  texts ??= JSON.parse(document.getElementById('texts')?.textContent ?? '{}') as Partial<Record<string, string>>
  const singular = params.count === 1 ? texts[`${key}#one`] : undefined
  return fillPlaceholders(singular ?? texts[key] ?? key, params)
}
