import { isAisle } from '../../../src/model/aisles/aisle.ts'
import type { AisleNames } from '../../../src/model/aisles/item-aisle.ts'
import { listAisleIds } from '../../../src/model/layout/names.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { t } from '../../shared/texts.ts'

/** The names come with the page, so they are there offline too. */
export const readAisleNames = (): AisleNames =>
  new Map(JSON.parse(document.querySelector('item-list')?.getAttribute('data-aisle-names') ?? '[]'))

/** Returns all aisles of the page's list, in the usual order. */
export function listAisles(): { id: string; name: string; isNamedByUser: boolean }[] {
  const names = readAisleNames()
  const getStandardName = (id: string) => (isAisle(id) ? t(`aisle.${id}`) : '')
  return listAisleIds(names).map(id => ({
    id,
    name: names.get(id) ?? getStandardName(id),
    isNamedByUser: names.has(id)
  }))
}

/** Returns the ids of a list's aisles in its order for a shop; undefined if none applies. */
export function readAisleOrder(list: Element, shop: string): string[] | undefined {
  const orders = new Map<string, string[] | null>(JSON.parse(list.getAttribute('data-aisle-orders') ?? '[]'))
  const key = foldCaseAndAccents(shop)
  return orders.get(orders.has(key) ? key : '') ?? undefined
}
