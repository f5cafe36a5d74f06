import { foldCaseAndAccents } from '../../shared/text.ts'
import { joinShopNames, splitShopNames } from './shop-names.ts'

export interface ShopRename {
  from: string
  to: string
}

/** A list's renames, keyed by the version that made each. They apply to what was recorded before that. */
export type ShopRenames = ReadonlyMap<string, ShopRename>

/** Renames a shop in a field that may name several. A field without it is returned as it is. */
export function renameShopInField(field: string, { from, to }: ShopRename): string {
  const isRenamed = (shop: string) => foldCaseAndAccents(shop) === foldCaseAndAccents(from)
  const shops = splitShopNames(field)
  return shops.some(isRenamed) ? joinShopNames(shops.map(shop => (isRenamed(shop) ? to : shop))) : field
}

/** Returns today's form of a shop field that was recorded at a version. */
export const followShopRenames = (field: string, version: number, renames: ShopRenames = new Map()): string =>
  [...renames]
    .filter(([renamedIn]) => Number(renamedIn) > version)
    .sort(([a], [b]) => Number(a) - Number(b))
    .reduce((current, [, rename]) => renameShopInField(current, rename), field)
