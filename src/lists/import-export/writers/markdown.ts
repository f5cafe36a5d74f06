import type { Language } from '../../../i18n/index.ts'
import { formatItemLine } from '../../quick-entry/format.ts'
import { escapeHeading } from '../parsers/headings.ts'
import { formatTemplateLine } from '../parsers/template-line.ts'
import type { ListData } from '../types.ts'

/** Writes lists as Markdown for reading and sharing, with a heading for each list and a subheading for each shop. */

const UNTICKED_PREFIX = '- [ ] '

export const formatMarkdown = (lists: readonly ListData[], language: Language): string =>
  lists.map(list => `${formatListLines(list, language).join('\n')}\n`).join('\n')

function formatListLines({ name, isTemplate, items }: ListData, language: Language): string[] {
  const lines = [`# ${escapeHeading(name)}`.trim(), '']
  if (isTemplate) lines.push(formatTemplateLine(language), '')
  let currentShop = ''
  for (const item of items) {
    if (item.shop !== currentShop) {
      if (lines.at(-1) !== '') lines.push('')
      // An empty subheading ends the previous shop.
      lines.push(`## ${escapeHeading(item.shop)}`.trim(), '')
      currentShop = item.shop
    }
    lines.push(formatItemLine(item, language).replace(/^- (?!\[x\] )/, UNTICKED_PREFIX))
    if (item.note) lines.push(...item.note.split('\n').map(line => `  > ${line}`))
  }
  return lines
}
