import type { Language } from '../../../i18n/index.ts'
import type { AisleNames } from '../../../model/aisles/item-aisle.ts'
import type { SubmittedItemFields } from '../../../model/items/fields.ts'
import type { LineDetails } from '../../../model/items/new-rows.ts'
import type { RequestedTiming } from '../../../model/items/timing-json.ts'
import type { OneRowOptions } from '../../../model/merging/one-row.ts'
import type { IncomingItem } from '../../../model/merging/targets.ts'
import type { PriceBasis } from '../../../model/prices/basis.ts'
import type { RecipeUse } from '../../../model/recipes/recipe.ts'
import type { AisleCorrections } from '../../aisles/corrections.ts'
import type { ItemContent } from '../../changes/diff.ts'
import type { Item } from '../../changes/rows.ts'
import type { LastPrice } from '../../prices/last-prices.ts'
import type { RememberedName } from '../../suggestions/remembered-names.ts'

/** An item to add, as the client sent it. With a `price` of null, it does not get its last price. */
export type NewItem = SubmittedItemFields &
  Partial<Pick<ItemContent, 'uid' | 'pictures'>> &
  LineDetails &
  RequestedTiming &
  Pick<IncomingItem, 'addsUp'> & {
    /** Adds the item already ticked. */
    done?: boolean
    /** The sign or ISO 4217 code that the price came with. Without it, the price is in the list's currency. */
    currency?: string | undefined
    /** What the user chose in the preview that the price buys. The list remembers it. */
    chosenBasis?: PriceBasis
    /** Set for an item of a text: its line, which as a whole may be a known name, or nothing if the name is settled. */
    written?: string
    /** That of its addition, if the item names no shop. The server sets it. */
    viewedShop?: string | undefined
  }

/** What a request wants to add to a list. */
export interface Addition {
  items: readonly NewItem[]
  /** What happens to a product that is already to buy: it gets a `separate` row, or is merged in this mode. */
  ifListed: 'separate' | OneRowOptions['mode']
  /** Set if the items come from another list. Their aisles yield to this list's, and so do a template's prices. */
  source?: 'copy' | 'template' | undefined
  /** The shop of items that name none. If it is undefined, what a user enters gets its usual shop. */
  shop?: string | undefined
  /** The shop whose view the user has open. Items that name no shop get none, and end up in that view. */
  viewedShop?: string | undefined
  /** Ids of items to remove in the same change, because they came from another interpretation of the same text. */
  insteadOf?: readonly number[]
  /** Set if even a recent purchase returns to the list, as a program's `merge` asks for. It then goes on record. */
  renewsBasket?: boolean | undefined
  /** The recipes that the list is to keep, or whose choices it is to store, in the same change. */
  recipes?: readonly RecipeUse[] | undefined
}

/** Whether a program has sent the items as fields. Its quantity of 1 is then a count like any other. */
export const isFromApiFields = ({ ifListed, source, items }: Addition): boolean =>
  (ifListed === 'separate' || ifListed === 'sum') && !source && items.every(({ written }) => written === undefined)

/** Whether the items are what a user has typed, said or picked. */
export const isEntered = ({ ifListed }: Addition): boolean => ifListed === 'report' || ifListed === 'larger'

/** Who makes an addition, and when. */
export interface AdditionContext {
  actorId: number
  at: number
  language?: Language | undefined
  /** The currency of a list's first price, if that names none. */
  assumedCurrency?: string | undefined
}

/** What the plan of an addition needs to know about its list. */
export interface ListState {
  currency: string
  itemCount: number
  /** The items that are one of the added products, newest first, except those that are replaced. */
  listed: readonly Item[]
  replaced: readonly Item[]
  corrections: AisleCorrections
  aisleNames: AisleNames
  remembered: readonly RememberedName[]
  /** The prices of items that have left the list, newest first. */
  storedPrices: readonly LastPrice[]
  /** Keyed by `toPriceBasisKey`. */
  priceBases: ReadonlyMap<string, PriceBasis>
}

/** What an addition did, for its confirmation. */
export interface AdditionReport {
  /** The requested items, completed with known names and usual shops. */
  completed: readonly ItemContent[]
  /** The created and changed rows as they are afterwards, in the order of the change's items. */
  rows: readonly ItemContent[]
  currency: string
  /** Set if the addition stood for an item without its shop, which only lost that shop. */
  isShopCleared?: true
}
