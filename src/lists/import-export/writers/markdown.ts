import type { Language } from '../../../i18n/index.ts'
import { formatItemAsBulletLine } from '../../quick-entry/format.ts'
import { formatTemplateListMarker } from '../parsers/template-line.ts'
import { escapeMarkdownHeading } from '../parsers/text-headings.ts'
import type { ListData } from '../types.ts'

/** Writes lists as Markdown for reading and sharing, with a heading for each list and a subheading for each shop. */

const UNTICKED_PREFIX = '- [ ] '

export const formatListsAsMarkdown = (lists: readonly ListData[], language: Language): string =>
  lists.map(list => `${formatListLines(list, language).join('\n')}\n`).join('\n')

function formatListLines({ name, isTemplate, items }: ListData, language: Language): string[] {
  const lines = [`# ${escapeMarkdownHeading(name)}`.trim(), '']
  if (isTemplate) lines.push(formatTemplateListMarker(language), '')
  let currentShop = ''
  for (const item of items) {
    if (item.shop !== currentShop) {
      if (lines.at(-1) !== '') lines.push('')
      // An empty subheading ends the previous shop.
      lines.push(`## ${escapeMarkdownHeading(item.shop)}`.trim(), '')
      currentShop = item.shop
    }
    lines.push(formatItemAsBulletLine(item, language).replace(/^- (?!\[x\] )/, UNTICKED_PREFIX))
    if (item.note) lines.push(...item.note.split('\n').map(line => `  > ${line}`))
  }
  return lines
}
