// Prepares messages for browser scripts (web/shared/texts.ts). The scripts of the previous release read this format too.

import type { I18nMessageParams } from './catalogue.ts'
import { getPluralLocale, type Language } from './languages.ts'
import { choosePattern, fillPattern, getMessages } from './translator.ts'

/**
 * Returns the texts with the given key prefixes. A parameter that is not given stays as `{name}`. A plural has its
 * `other` form under its key, and the others under `KEY#one`, `KEY#few` and so on. If it falls back to another language,
 * `KEY#locale` names the rules that choose among them.
 */
export function selectBrowserTexts(
  language: Language,
  prefixes: readonly string[],
  params?: I18nMessageParams
): Record<string, string> {
  const texts: Record<string, string> = {}
  for (const prefix of prefixes) {
    const matching = [...getMessages(language)].filter(([key]) => key.startsWith(prefix))
    if (matching.length === 0) throw new Error(`Unknown message keys: ${prefix}`)
    for (const [key, message] of matching) {
      texts[key] = fillPattern(choosePattern(message, params), params)
      const { forms, pluralLocale } = message
      if (pluralLocale === undefined || params?.count !== undefined) continue
      for (const [category, pattern] of Object.entries(forms))
        if (category !== 'other') texts[`${key}#${category}`] = fillPattern(pattern, params)
      if (pluralLocale !== getPluralLocale(language)) texts[`${key}#locale`] = pluralLocale
    }
  }
  return texts
}

/** Returns JSON that is safe inside a `<script>`. */
const toInlineJson = (texts: object): string =>
  // One character beyond Latin-1 would make V8 store the whole page with two bytes a character.
  JSON.stringify(texts).replaceAll(
    /[<\u0100-\uffff]/g,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  )

/** Returns the template helper that serialises `selectBrowserTexts` for a page's `#texts`. */
export function createBrowserI18nSerializer(
  language: Language
): (prefixes: string[], params?: I18nMessageParams) => string {
  const cache = new Map<string, string>()
  return (prefixes, params) => {
    if (params) return toInlineJson(selectBrowserTexts(language, prefixes, params))
    const cacheKey = prefixes.join(' ')
    const json = cache.get(cacheKey) ?? toInlineJson(selectBrowserTexts(language, prefixes))
    cache.set(cacheKey, json)
    return json
  }
}
