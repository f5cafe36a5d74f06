import type { Db } from '../../store/db.ts'
import { toProductKey } from '../aisles/product-key.ts'
import type { ListRow } from '../changes/list-writer.ts'
import type { ListStore } from '../store.ts'
import { findProductForms, mergeProductForms } from './products.ts'
import { findPastPurchases, rankPurchases } from './purchases.ts'
import type { SuggestionRow } from './queries.ts'

export interface RememberedName {
  name: string
  /** The usual shop; empty if there is none. */
  shop: string
}

interface ActorAndList {
  actorId: number
  list: ListRow
}

/** Maps product keys to the shops that replace the actor's usual ones, which the list's other users must not see. */
async function findReplacementShops(
  store: ListStore,
  db: Db,
  { actorId, list }: ActorAndList,
  products: ReadonlyMap<string, SuggestionRow>
): Promise<Map<string, string>> {
  const wasUsedHere = ({ listId }: SuggestionRow) => listId === list.id
  const hasForeignShop = (row: SuggestionRow) => row.shop !== '' && !(wasUsedHere(row) && row.listShop === row.shop)
  const foreign = [...products].filter(([, row]) => hasForeignShop(row))
  if (foreign.length === 0 || !(await store.members.isVisibleToOthers(db, list, actorId))) return new Map()
  const needsHistory = foreign.some(([, row]) => !wasUsedHere(row))
  const purchases = rankPurchases(needsHistory ? await findPastPurchases(store, db, list) : [])
  return new Map(foreign.map(([key, row]) => [key, wasUsedHere(row) ? row.listShop : (purchases.get(key)?.shop ?? '')]))
}

/**
 * Returns the forms of these names that the actor has used before, each with its product's shop to fill in on this list.
 * If other users can see the list, that is a shop which the product had on it.
 */
export async function findRememberedNames(
  store: ListStore,
  db: Db,
  target: ActorAndList,
  names: readonly string[]
): Promise<RememberedName[]> {
  if (names.length === 0) return []
  const forms = await findProductForms(store, db, target.actorId, names)
  const products = mergeProductForms(forms)
  const replacements = await findReplacementShops(store, db, target, products)
  return forms.map(({ name }) => {
    const key = toProductKey(name)
    return { name, shop: replacements.get(key) ?? products.get(key)?.shop ?? '' }
  })
}
