// Applies the user's choices on doubtful headings and prices to a text's reading. The text itself stays, because its
// layout decides how every line is read.

import type { PriceBasis } from '../../../src/model/prices/basis.ts'
import type { QuickEntryParseResult } from '../../../src/text/entries.ts'
import { validateItemNameAndShop } from '../../../src/text/items/line.ts'
import { isPriceForEachDoubtful } from '../../../src/text/items/price-doubts.ts'
import type { LineRemark, OutlineLine } from '../../../src/text/markup/remarks.ts'
import { joinItemNotes, type TextEntry } from '../../../src/text/reader.ts'

type Reading = QuickEntryParseResult & { ok: true }
export type ChoiceOption = 'shop' | 'label' | 'aside' | 'title' | PriceBasis

export interface Choice {
  /** Identifies the doubt while the text around it is edited. */
  key: string
  options: ChoiceOption[]
  chosen: ChoiceOption | undefined
}

/** The key of the choice on a possible title, which the parser applies. */
export const TITLE_KEY = 'title'

const isBelow = ({ line }: TextEntry, heading: OutlineLine): boolean =>
  line >= heading.line && line < (heading.endLine ?? Number.POSITIVE_INFINITY)

function changeHeading({ entries, outline }: Reading, heading: OutlineLine, kind: OutlineLine['kind']): void {
  const { text } = heading
  for (const entry of entries.filter(entry => isBelow(entry, heading))) {
    if (heading.kind === 'label') {
      if (entry.label !== text) continue
      const lines = entry.note.split('\n')
      entry.note = lines.filter((_, index) => index !== lines.lastIndexOf(text)).join('\n')
    } else if (entry.shop === text) entry.shop = ''
    if (kind === 'label') entry.note = joinItemNotes(entry.note, text)
    const hasOwnShop = entry.shop && !outline.some(outer => outer.text === entry.shop && isBelow(entry, outer))
    if (kind === 'shop' && !hasOwnShop) entry.shop = text
  }
  heading.kind = kind
}

/** Applies the user's answers to a copy of the parsed text. Also returns the options for each ambiguous line. */
export function applyChoices(
  parsed: Reading,
  chosenByKey: ReadonlyMap<string, string>
): { reading: Reading; choices: Map<LineRemark, Choice> } {
  const entries = parsed.entries.map(entry => ({ ...entry }))
  const reading = { ...parsed, entries, outline: parsed.outline.map(heading => ({ ...heading })) }
  // The price in a table is doubted without this flag.
  const priced = entries.filter(entry => isPriceForEachDoubtful({ ...entry, isBasisAssumed: true }))
  const choices = new Map<LineRemark, Choice>()
  for (const doubt of parsed.doubts) {
    const { line, text, why } = doubt
    const offer = <Option extends ChoiceOption>(...options: Option[]) => {
      const key = `${Array.from(choices.keys()).filter(other => other.text === text).length} ${text}`
      const chosen = options.find(option => option === chosenByKey.get(key))
      choices.set(doubt, { key, options, chosen })
      return chosen
    }
    const heading = reading.outline.find(other => other.line === line && other.text === text)
    if (why.key === 'doubt.js.mayBeHeading' && line === parsed.possibleTitle?.line)
      choices.set(doubt, {
        key: TITLE_KEY,
        options: ['title'],
        chosen: chosenByKey.has(TITLE_KEY) ? 'title' : undefined
      })
    else if (why.key === 'doubt.js.priceForEach') {
      const index = priced.findIndex(entry => entry.line === line && entry.name === text)
      const [entry] = index < 0 ? [] : priced.splice(index, 1)
      const basis = entry && offer('each', 'all')
      if (entry && basis) Object.assign(entry, { isBasisAssumed: false, chosenBasis: basis })
      if (entry && basis === 'all') entry.pricePer = entry.thousandths
    } else if (heading && (why.key === 'doubt.js.newShop' || why.key === 'doubt.js.label')) {
      const canBeShop = !validateItemNameAndShop({ name: text, shop: '' }).error
      const kind = canBeShop ? offer(heading.kind === 'shop' ? 'label' : 'shop', 'aside') : offer('aside')
      if (kind) changeHeading(reading, heading, kind)
    }
  }
  return { reading, choices }
}
