import { type Language, languages, translator } from '../../../i18n/index.ts'

/** How Markdown says of a list that it is a template: a line of its own below its name. */

export const templateLine = (language: Language): string => `*${translator(language)('file.column.template')}*`

const all = new Set(languages.map(templateLine))
export const isTemplateLine = (line: string): boolean => all.has(line.trim())
