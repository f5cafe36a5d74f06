import type { pt } from '../../src/i18n/pt.ts'
import { isolated } from '../../src/shared/text.ts'

export type MessageKey = keyof typeof pt

/** Not read from `<html lang>`, which changes when the browser translates the page. */
export const languageOfPage = (): string => document.body.dataset.lang ?? 'pt'

/** The same without its region: `pt` for `pt-PT`. */
export const languageCode = () => languageOfPage().slice(0, 2) as 'pt' | 'en' | 'es'

let texts: Partial<Record<MessageKey, string>> | undefined

/** Looks a text up in the page's `#texts`, and fills in its `{…}` parameters. */
export function say(key: MessageKey, params: Record<string, unknown> = {}): string {
  texts ??= JSON.parse(document.getElementById('texts')?.textContent ?? '{}') as Partial<Record<MessageKey, string>>
  return (texts[key] ?? key).replace(/\{(\w+)\}/g, (whole, name: string) => isolated(String(params[name] ?? whole)))
}
