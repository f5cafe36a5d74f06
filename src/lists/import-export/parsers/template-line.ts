import { getTranslatorForLanguage, type Language, SUPPORTED_LANGUAGES } from '../../../i18n/index.ts'

/** How Markdown says of a list that it is a template: a line of its own below its name. */

export const formatTemplateLine = (language: Language): string =>
  `*${getTranslatorForLanguage(language)('file.column.template')}*`

const TEMPLATE_LINES = new Set(SUPPORTED_LANGUAGES.map(formatTemplateLine))
export const isTemplateLine = (line: string): boolean => TEMPLATE_LINES.has(line.trim())
