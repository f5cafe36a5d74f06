import type { Store } from '../../open-store.ts'
import { addingRules } from './add.ts'
import { manyItemsRules } from './bulk.ts'
import { oneItemRules } from './edit.ts'
import { transferRules } from './move-copy.ts'
import { readingRules } from './read.ts'

export type { Done, Refused } from '../changes/change-log.ts'
export type { Item } from '../changes/list-writer.ts'
export { type Added, type Additions, type Again, itemOf, type NewItem } from './add.ts'
export type { Edits, NotEdited } from './edit.ts'
export type { FoundItem } from './queries.ts'
export { type ListInfo, listInfo, type Part } from './read.ts'
export { MAX_ITEMS } from './schema.ts'

export type Carts = ReturnType<typeof cartRules>

/** All that can be done with what is on a list. */
export const cartRules = (store: Store) => ({
  ...readingRules(store),
  ...oneItemRules(store),
  ...addingRules(store),
  ...manyItemsRules(store),
  ...transferRules(store)
})
