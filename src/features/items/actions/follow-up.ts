import { parseNumericIds } from '../../../lists/ids.ts'
import type { NewItem } from '../../../lists/items/add/types.ts'
import { toNewItem } from '../../../lists/items/service.ts'
import { FOLLOW_UP_BUTTON_TARGET, parseFollowUpButtonValue } from '../../../model/items/follow-up-fields.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { parseQuickEntryText } from '../../../text/entries.ts'
import type { TextEntry } from '../../../text/reader.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { parseViewedShop } from '../forms/filter.ts'
import { buildAdditionConfirmation } from '../presenters/add-response.ts'
import { defineListAction } from './handler.ts'

/** @param isCounted set for lines that add up, because *One more* is written without its quantity */
export const toFollowUpItems = (entries: readonly TextEntry[], isCounted: boolean): NewItem[] =>
  entries.map(entry => ({ ...toNewItem(entry), written: '', isCounted }))

/** A confirmation's button that adds more of an item, adds another reading of a line, or removes a filled-in shop. */
export const addFollowUpAction = defineListAction({
  ...FOLLOW_UP_BUTTON_TARGET,
  async parse({ itemService, request, db, list, fields }) {
    const value = rawValue(fields, FOLLOW_UP_BUTTON_TARGET.field)
    const followUp = parseFollowUpButtonValue(value)
    const insteadOf = parseNumericIds(followUp?.ids)
    if (!insteadOf) return undefined
    const press = { ...readButtonPress(request, 'more', value), typed: { text: followUp?.text ?? '' } }
    const parsed = parseQuickEntryText(press.typed.text)
    // An earlier release may have accepted this text.
    const replay = parsed.ok ? undefined : await itemService.replayTypedAddition(db, list, press.key, press.typed)
    if (!parsed.ok && !replay) return undefined
    const items = parsed.ok ? toFollowUpItems(parsed.entries, insteadOf.length === 0) : []
    const viewedShop = insteadOf.length > 0 ? parseViewedShop(fields) : undefined
    return { addition: { items, insteadOf, viewedShop }, press, replay }
  },
  async run({ itemService, legacyListJson, request, db, list }, { addition, press, replay }) {
    const result = replay ?? (await itemService.addFromButton(db, list, addition, press))
    const input = { viewedShop: addition.viewedShop, isQuick: true }
    switch (result.status) {
      case 'applied':
      case 'replayed':
        return { ...result, ...buildAdditionConfirmation(request, legacyListJson, result, input) }
      case 'allDuplicates':
        return {
          status: 'nothingToDo',
          ...buildAdditionConfirmation(request, legacyListJson, result, input)
        }
      default:
        return result
    }
  }
})
