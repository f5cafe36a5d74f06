// Without scripts, the state of a sheet of tiles travels in its URL and its forms.

import { getSearchText } from '../../http/request/search-form.ts'
import { parseListVersion } from '../../lists/ids.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { badRequestError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

export const SHEET_PATH = '/habituais'
/** Earlier additions can no longer be undone with their tiles. It limits the length of the URL. */
const MAX_ADDED_VERSIONS = 100

export interface SheetState {
  /** The shop of the view that the sheet was opened from. */
  shop: string | undefined
  query: string
  /** The versions of the additions that the sheet's tiles have made, oldest first. */
  addedVersions: number[]
}

/** @throws AppError bad_field for values that the sheet never sends */
export function parseSheetState(values: RawFormValues): SheetState {
  const shop = typeof values.loja === 'string' ? values.loja : undefined
  const isInvalidShop = shop !== undefined && ([...shop].length > MAX_TEXT_FIELD_LENGTH || /\p{Cc}/u.test(shop))
  const added = rawValue(values, 'added')
  const versions = added === '' ? [] : added.split('-', MAX_ADDED_VERSIONS).map(parseListVersion)
  if (isInvalidShop || versions.includes(undefined)) throw badRequestError('bad_field')
  return { shop: shop?.trim(), query: getSearchText(values), addedVersions: versions as number[] }
}

export const withAddedVersion = (state: SheetState, version: number): SheetState => ({
  ...state,
  addedVersions: [...state.addedVersions, version].slice(-MAX_ADDED_VERSIONS)
})

/** Returns the fields that `parseSheetState` reads, without the empty ones. */
export const toSheetFields = ({ shop, query, addedVersions }: SheetState): Record<string, string> => ({
  ...(shop !== undefined && { loja: shop }),
  ...(query !== '' && { q: query }),
  ...(addedVersions.length > 0 && { added: addedVersions.join('-') })
})

/** @param repeat how many earlier tiles have the same name */
export const toTileId = (productName: string, repeat: number): string =>
  `t-${'-'.repeat(repeat)}${toNameKey(productName).replace(/\s/g, '-')}`

/** @param tileId the tile that the page is scrolled to */
export function buildSheetUrl({ base }: { base: string }, state: SheetState, tileId?: string): string {
  const query = new URLSearchParams(toSheetFields(state))
  const fragment = tileId === undefined ? '' : `#${encodeURIComponent(tileId)}`
  return `${base}${SHEET_PATH}${query.size > 0 ? `?${query}` : ''}${fragment}`
}
