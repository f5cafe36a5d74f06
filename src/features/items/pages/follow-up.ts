import type { FastifyInstance } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRawFormIdempotencyKey, rejectAction } from '../../../http/response/form-actions.ts'
import { sendRouteOutcome } from '../../../http/response/respond.ts'
import { parseNumericIds } from '../../../lists/ids.ts'
import { type ItemService, toNewItem } from '../../../lists/items/service.ts'
import { parseQuickEntryText } from '../../../lists/quick-entry/entries.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, rawValue } from '../../../shared/form-schema.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'
import { buildAddItemsResponse } from '../presenters/add-response.ts'
import { FOLLOW_UP_BUTTON_TARGET, parseFollowUpButtonValue } from '../presenters/follow-up-actions.ts'
import type { LegacyListJsonPresenter } from '../presenters/legacy-list-json.ts'
import { rejectOutdatedButton } from '../presenters/outdated-button.ts'

const followUpForm: AnyFormDefinition = {
  ...itemRowButtonsForm,
  hidden: [...itemRowButtonsForm.hidden, FOLLOW_UP_BUTTON_TARGET.field]
}

/**
 * Registers the route for the follow-up button of a flash message, which adds more of an existing item, adds the
 * alternative parse of a line, or removes a filled-in shop.
 */
export function registerFollowUpButtonRoute(
  scope: FastifyInstance,
  { itemService, legacyListJson }: { itemService: ItemService; legacyListJson: LegacyListJsonPresenter }
): void {
  const options = {
    compress: false,
    config: { form: followUpForm, page: `${scope.prefix}/`, idempotencyKey: getRawFormIdempotencyKey }
  } as const
  scope.post(`/${FOLLOW_UP_BUTTON_TARGET.page}`, options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const value = rawValue(fields, FOLLOW_UP_BUTTON_TARGET.field)
    const followUp = parseFollowUpButtonValue(value)
    const insteadOf = parseNumericIds(followUp?.ids)
    if (!insteadOf) throw badRequestError()
    const press = readButtonPress(request, 'more', value)
    const typed = { text: followUp?.text ?? '' }
    const parsed = parseQuickEntryText(typed.text)
    // An earlier release may have accepted this text.
    const replay = parsed.ok ? undefined : await itemService.replayTypedAddition(db, list, press.key, typed)
    if (!parsed.ok && !replay) throw badRequestError()
    const also = await saveTicksSentWithOtherAction(itemService, request)
    const items = parsed.ok ? parsed.entries.map(entry => ({ ...toNewItem(entry), written: '' })) : []
    const result = replay ?? (await itemService.addFromButton(db, list, { items, insteadOf }, { ...press, typed }))
    if (result.status === 'outdated') return rejectOutdatedButton(request, reply, result)
    const redirectTo = buildListUrlWithDraft(list, fields)
    if (!('items' in result || 'again' in result)) return rejectAction(request, reply, result.status, { redirectTo })
    const response = buildAddItemsResponse(request, legacyListJson, result, {
      items: ('items' in result ? result : result.change)?.recorded ?? items,
      isQuick: true
    })
    const flash = { ...response.flash, also: [...(response.flash.also ?? []), ...(also ?? [])] }
    return sendRouteOutcome(request, reply, { redirectTo, ...response, flash })
  })
}
