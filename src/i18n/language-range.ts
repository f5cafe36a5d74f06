/** The number of characters of a header that are read. No browser sends more, so the rest is ignored. */
export const MAX_HEADER_LENGTH = 512
/** Every request asks several times, and few headers are common. */
export const MAX_CACHED_HEADERS = 500

/** Scripts sometimes send the name of a POSIX locale, such as `pt_PT`. */
const LANGUAGE_RANGE = /^\s*([a-z]{2,3})(?:[-_]([a-z]{4}))?(?:[-_]([a-z]{2}|\d{3}))?\b/i

/** Parses the language, script and region at the start of an `Accept-Language` header or of one of its ranges. */
export function parseLanguageRange(text: string): Intl.Locale | undefined {
  const [, language, script, region] = LANGUAGE_RANGE.exec(text) ?? []
  return language === undefined ? undefined : new Intl.Locale(language, { script, region })
}
