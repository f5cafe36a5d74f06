import type { Language } from '../../../i18n/index.ts'
import { lineOf } from '../../quick-entry/format.ts'
import { asHeading } from '../parsers/headings.ts'
import { templateLine } from '../parsers/template-line.ts'
import type { FileList } from '../types.ts'

/** Lists as people read and send them: each under its name, and what is of one shop under that. */

const BOX = '- [ ] '

export const asMarkdown = (lists: readonly FileList[], language: Language): string =>
  lists.map(list => `${linesOf(list, language).join('\n')}\n`).join('\n')

function linesOf({ name, isTemplate, items }: FileList, language: Language): string[] {
  const lines = [`# ${asHeading(name)}`.trim(), '']
  if (isTemplate) lines.push(templateLine(language), '')
  let last = ''
  for (const { type, ...item } of items) {
    if (item.shop !== last) {
      if (lines.at(-1) !== '') lines.push('')
      // An empty one ends the shop above it.
      lines.push(`## ${asHeading(item.shop)}`.trim(), '')
      last = item.shop
    }
    lines.push(lineOf({ name: type, ...item }, language).replace(/^- (?!\[x\] )/, BOX))
    if (item.note) lines.push(...item.note.split('\n').map(line => `  > ${line}`))
  }
  return lines
}
