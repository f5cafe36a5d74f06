import type { Language } from '../../i18n/languages.ts'
import { getUsualShop } from '../../model/row/timing.ts'
import type { Db } from '../../store/db.ts'
import type { ListAccess } from '../access.ts'
import type { ListRow } from '../changes/rows.ts'
import { openPurchaseRecord } from '../purchases/catch-up.ts'
import type { ListStore } from '../store.ts'
import { filterProductForms, findProductForms, toRememberedKey } from './products.ts'
import { MAX_RANKED_PURCHASES } from './purchase-summaries.ts'
import type { SuggestionRow } from './queries.ts'
import { listUses, type NameUse } from './uses.ts'

export interface RememberedName {
  name: string
  /** The usual shop; empty if there is none. */
  shop: string
}

interface ActorAndList {
  actorId: number
  list: ListRow & Pick<ListAccess, 'historyStart' | 'language'>
}

/** Maps the key of each product to its latest use. */
const indexLatest = <U extends { name: string; boughtAt: number }>(
  uses: readonly U[],
  language: Language | undefined
) => new Map(uses.toSorted((a, b) => a.boughtAt - b.boughtAt).map(use => [toRememberedKey(use.name, language), use]))

/** Returns the shop of a product's latest use if that was on this list, and otherwise the actor's usual one. */
export const getLatestShop = ({ listId, listShop, shop }: NameUse, list: { id: number }): string =>
  listId !== 0 && listId === list.id ? listShop : shop

/** Maps product keys to the shops that replace the actor's usual ones, which the list's other users must not see. */
async function findReplacementShops(
  store: ListStore,
  db: Db,
  { actorId, list }: ActorAndList,
  products: ReadonlyMap<string, SuggestionRow>
): Promise<Map<string, string>> {
  const foreign = [...products].flatMap(([key, row]) => {
    const shopHere = listUses(row).find(({ listId }) => listId === list.id)?.listShop
    const shop = getLatestShop(row, list)
    return shop === '' || shop === shopHere ? [] : { key, shopHere }
  })
  if (foreign.length === 0 || !(await store.members.isVisibleToOthers(db, list, actorId))) return new Map()
  // Reading the purchases costs more than the rest of an addition, but is needed only for a product's first use here.
  const needsPurchases = foreign.some(({ shopHere }) => shopHere === undefined)
  const record = needsPurchases ? await openPurchaseRecord(store, db, list, list) : undefined
  const past = (await record?.read({ limit: MAX_RANKED_PURCHASES })) ?? []
  const purchases = indexLatest(
    past.map(purchase => ({ ...purchase, shop: getUsualShop(purchase), boughtAt: purchase.doneAt })),
    list.language
  )
  return new Map(foreign.map(({ key, shopHere }) => [key, shopHere ?? purchases.get(key)?.shop ?? '']))
}

/**
 * Returns the forms of these names that the actor has used before, each with its product's shop to fill in on this list.
 * If other users can see the list, that is a shop which the product had on it.
 * @param rows the actor's rows for at least these names' forms, if the caller has read them
 */
export async function findRememberedNames(
  store: ListStore,
  db: Db,
  target: ActorAndList,
  names: readonly string[],
  rows?: readonly SuggestionRow[]
): Promise<RememberedName[]> {
  if (names.length === 0) return []
  const { language } = target.list
  const forms = rows
    ? filterProductForms(rows, names, language)
    : await findProductForms(store, db, target.actorId, names, language)
  const products = indexLatest(forms, language)
  const replacements = await findReplacementShops(store, db, target, products)
  return forms.map(({ name }) => {
    const key = toRememberedKey(name, language)
    return { name, shop: replacements.get(key) ?? getLatestShop(products.get(key) as SuggestionRow, target.list) }
  })
}
