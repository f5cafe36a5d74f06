// What the preview sends to the server.

import { getBuiltInAisle, isOwnAisle } from '../../../src/model/aisles/item-aisle.ts'
import { isOnePiece } from '../../../src/model/amounts/units.ts'
import type { PriceBasis } from '../../../src/model/prices/basis.ts'
import { formatListAsText } from '../../../src/text/exports/format.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import type { ChosenItem, PreviewResponse } from '../../../src/text/preview-format.ts'
import { fetchAccountJson } from '../../shared/account-request.ts'
import { getPageLanguage } from '../../shared/texts.ts'
import { getCurrencyOfLines } from './price-preview.ts'

const TIMEOUT_MS = 5_000

/** Returns undefined if the server is unreachable or rejects the request. */
export async function fetchPreview(url: string, fields: Record<string, string>): Promise<PreviewResponse | undefined> {
  if (!navigator.onLine) return undefined
  const json = await fetchAccountJson(url, TIMEOUT_MS, fields)
  return 'listed' in json ? (json as unknown as PreviewResponse) : undefined
}

async function fetchFromPageList(fields: Record<string, string>): Promise<PreviewResponse | undefined> {
  const url = document.querySelector('entry-preview')?.getAttribute('src')
  return url ? fetchPreview(url, fields) : undefined
}

/** Fetches what the list remembers that a price buys, for the items of a text. */
export const fetchPriceBases = async (entry: string): Promise<PreviewResponse['priceBases'] | undefined> =>
  (await fetchFromPageList({ entry }))?.priceBases

export const fetchOfferedShops = async (): Promise<string[] | undefined> =>
  (await fetchFromPageList({ offer: 'shops' }))?.offeredShops

function toChosenItem(entry: ParsedLine & { chosenBasis?: PriceBasis }, currency: string): ChosenItem {
  const { name, thousandths, unit, shop, note, aisle: aisleId = '', done } = entry
  const aisle = getBuiltInAisle(aisleId)
  const {
    price = null,
    pricePer = null,
    isBasisAssumed = false,
    shelfPrice = null,
    shelfUnit = '',
    chosenBasis = ''
  } = entry
  const members = [name, thousandths, unit, shop, note, aisle, done, price, pricePer, currency, isBasisAssumed] as const
  const isCounted = entry.explicit.quantity && isOnePiece(entry)
  const ownAisleId = isOwnAisle(aisleId) ? aisleId : null
  if (entry.urgent) return [...members, shelfPrice, shelfUnit, isCounted, chosenBasis, ownAisleId, true]
  if (ownAisleId) return [...members, shelfPrice, shelfUnit, isCounted, chosenBasis, ownAisleId]
  return shelfUnit || isCounted || chosenBasis
    ? [...members, shelfPrice, shelfUnit, isCounted, chosenBasis]
    : [...members]
}

/**
 * Returns the add form's fields for exactly these items. `entry` has them as a sent list, for a server that does not know
 * `chosen`, and for the user to correct if they are rejected.
 */
export function toChosenItemFields(entries: readonly ParsedLine[]): { entry: string; chosen: string } {
  const currency = getCurrencyOfLines(entries)
  const chosen = entries.map(entry => toChosenItem(entry, currency))
  // The text states each basis, so that it has the same items however it is read.
  const items = entries.map(entry => ({ ...entry, currency, isBasisAssumed: false }))
  return { entry: formatListAsText(items, getPageLanguage()), chosen: JSON.stringify(chosen) }
}
