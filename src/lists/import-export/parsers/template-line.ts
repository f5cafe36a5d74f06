import { getTranslatorForLanguage, type Language, SUPPORTED_LANGUAGES } from '../../../i18n/index.ts'

/** In Markdown, a template is marked by a separate line below the list's name. */

export const formatTemplateListMarker = (language: Language): string =>
  `*${getTranslatorForLanguage(language)('file.column.template')}*`

const TEMPLATE_LINES = new Set(SUPPORTED_LANGUAGES.map(formatTemplateListMarker))
export const isTemplateListMarker = (line: string): boolean => TEMPLATE_LINES.has(line.trim())
