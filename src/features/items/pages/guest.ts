import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { requireGuestAccess } from '../../../http/auth/list-access.ts'
import { registerPublicLinkGuards } from '../../../http/auth/public-links.ts'
import { type AccountRateLimits, registerAccountRateLimits } from '../../../http/request/account-limits.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../../http/request/language.ts'
import { formIdempotencyKey, rejectAction, rejectForm } from '../../../http/response/form-actions.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import { type FormErrors, NO_ERRORS, sendRouteOutcome } from '../../../http/response/respond.ts'
import { type MessageDescriptor, translateMessage } from '../../../i18n/index.ts'
import { quickEntryForm } from '../../../lists/items/schema.ts'
import type { SharingService } from '../../../lists/sharing/service.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../../shared/errors.ts'
import type { FieldError } from '../../../shared/field-error.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { saveSubmittedTicks } from '../forms/checkboxes.ts'
import {
  type EntryTextDeps,
  parseEntryText,
  quickEntryErrorsToFieldError,
  quickEntryToNewItems
} from '../forms/entry-text.ts'
import { parsePageAndShopFilter } from '../forms/filter.ts'
import { describeAddItemsResult } from '../presenters/add-response.ts'
import { presentListRows } from '../presenters/list-rows.ts'
import { buildListPageView, presentPriceSum } from '../presenters/list-view.ts'

/** The whole guest page is one form: either of its buttons saves the checkboxes and adds the entered text. */
const guestForm: AnyFormDefinition = {
  fields: quickEntryForm.fields,
  hidden: ['operation', 'boxes', 'was', 'pagina'],
  repeated: ['done']
}

/** Registers the pages of a guest link, which show a list without a login and may also allow ticking and adding. */
export async function registerGuestLinkRoutes(
  scope: FastifyInstance,
  {
    itemService,
    shopService,
    sharingService,
    rateLimits
  }: EntryTextDeps & { sharingService: SharingService; rateLimits: AccountRateLimits }
): Promise<void> {
  const buildPageUrl = ({ list }: FastifyRequest, page: number) =>
    page === 1 ? list.base : `${list.base}?pagina=${page}`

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
      name: view.list.name || getRequestTranslator(request)('guest.title'),
      isNamed: view.list.name !== '',
      mayWrite: list.role === 'writer',
      ...presentListRows(pageView, format),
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

  /**
   * Adds the items that a guest entered. The idempotency key includes the text, so another text from the same page is a
   * new addition.
   */
  const add = async (
    request: FastifyRequest,
    reply: FastifyReply,
    fields: RawFormValues,
    entry: string
  ): Promise<{ rejection?: unknown; message?: MessageDescriptor }> => {
    const page = (formErrors: FormErrors) => renderPage(request, reply, entry, formErrors)
    const reject = (error: FieldError) => ({
      rejection: sendRouteOutcome(request, reply, { status: 400, error: 'invalid', errors: { entry: error }, page })
    })
    const parsed = await parseEntryText(request, { itemService, shopService }, entry)
    const key = formIdempotencyKey(fields, 'add', entry)
    if (!parsed.ok) {
      // An earlier release may have accepted this text.
      const replay = await itemService.replayTypedAddition(request.db, request.list, key, { text: entry })
      if (!replay) return reject(quickEntryErrorsToFieldError(parsed.errors, getRequestTranslator(request)))
      const items = ('items' in replay ? replay : replay.change)?.recorded ?? []
      return { message: describeAddItemsResult(request, replay, { items, isQuick: true }) }
    }
    const items = quickEntryToNewItems(parsed)
    const typed = { text: entry }
    const result = await itemService.add(request.db, request.list, { items, ifListed: 'report' }, { key, typed })
    if (result.status === 'otherCurrency')
      return reject({ key: 'currency.guest', params: { currency: result.currency } })
    if (!('items' in result || 'again' in result)) {
      return { rejection: rejectForm(request, reply, result.status, { page, field: 'entry' }) }
    }
    const recorded = ('items' in result ? result : result.change)?.recorded
    return { message: describeAddItemsResult(request, result, { items: recorded ?? items, isQuick: true, parsed }) }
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
      if (!saved) throw badRequestError()
      if (!('message' in saved)) return rejectAction(request, reply, saved.status, { redirectTo })
      const { status, version, missing, message } = saved
      return sendRouteOutcome(request, reply, {
        redirectTo,
        flash: { kind: 'success', ...message },
        json: { status, version, missing, message: translateMessage(getRequestTranslator(request), message) }
      })
    })

    guestScope.post('/p/:token', options, async (request, reply) => {
      const fields = getFormBody(request)
      const entry = rawValue(fields, 'entry')
      const saved = await saveSubmittedTicks(itemService, request)
      if (saved && !('message' in saved)) {
        return rejectForm(request, reply, saved.status, {
          page: formErrors => renderPage(request, reply, entry, formErrors)
        })
      }
      const added = entry === '' ? undefined : await add(request, reply, fields, entry)
      if (added?.rejection) return added.rejection
      const messages = [...(added?.message ? [added.message] : []), ...(saved ? [saved.message] : [])]
      const [first, ...others] = messages.flatMap(({ also = [], ...message }) => [message, ...also])
      return sendRouteOutcome(request, reply, {
        redirectTo: buildPageUrl(request, parsePageAndShopFilter(fields).page),
        flash: first ? { kind: 'success', ...first, also: others } : { kind: 'info', key: 'flash.nothingTicked' }
      })
    })
  })
}
