import type { Store } from '../open-store.ts'
import { addingRules } from './add-items.ts'
import { manyItemsRules } from './many-items.ts'
import { oneItemRules } from './one-item.ts'
import { readingRules } from './reading.ts'
import { transferRules } from './transfers.ts'

export { type Added, type Additions, type Again, itemOf, type NewItem } from './add-items.ts'
export type { Done, Refused } from './changes.ts'
export type { FoundItem } from './item-queries.ts'
export { MAX_ITEMS } from './item-schema.ts'
export type { Edits, NotEdited } from './one-item.ts'
export { type ListInfo, listInfo, type Part } from './reading.ts'
export type { Item } from './rows.ts'

export type Carts = ReturnType<typeof cartRules>

/** All that can be done with what is on a list. */
export const cartRules = (store: Store) => ({
  ...readingRules(store),
  ...oneItemRules(store),
  ...addingRules(store),
  ...manyItemsRules(store),
  ...transferRules(store)
})
