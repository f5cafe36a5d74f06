import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { redirectToLastList } from '../../http/auth/last-list.ts'
import { checkListAccess, listDistinctName, listLabel } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { searchForm } from '../../http/request/search-form.ts'
import { sendConfirmation } from '../../http/response/confirmation.ts'
import { getPendingFlashKey } from '../../http/response/flash.ts'
import {
  formIdempotencyKey,
  getRawFormIdempotencyKey,
  rejectAction,
  rejectForm
} from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendPage, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { listBasePath, toListIdOrFirst } from '../../lists/ids.ts'
import type { ItemService, ListInfo } from '../../lists/items/service.ts'
import { listRowChanges } from '../../lists/items/service.ts'
import type { LastListService } from '../../lists/last-used/service.ts'
import { listActionForm, listNameForm, parseListIdField } from '../../lists/schema.ts'
import type { ListOverviewEntry, ListService } from '../../lists/service.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { omitUnusedFirstList } from '../../lists/unused-first-list.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { notFoundError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { buildCurrencyNotice } from './currency-notice.ts'

const LISTS_PATH = '/listas/'
const UNCOMPRESSED = { compress: false } as const

interface ListOverviewDeps {
  listService: ListService
  itemService: ItemService
  lastListService: LastListService
  sharingService: SharingService
}

/** Registers the overview of an account's lists, and the routes that create a list and fill one from another. */
export function registerListOverviewRoutes(
  app: FastifyInstance,
  { listService, itemService, lastListService, sharingService }: ListOverviewDeps
): void {
  const findAllLists = (request: FastifyRequest) => listService.findAll(request.db, getSignedInAccount(request).id)

  const loadOverview = async (request: FastifyRequest, all: ListOverviewEntry[]) => {
    const withPaths = all.map(list => ({ ...list, base: listBasePath(toListIdOrFirst(list)) }))
    const active = withPaths.filter(({ putAwayAt }) => putAwayAt === null)
    return {
      lists: active.filter(({ isTemplate }) => !isTemplate),
      templates: active.filter(({ isTemplate }) => isTemplate),
      away: withPaths.filter(({ putAwayAt }) => putAwayAt !== null),
      removed: await listService.findRecentlyRemoved(request.db, getSignedInAccount(request).id)
    }
  }

  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    raw: RawFormValues,
    formErrors: FormErrors
  ) => {
    const all = await findAllLists(request)
    return reply.page('lists/lists', {
      ...(await loadOverview(request, omitUnusedFirstList(all))),
      flashKey: getPendingFlashKey(request),
      invitations: await sharingService.findReceivedInvitations(request.db, getSignedInAccount(request).id),
      // The page has a heading for templates, and one for archived lists.
      displayName: (list: ListInfo) =>
        (list.isTemplate && (list.putAwayAt ?? list.removedAt) ? listLabel : listDistinctName)(request, list, all),
      search: searchForm.fields,
      fields: listNameForm.fields,
      form: { ...listNameForm.rawValues(raw), operation: rawValue(raw, 'operation') || generateRandomId() },
      ...formErrors
    })
  }

  app.get<{ Querystring: RawFormValues }>(LISTS_PATH, (request, reply) =>
    sendPage(reply, {
      json: async () => loadOverview(request, await findAllLists(request)),
      page: () => renderPage(request, reply, request.query, NO_ERRORS)
    })
  )

  /** The manifest's `start_url`, and the target of links back to the list. */
  app.get('/listas/ultima', async (request, reply) =>
    redirectToLastList(reply, lastListService, getSignedInAccount(request).id)
  )

  app.post(
    LISTS_PATH,
    { ...UNCOMPRESSED, config: { form: listNameForm, page: LISTS_PATH } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const pageWith = (raw: RawFormValues) => ({
        page: (formErrors: FormErrors) => renderPage(request, reply, raw, formErrors)
      })
      const checked = listNameForm.check(fields)
      if (!checked.ok) {
        return sendRejection(reply, {
          status: 400,
          error: 'invalid',
          errors: checked.errors,
          ...pageWith(fields)
        })
      }
      const isTemplate = rawValue(fields, 'template') === '1'
      const { name } = checked.value
      const key = getRawFormIdempotencyKey(request)
      const result = await listService.create(request.db, getSignedInAccount(request).id, { name, isTemplate }, key)
      if (result.status === 'keyReused') {
        // The browser resubmitted an old page. Its current input needs a new idempotency key.
        return rejectForm(reply, 'keyReused', pageWith({ ...fields, operation: generateRandomId() }))
      }
      if (!isSuccess(result)) {
        return rejectForm(reply, result.status, { ...pageWith(fields), field: listNameForm.fields.name.name })
      }
      return sendRedirect(reply, {
        redirectTo: `/listas/${result.listId}/`,
        flash: { kind: 'success', key: isTemplate ? 'flash.templateMade' : 'flash.listMade', params: { name } },
        status: result.status === 'applied' ? 201 : 200,
        json: { status: result.status, id: result.listId, version: result.version }
      })
    }
  )

  app.post(
    '/listas/encher',
    { ...UNCOMPRESSED, config: { form: listActionForm, page: LISTS_PATH } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const [from, to] = [parseListIdField(fields.from), parseListIdField(fields.to)]
      if (from === undefined || to === undefined) throw notFoundError()
      const redirectTo = `${listBasePath(to)}/`
      const list = await checkListAccess(request, to)
      const result = await itemService.fill(request.db, list, from, formIdempotencyKey(fields, 'fill', from, to))
      if (result.status === 'nothingToDo') {
        return sendRedirect(reply, {
          redirectTo,
          flash: { kind: 'info', key: 'flash.filled', params: { count: 0 } },
          json: { status: 'applied', count: 0 }
        })
      }
      if (result.status === 'noteFull')
        return rejectAction(reply, 'noteFull', { redirectTo, params: { name: result.name } })
      if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
      const { status, version } = result
      const count = listRowChanges(result.items).length
      return sendConfirmation(reply, {
        message: { key: 'flash.filled', params: { count }, also: buildCurrencyNotice(result) },
        undoVersion: version,
        undoBase: listBasePath(to),
        redirectTo,
        json: () => ({ status, version, count })
      })
    }
  )
}
