// The button that merges items into other rows of their product, which an edit, a move and the list's page offer.

import { parseNumericIds } from '../../lists/ids.ts'
import { MAX_MERGED_ROWS } from '../../lists/items/merge-rows.ts'
import type { FlashActionButton } from './flash.ts'

export const MERGE_BUTTON_TARGET = { path: 'juntar', field: 'artigos' }

/** @param base the path of the list that the items are on */
export const buildMergeButton = (base: string, ids: readonly number[]): FlashActionButton => ({
  key: 'offer.merge',
  path: `${base}/${MERGE_BUTTON_TARGET.path}`,
  name: MERGE_BUTTON_TARGET.field,
  value: ids.join()
})

/** Returns the ids of the items to merge; undefined if the value is malformed. */
export function parseMergeButtonValue(value: string): number[] | undefined {
  const ids = value.split(',', MAX_MERGED_ROWS + 1)
  return ids.length > MAX_MERGED_ROWS ? undefined : parseNumericIds(ids)
}
