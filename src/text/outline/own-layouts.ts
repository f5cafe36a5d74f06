/** Recognises the texts that we write by their layout, as they have no marker. In them, `# Padaria` is no aisle. */

import type { TextLine } from '../markup/text-lines.ts'
import { OUTLINE_WORDS } from '../words/index.ts'
import { createNamedAisleFinder } from './aisle-names.ts'
import {
  classifyHeading,
  createKnownShopCheck,
  formatExplicitShopHeading,
  type PlaceNames,
  toHeadingWords,
  toUnmarkedHeading
} from './headings.ts'
import { endsInServings } from './servings.ts'

export interface OwnLayout {
  kind: 'sentList' | 'export'
  /** Empty if all headings are like `# Dairy`, as the text then is more likely someone's list by aisle. */
  shops: string[]
  /** Set if the text has more of our marks than its bullets, which users write too. */
  isCertain: boolean
}

export const isLikelyShop = (name: string): boolean =>
  classifyHeading(toUnmarkedHeading(name)).kind === 'label' ||
  !formatExplicitShopHeading(name) ||
  toHeadingWords(name)
    .split(' ')
    .some(word => OUTLINE_WORDS.smallShops.has(word))

function isLineOfSentList({ content, startsParagraph, indent }: TextLine, index: number, lines: readonly TextLine[]) {
  if (/^# |^@.*:$/.test(content)) return startsParagraph && index < lines.length - 1
  return /^- (?!\[ \]|\*\*[^*]+\*\*)/.test(content) && (index === 0 || (!startsParagraph && indent === 0))
}

function isLineOfExport({ content }: TextLine, index: number, lines: readonly TextLine[]) {
  if (index > 0 && /^- \[[ x]\] /.test(content)) return true
  const isHeading = (index === 0 ? /^#(?: |$)/ : /^##?(?: |$)|^\*[^*]+\*$/).test(content)
  return isHeading && (lines[index + 1]?.startsParagraph ?? index > 0)
}

const QUOTED_ITEM = /^- (?:\[x\] )?".+" \(\d/

export function findOwnLayout(
  lines: readonly TextLine[],
  { shops: knownShops = [], aisleNames }: PlaceNames = {}
): OwnLayout | undefined {
  const kind = lines.every(isLineOfSentList) ? 'sentList' : lines.every(isLineOfExport) ? 'export' : undefined
  if (!kind) return undefined
  const headings = lines.flatMap(({ content }) => (kind === 'export' ? /^## (.+)/ : /^# (.+)/).exec(content)?.[1] ?? [])
  if (kind === 'sentList' && endsInServings(lines[0]?.content.match(/^# (.+)/)?.[1] ?? '')) return undefined
  // In these layouts, a known shop comes before a list's aisle of the same name.
  const findNamedAisle = createNamedAisleFinder(aisleNames)
  const isKnownShop = createKnownShopCheck(headings.some(findNamedAisle) ? knownShops : [])
  const shops = headings.filter(name => !findNamedAisle(name) || isKnownShop(name))
  const isCertain =
    kind === 'export' || lines.some(({ content, notes }) => notes.length > 0 || QUOTED_ITEM.test(content))
  return { kind, isCertain, shops: shops.some(name => findNamedAisle(name) || isLikelyShop(name)) ? shops : [] }
}
