import type { ptCatalogue } from '../../src/i18n/pt.ts'
import { isolateBidi } from '../../src/shared/text.ts'

export type MessageKey = keyof typeof ptCatalogue

/** Not read from `<html lang>`, which changes when the browser translates the page. */
export const getPageLocale = (): string => document.body.dataset.lang ?? 'pt'

/** The same without its region: `pt` for `pt-PT`. */
export const getPageLanguage = () => getPageLocale().slice(0, 2) as 'pt' | 'en' | 'es'

let texts: Partial<Record<MessageKey, string>> | undefined

/** Looks a text up in the page's `#texts`, and fills in its `{…}` parameters. */
export function t(key: MessageKey, params: Record<string, unknown> = {}): string {
  texts ??= JSON.parse(document.getElementById('texts')?.textContent ?? '{}') as Partial<Record<MessageKey, string>>
  return (texts[key] ?? key).replace(/\{(\w+)\}/g, (placeholder, name: string) =>
    isolateBidi(String(params[name] ?? placeholder))
  )
}
