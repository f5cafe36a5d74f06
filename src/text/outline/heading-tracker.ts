import type { LineRemark } from '../markup/remarks.ts'
import { isAisleNumber } from './aisle-names.ts'
import { createKnownShopCheck, type Heading, isExplicit, labelToNote } from './headings.ts'

export interface TrackedHeading extends Heading {
  line: number
  /** The line of the heading that ends this one. */
  endLine?: number
  /** Set once an item has followed without a subheading in between. */
  hasOwnItems?: boolean
  /** Set once it has applied to an item. */
  isUsed?: boolean
}

/** What the headings above an item say about it. */
interface HeadingContext {
  shop: string
  aisle: string | undefined
  /** The text for the item's note. */
  label: string
}

const mayBeShop = (heading: Heading): boolean =>
  heading.kind === 'shop' || (heading.kind === 'label' && isExplicit(heading))

/** A heading contains those with more hashes. A shop without items of its own also contains the aisles that follow. */
const contains = (outer: TrackedHeading, inner: Heading): boolean =>
  outer.level < inner.level || (mayBeShop(outer) && !outer.hasOwnItems && !mayBeShop(inner) && inner.kind !== 'title')

/** Tracks which headings apply to the lines of a text or the rows of a table. */
export function createHeadingTracker() {
  const headings: TrackedHeading[] = []
  let open: TrackedHeading[] = []

  function use(kind: Heading['kind']): TrackedHeading | undefined {
    const found = open.find(heading => heading.kind === kind)
    if (found) found.isUsed = true
    return found
  }

  return {
    /** All headings so far. */
    headings,

    begin(heading: Heading, line: number): void {
      const parents = open.filter(outer => contains(outer, heading) && outer.kind !== heading.kind)
      for (const outer of open) if (!parents.includes(outer)) outer.endLine = line
      const tracked = { ...heading, line }
      open = [...parents, tracked]
      // An empty heading only ends the one before it.
      if (heading.text !== '' || heading.kind === 'title') headings.push(tracked)
    },

    /** Ends the headings of this kind, or else all. */
    end(kind?: Heading['kind']): void {
      open = kind ? open.filter(heading => heading.kind !== kind) : []
    },

    /** Returns the context of the next item. A shop's heading does not apply to an item that names its own. */
    applyToItem(hasOwnShop: boolean): HeadingContext {
      Object.assign(open[open.length - 1] ?? {}, { hasOwnItems: true })
      const { aisle, text = '' } = use('aisle') ?? {}
      return {
        shop: hasOwnShop ? '' : (use('shop')?.text ?? ''),
        aisle,
        label: labelToNote(use('label')?.text ?? (!aisle && isAisleNumber(text) ? text : ''))
      }
    }
  }
}

/** Returns a doubt for each unknown heading that went into notes. */
export const findLabelDoubts = (headings: readonly TrackedHeading[]): LineRemark[] =>
  headings
    .filter(({ kind, isUsed, text }) => kind === 'label' && isUsed && labelToNote(text))
    .map(({ line, text }) => ({ line, text, why: { key: 'doubt.js.label' } }))

/** Returns a doubt for each heading that became a shop only because of the text's layout. */
export function findNewShopDoubts(headings: readonly TrackedHeading[], shops: readonly string[] = []): LineRemark[] {
  const used = headings.filter(heading => heading.kind === 'shop' && heading.isUsed && isExplicit(heading))
  if (used.length === 0) return []
  const isKnown = createKnownShopCheck(shops)
  return used
    .filter(({ mark, text }) => mark !== 'atSign' && !isKnown(text))
    .map(({ line, text }) => ({ line, text, why: { key: 'doubt.js.newShop' } }))
}
