import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../../config/config.ts'
import { listLabel, requireGuestAccess } from '../../../http/auth/list-access.ts'
import { registerPublicLinkGuards } from '../../../http/auth/public-links.ts'
import { type AccountRateLimits, registerAccountRateLimits } from '../../../http/request/account-limits.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getInputLanguage, getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import { sendConfirmation } from '../../../http/response/confirmation.ts'
import { formIdempotencyKey, rejectAction, rejectForm } from '../../../http/response/form-actions.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import { type FormErrors, NO_ERRORS, sendRejection } from '../../../http/response/respond.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import type { AcceptedAddition } from '../../../lists/items/add/service.ts'
import type { SharingService } from '../../../lists/sharing/service.ts'
import { FOLLOW_UP_BUTTON_TARGET, parseFollowUpButtonValue } from '../../../model/items/follow-up-fields.ts'
import { quickEntryForm } from '../../../model/items/schema.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { badRequestError, notFoundError, nothingToUndoError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, type FieldErrors, rawValue } from '../../../shared/form-schema.ts'
import { createHmacSigner, deriveSigningKeys } from '../../../shared/signing.ts'
import { parseQuickEntryText } from '../../../text/entries.ts'
import { toFollowUpItems } from '../actions/follow-up.ts'
import { buildUndoMessage } from '../actions/undo.ts'
import { parseAddText, replayOrRejectForm } from '../forms/add-form.ts'
import { readButtonPress } from '../forms/button-press.ts'
import { saveSubmittedTicks } from '../forms/checkboxes.ts'
import type { EntryTextDeps } from '../forms/entry-text.ts'
import { parsePageAndShopFilter } from '../forms/filter.ts'
import { describeAddition } from '../presenters/add-response.ts'
import { buildDuplicateButtons } from '../presenters/follow-up-actions.ts'
import { presentListRows } from '../presenters/list-rows.ts'
import { buildListPageView, presentPriceSum } from '../presenters/list-view.ts'
import { buildTickButtons, toOvertakenTickJson } from '../presenters/overtaken.ts'

/** The whole guest page is one form: either of its buttons saves the checkboxes and adds the entered text. */
const guestForm: AnyFormDefinition = {
  fields: quickEntryForm.fields,
  hidden: ['operation', 'boxes', 'shown', 'offered', 'confirm', 'was', 'pagina', FOLLOW_UP_BUTTON_TARGET.field],
  repeated: ['done']
}

const undoForm: AnyFormDefinition = { fields: {}, hidden: ['version', 'signature'] }

/**
 * Builds the text whose signature lets a guest undo an addition. The change log does not tell guests apart, so the text
 * names the link and the browser.
 */
function buildUndoClaim(reply: FastifyReply, version: number): string {
  // This sets `formSecret` from the browser's cookie.
  reply.formToken()
  const { list, formSecret } = reply.request
  return `${list.guestLink} ${formSecret} ${version}`
}

/** Registers the pages of a guest link, which show a list without a login and may also allow ticking and adding. */
export async function registerGuestLinkRoutes(
  scope: FastifyInstance,
  deps: EntryTextDeps & {
    config: Config
    historyService: HistoryService
    sharingService: SharingService
    rateLimits: AccountRateLimits
  }
): Promise<void> {
  const { config, historyService, itemService, sharingService, rateLimits } = deps
  const undoSigner = createHmacSigner(deriveSigningKeys('guest undo', config.sessionSecrets))
  const buildPageUrl = ({ list }: FastifyRequest, page: number) =>
    page === 1 ? list.base : `${list.base}?pagina=${page}`

  const offerUndo = (reply: FastifyReply, version: number) => ({
    undoVersion: version,
    undoFields: { signature: undoSigner.sign(buildUndoClaim(reply, version)) }
  })

  const renderPage = async (request: FastifyRequest, reply: FastifyReply, entry: string, formErrors: FormErrors) => {
    const { db, list } = request
    // A guest sees the list in the owner's shop order.
    const view = await itemService.findListView(db, { ...list, actorId: list.ownerId })
    if (!view) throw notFoundError()
    const filter = parsePageAndShopFilter(request.method === 'POST' ? getFormBody(request) : request.query)
    const pageView = buildListPageView(view, { ...filter, shop: undefined })
    const { page, pages } = pageView
    const format = getPriceFormat(request, view.list)
    return reply.page('items/guest', {
      base: list.base,
      version: view.list.version,
      name: listLabel(request, { ...view.list, name: view.list.name || getRequestTranslator(request)('guest.title') }),
      isNamed: view.list.name !== '',
      mayWrite: list.role === 'writer',
      hasAisles: view.list.hasAisles,
      ...presentListRows(pageView, format, { inputLanguage: getInputLanguage(request) }),
      priceSum: presentPriceSum(view, pageView, format),
      pageNumber: page,
      older: page < pages ? buildPageUrl(request, page + 1) : null,
      newer: page > 1 ? buildPageUrl(request, page - 1) : null,
      operation: generateRandomId(),
      src: buildPageUrl(request, page),
      entry,
      ...formErrors
    })
  }

  /** Adds a guest's text. The idempotency key includes it, so another text from the same page is a new addition. */
  const add = async (request: FastifyRequest, entry: string) => {
    const form = await parseAddText(request, deps, entry)
    const key = formIdempotencyKey(getFormBody(request), 'add', entry)
    const { db, list } = request
    const result = form.ok
      ? await itemService.add(db, list, { items: form.items, ifListed: 'report' }, { key, typed: form.typed })
      : await replayOrRejectForm(request, deps, form, key)
    return { form, result }
  }

  await scope.register(async guestScope => {
    await registerPublicLinkGuards(guestScope)
    requireGuestAccess(guestScope, sharingService)
    registerAccountRateLimits(guestScope, rateLimits)

    guestScope.get('/p/:token', (request, reply) => renderPage(request, reply, '', NO_ERRORS))

    const options = { compress: false, config: { form: guestForm, page: '/p/:token' } } as const
    // The page's script sends each tick separately.
    guestScope.post('/p/:token/marcar', options, async (request, reply) => {
      const redirectTo = request.list.base
      const saved = await saveSubmittedTicks(itemService, request)
      if (saved.status === 'nothingToDo') throw badRequestError()
      if (!isSuccess(saved)) return rejectAction(reply, saved.status, { redirectTo })
      const { status, version, missing } = saved
      const isDouble = saved.doubleTicks.length > 0
      const json = (message: string) => ({
        status,
        version,
        missing,
        message,
        ...(isDouble && { alreadyTicked: true }),
        ...toOvertakenTickJson(request, saved)
      })
      const buttons = buildTickButtons(request, saved.overtaken)
      return sendConfirmation(reply, {
        kind: 'success',
        message: saved.message,
        buttons,
        offeredVersion: version,
        redirectTo,
        json
      })
    })

    const undoOptions = { ...options, config: { ...options.config, form: undoForm } }
    guestScope.post('/p/:token/anular', undoOptions, async (request, reply) => {
      const { db, list } = request
      const fields = getFormBody(request)
      const version = parseListVersion(fields.version)
      if (version === undefined) throw badRequestError()
      const signature = rawValue(fields, 'signature')
      if (undoSigner.findSigningKey(buildUndoClaim(reply, version), signature) === undefined) throw nothingToUndoError()
      const result = await historyService.undo(db, list, version, signature)
      if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo: list.base })
      const message = await buildUndoMessage(result, getRequestLanguage(request), id => itemService.find(db, list, id))
      return sendConfirmation(reply, { kind: 'success', message, redirectTo: list.base })
    })

    guestScope.post(`/p/:token/${FOLLOW_UP_BUTTON_TARGET.path}`, options, async (request, reply) => {
      const { db, list } = request
      const value = rawValue(getFormBody(request), FOLLOW_UP_BUTTON_TARGET.field)
      const { ids, text = '' } = parseFollowUpButtonValue(value) ?? {}
      const parsed = parseQuickEntryText(text)
      // A guest may add, but not replace any item.
      if (ids?.length !== 0 || !parsed.ok) throw badRequestError()
      const press = { ...readButtonPress(request, 'more', value), typed: { text } }
      const result = await itemService.addFromButton(
        db,
        list,
        { items: toFollowUpItems(parsed.entries, true), insteadOf: [] },
        press
      )
      if (!isSuccess(result))
        return rejectAction(reply, result.status === 'outdated' ? 'overtaken' : result.status, {
          redirectTo: list.base
        })
      const message = describeAddition(request, result, { isQuick: true })
      return sendConfirmation(reply, { message, redirectTo: list.base, ...offerUndo(reply, result.version) })
    })

    guestScope.post('/p/:token', options, async (request, reply) => {
      const fields = getFormBody(request)
      const entry = rawValue(fields, 'entry')
      const page = (formErrors: FormErrors) => renderPage(request, reply, entry, formErrors)
      const rejectFields = (errors: FieldErrors) =>
        sendRejection(reply, { status: 400, error: 'invalid', errors, page })
      const saved = await saveSubmittedTicks(itemService, request)
      const confirm = (messages: MessageDescriptor[], addition?: AcceptedAddition) => {
        const duplicates = addition?.items.filter(item => item.status === 'duplicate') ?? []
        const context = { base: request.list.base, language: getRequestLanguage(request) }
        const tick = isSuccess(saved) ? saved : undefined
        const [first, ...others] = messages.flatMap(({ also = [], ...message }) => [message, ...also])
        return sendConfirmation(reply, {
          redirectTo: buildPageUrl(request, parsePageAndShopFilter(fields).page),
          kind: first ? 'success' : 'info',
          message: first ? { ...first, also: others } : { key: 'flash.nothingTicked' },
          buttons: [
            ...buildDuplicateButtons(context, duplicates).filter(({ name }) => name === FOLLOW_UP_BUTTON_TARGET.field),
            ...buildTickButtons(request, tick?.overtaken ?? [])
          ],
          offeredVersion: addition?.status === 'allDuplicates' ? addition.listVersion : (addition ?? tick)?.version,
          ...(addition && addition.status !== 'allDuplicates' && offerUndo(reply, addition.version))
        })
      }

      if (!isSuccess(saved) && saved.status !== 'nothingToDo') return rejectForm(reply, saved.status, { page })
      const tickMessages = isSuccess(saved) ? [saved.message] : []
      if (entry === '') return confirm(tickMessages)
      const { form, result } = await add(request, entry)
      switch (result.status) {
        case 'applied':
        case 'replayed':
        case 'allDuplicates':
          return confirm([describeAddition(request, result, form), ...tickMessages], result)
        case 'invalid':
          return rejectFields(result.errors)
        case 'otherCurrency':
          return rejectFields({ entry: { key: 'currency.guest', params: { currency: result.currency } } })
        default:
          return rejectForm(reply, result.status, { page, field: 'entry' })
      }
    })
  })
}
