/** Editors show an item's shops as buttons, and one input for another shop. */

import { foldCaseAndAccents, isTextTooLongToClean, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { joinShopNames, splitShopNames } from './shop-names.ts'

/** The most buttons that an editor shows, unless the item itself has more shops. */
export const MAX_SHOP_BUTTONS = 8

/** Whether an unvalidated shop field is far too long to be split and compared. The form's validation rejects it. */
export const isShopFieldTooLong = (field: string): boolean => isTextTooLongToClean(field, MAX_TEXT_FIELD_LENGTH)

/** Returns the item's own shops and the first of the known ones, in the order of `known` and in the item's spelling. */
export function listShopChoices(ownField: string, known: readonly string[]): string[] {
  const own = new Map(splitShopNames(ownField).map(name => [foldCaseAndAccents(name), name]))
  const all = splitShopNames([...known, ownField].join())
  const others = all.filter(name => !own.has(foldCaseAndAccents(name)))
  const offered = others.slice(0, Math.max(MAX_SHOP_BUTTONS - own.size, 0))
  return all.flatMap(name => own.get(foldCaseAndAccents(name)) ?? (offered.includes(name) ? name : []))
}

/**
 * Returns the shop field for the chosen buttons and the typed text.
 * @param seenField is returned as it is if it names the same shops, so that their order alone is not an edit
 */
export function combineShopChoices(chosen: readonly string[], typed: string, seenField: string): string {
  const entered = [...chosen, typed].filter(Boolean).join(', ')
  if (isShopFieldTooLong(entered)) return entered
  const field = chosen.length > 0 ? joinShopNames([entered]) : typed
  if (isShopFieldTooLong(seenField)) return field
  const sortNames = (text: string) => splitShopNames(text).sort().join()
  return sortNames(field) === sortNames(seenField) ? seenField : field
}
