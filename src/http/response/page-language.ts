// The template variables that depend on the page's language alone.

import nunjucks from 'nunjucks'
import { createBrowserI18nSerializer } from '../../i18n/browser-texts.ts'
import { createTimeElementFormatter, getNativeLanguageName } from '../../i18n/formats.ts'
import { getTranslatorForLanguage, type Language, type MessageKey, SUPPORTED_LANGUAGES } from '../../i18n/index.ts'
import { cacheByLanguage, getLocale, isParserLanguage, toParserLanguage } from '../../i18n/languages.ts'
import { escapeHtml, escapeHtmlToLatin1 } from '../../shared/escape-html.ts'

const { SafeString } = nunjucks.runtime

const compareLanguages = (a: Language, b: Language): number =>
  getNativeLanguageName(a).localeCompare(getNativeLanguageName(b), 'en')

/** Renders the footer's buttons. A loop in the template would make every page dearer with each language. */
const renderLanguageButtons = (current: Language): string =>
  SUPPORTED_LANGUAGES.toSorted(compareLanguages)
    .map(language => {
      const name = escapeHtmlToLatin1(getNativeLanguageName(language))
      const state = language === current ? ' aria-current="true"' : ''
      return `<button class="plain" name="lang" value="${language}" lang="${language}"${state}>${name}</button>`
    })
    .join('\n')

/** `data-lang` is always one of the parser's languages. Any other is in `data-language`. */
const renderBodyAttributes = (language: Language): string =>
  `data-lang="${getLocale(toParserLanguage(language))}"${isParserLanguage(language) ? '' : ` data-language="${language}"`}`

export const getPageLanguageVariables = cacheByLanguage(language => {
  const t = getTranslatorForLanguage(language)
  const time = createTimeElementFormatter(language)
  return {
    t,
    time,
    /** Translates a message whose parameter `time` becomes a `<time>` element. */
    tWithTime: (key: MessageKey, at: number | string) => new SafeString(escapeHtml(t(key)).replace('{time}', time(at))),
    scriptTexts: createBrowserI18nSerializer(language),
    locale: getLocale(language),
    languageAttributes: new SafeString(renderBodyAttributes(language)),
    languageName: getNativeLanguageName(language),
    languageButtons: new SafeString(renderLanguageButtons(language))
  }
})
