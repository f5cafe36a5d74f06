// What the list page's preview and the server send each other.

import type { MergeableItem } from '../model/merging/field-rules.ts'
import type { PriceBasis } from '../model/prices/basis.ts'
import type { CupboardChoice } from '../model/recipes/recipe.ts'
import type { QuickEntryParseResult } from './entries.ts'

/** What the server knows about a text and the page does not. */
export interface PreviewResponse {
  /** The shops that the text may name without an at sign. */
  shops: readonly string[]
  /** The shops that the list's editors offer. Set only if the request has the field `offer`. */
  offeredShops?: string[]
  /** The items to buy that have one of the text's names, on any page of the list. */
  listed: (Partial<MergeableItem> & { id: number; name: string; unit: string; shop: string })[]
  /** The text's names that the account has used before, each with the shop where it was last bought. */
  remembered: { name: string; shop: string }[]
  /** What the list's users chose that a price buys, for those of the text's items that have such a choice. */
  priceBases: { name: string; unit: string; basis: PriceBasis }[]
  /** The list's choices of cupboard goods at a version, by `toCupboardKey`. Release 1.4 sends none. */
  cupboard?: { version: number; choices: [string, CupboardChoice][] }
  /** Set if the text may be a table, which the browser cannot read. */
  table?: {
    parsed: QuickEntryParseResult
    /** The explanation of each doubt or error, because the page lacks the import's texts. */
    messages: string[]
    chooserHtml: string
    /** The column choices so far, to send with the next request. */
    columns: string
  }
}

/**
 * An item of a preview that the user changed. The add form's field `chosen` holds a JSON array of these, so that no
 * release has to read the text again. It is a tuple, so that 200 fit into a request. Outbox entries outlive releases:
 * members may only be appended.
 */
export type ChosenItem = [
  name: string,
  thousandths: number,
  unit: string,
  shop: string,
  note: string,
  aisle: string,
  done: boolean,
  price: number | null,
  pricePer: number | null,
  currency: string,
  isBasisAssumed?: boolean,
  shelfPrice?: number | null,
  shelfUnit?: string,
  isCounted?: boolean,
  chosenBasis?: PriceBasis | '',
  /** `aisle` is always a built-in one. */
  ownAisleId?: string | null,
  urgent?: boolean
]
