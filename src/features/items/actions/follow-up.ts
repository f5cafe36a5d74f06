import { parseNumericIds } from '../../../lists/ids.ts'
import { toNewItem } from '../../../lists/items/service.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { parseQuickEntryText } from '../../../text/entries.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { parseViewedShop } from '../forms/filter.ts'
import { buildAdditionConfirmation } from '../presenters/add-response.ts'
import { FOLLOW_UP_BUTTON_TARGET, parseFollowUpButtonValue } from '../presenters/follow-up-actions.ts'
import { defineListAction } from './handler.ts'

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
    // *One more* is written without its quantity.
    const isCounted = insteadOf.length === 0
    const items = parsed.ok ? parsed.entries.map(entry => ({ ...toNewItem(entry), written: '', isCounted })) : []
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
