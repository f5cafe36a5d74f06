// The shops that the parser recognises in a typed text.

import type { Language } from '../../i18n/languages.ts'
import type { DbSession } from '../../store/db-session.ts'
import { getShopMentionRegex } from '../../text/items/shops.ts'
import { withVocabulary } from '../../text/words/vocabulary.ts'
import type { ListAccess } from '../access.ts'
import type { ItemService } from '../items/service.ts'
import type { ShopService } from './service.ts'

export interface KnownShopDeps {
  itemService: Pick<ItemService, 'findShopNames'>
  shopService: Pick<ShopService, 'findKnownNames'>
}

/** Matches a line that starts with a shop, whose name ends where a known one does. */
const LEADING_SHOP = /^[^\p{L}@]*(?:[xX]\] *)?@/u
/** A full list can name 200,000 shops, and the parser would prepare each for every text. */
const MAX_KNOWN_SHOPS = 10_000

export const mayNameKnownShop = (line: string, language: Language): boolean =>
  LEADING_SHOP.test(line) || withVocabulary(language, getShopMentionRegex).test(line)

/** Returns the account's shops, and those on the list if it is another's. A guest gets only the latter. */
export async function loadKnownShops(
  { itemService, shopService }: KnownShopDeps,
  db: DbSession,
  list: ListAccess
): Promise<string[]> {
  const own = list.guestLink === undefined ? await shopService.findKnownNames(db, list.actorId) : []
  const onList = list.actorId === list.ownerId ? [] : await itemService.findShopNames(db, list)
  return [own, onList].flatMap(names => names.slice(0, MAX_KNOWN_SHOPS))
}
