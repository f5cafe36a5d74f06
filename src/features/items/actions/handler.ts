// The one handler of a list's actions. Without scripts, every button submits the form around the rows, so the handler
// saves the submitted ticks too. It then confirms the action with an Undo, or reports why it was rejected.

import type { FastifyContextConfig, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { toShopQuery } from '../../../http/request/shop-query.ts'
import { type Confirmation, sendConfirmation } from '../../../http/response/confirmation.ts'
import type { ServiceRejectionReason } from '../../../http/response/error-map.ts'
import { getRawFormIdempotencyKey, rejectAction } from '../../../http/response/form-actions.ts'
import type { ActionJson } from '../../../http/response/respond.ts'
import { appendMessages, type MessageDescriptor } from '../../../i18n/index.ts'
import type { SuccessStatus } from '../../../lists/changes/results.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import type { ButtonConflict, ItemService } from '../../../lists/items/service.ts'
import type { KeptRecipeService } from '../../../lists/recipes/service.ts'
import { badRequestError } from '../../../shared/errors.ts'
import type { RawFormValues } from '../../../shared/form-schema.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft, parseViewedShop } from '../forms/filter.ts'
import type { SubmittedTicks } from '../forms/row-forms.ts'
import { itemRowButtonsForm } from '../forms/row-forms.ts'
import type { LegacyListJsonPresenter } from '../presenters/legacy-list-json.ts'
import { respondItemsAlreadyRemoved } from '../presenters/removed-items.ts'

export interface ListActionDeps {
  itemService: ItemService
  historyService: HistoryService
  keptRecipeService: KeptRecipeService
  legacyListJson: LegacyListJsonPresenter
}

export interface ActionContext extends ListActionDeps, Pick<FastifyRequest, 'db' | 'list'> {
  request: FastifyRequest
  fields: RawFormValues
}

export type ActionResult =
  // By default, Undo reverts `version`, and the JSON is `{ status, version, message }`.
  | ({ status: SuccessStatus; version: number } & Confirmation)
  // There is no Undo. By default, JSON clients get the status of a retry, which also changed nothing.
  | ({ status: 'nothingToDo' } & Confirmation)
  // Returns to the page without a message.
  | { status: 'ignored' }
  // Tells the user who removed these items meanwhile. Restoring them saves `ticks`.
  | { status: 'itemsRemoved'; ids: readonly number[]; ticks?: SubmittedTicks; json: ActionJson }
  | ButtonConflict
  | { status: Exclude<ServiceRejectionReason, 'nothingToDo'> }

export interface ListAction<Input> {
  /** The path below the list's, without a slash. */
  path: string
  /** The button's `name`, if `itemRowButtonsForm` lacks it. The page that resends a failed form keeps only known fields. */
  field?: string
  /** Set if the action saves the submitted ticks itself. Otherwise they are saved before it runs. */
  savesTicks?: true
  /** Overrides the route's configuration, such as its `requiredRole`. */
  config?: FastifyContextConfig
  /** Reads the action's input. Undefined means a malformed request, which gets status 400 and changes nothing. */
  parse(context: ActionContext): Input | undefined | Promise<Input | undefined>
  /** Calls the service. Returns its result with a message, or its rejection as it is. */
  run(context: ActionContext, input: Input): Promise<ActionResult>
}

/** Infers the type of an action's input from its `parse`. */
export const defineListAction = <Input>(action: ListAction<Input>): ListAction<Input> => action

export function registerListAction(scope: FastifyInstance, deps: ListActionDeps, action: ListAction<unknown>): void {
  const { itemService, historyService, keptRecipeService, legacyListJson } = deps
  const services = { itemService, historyService, keptRecipeService, legacyListJson }
  const { path, field, savesTicks } = action
  const form = { ...itemRowButtonsForm, hidden: itemRowButtonsForm.hidden.concat(field ?? []) }
  // With the idempotency key, a member who may no longer write can still learn that a retried change was saved.
  const config = { form, page: `${scope.prefix}/`, idempotencyKey: getRawFormIdempotencyKey, ...action.config }

  // The responses are too short to be worth compressing.
  scope.post(`/${path}`, { compress: false, config }, async (request, reply) => {
    const { db, list } = request
    const context = { request, db, list, fields: getFormBody(request), ...services }
    const input = await action.parse(context)
    if (input === undefined) throw badRequestError()
    const tickNotices = savesTicks ? [] : await saveTicksSentWithOtherAction(itemService, request)
    const result = await action.run(context, input)
    return respond(context, reply, result, tickNotices)
  })
}

/** Returns the URL of the page on which the button was pressed: the list with its filter, or the item's own page. */
function getReturnUrl({ list, fields }: ActionContext): string {
  const itemId = parseNumericId(fields.artigo)
  if (itemId === undefined) return buildListUrlWithDraft(list, fields)
  return `${list.base}/artigo/${itemId}${toShopQuery(parseViewedShop(fields))}`
}

function respond(
  context: ActionContext,
  reply: FastifyReply,
  result: ActionResult,
  tickNotices: readonly MessageDescriptor[]
): unknown {
  const { request, historyService } = context
  const redirectTo = getReturnUrl(context)
  const confirm = ({ message, ...confirmation }: Confirmation) =>
    sendConfirmation(reply, { redirectTo, ...confirmation, message: appendMessages(message, tickNotices) })
  switch (result.status) {
    case 'applied':
    case 'replayed': {
      const { status, version } = result
      return confirm({
        undoVersion: version,
        offeredVersion: version,
        json: message => ({ status, version, message }),
        ...result
      })
    }
    case 'nothingToDo':
      return confirm({ json: message => ({ status: 'replayed', message }), ...result })
    case 'ignored':
      return reply.redirect(redirectTo, 303)
    case 'itemsRemoved':
      return respondItemsAlreadyRemoved(historyService, request, reply, result.ids, result.json, result.ticks)
    case 'outdated': {
      // Clients know this rejection as `overtaken`, and texts call an item's name `type`.
      const params = { type: result.name }
      return rejectAction(reply, 'overtaken', { redirectTo, key: `outdated.${result.reason}`, params })
    }
    default:
      return rejectAction(reply, result.status, { redirectTo })
  }
}
