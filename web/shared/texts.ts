import type { MessageKey } from '../../src/i18n/catalogue.ts'
import { getDefaultMoneyLocale, getLocale, getPluralLocale, type Language } from '../../src/i18n/languages.ts'
import { isolateBidi } from '../../src/shared/text.ts'

export type { MessageKey }

/**
 * Returns the page's language. Only one that the parser lacks has `data-language`. It is not read from `<html lang>`,
 * which changes when the browser translates the page.
 */
export function getPageLanguage(): Language {
  const { language, lang = 'pt' } = document.body.dataset
  return language ?? lang.slice(0, 2)
}

/** See src/i18n/input-language.ts. */
export const getInputLanguage = (): Language => document.body.dataset.input ?? getPageLanguage()

export const getPageLocale = (): string => getLocale(getPageLanguage())

export const getPageMoneyLocale = (): string => document.body.dataset.money ?? getDefaultMoneyLocale(getPageLanguage())

let texts: Partial<Record<string, string>> | undefined

/**
 * Returns the translated text for a message key from the page's `#texts`, with its `{…}` placeholders filled in.
 * src/i18n/browser-texts.ts describes the format.
 */
export function t(key: MessageKey, params: Record<string, unknown> = {}): string {
  texts ??= JSON.parse(document.getElementById('texts')?.textContent ?? '{}') as Partial<Record<string, string>>
  const { count } = params
  const category =
    typeof count === 'number'
      ? new Intl.PluralRules(texts[`${key}#locale`] ?? getPluralLocale(getPageLanguage())).select(count)
      : 'other'
  const text = texts[`${key}#${category}`] ?? texts[key] ?? key
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => isolateBidi(String(params[name] ?? placeholder)))
}
