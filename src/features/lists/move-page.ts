import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { listLabel, requestListStillExists } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage, getRequestTranslator } from '../../http/request/language.ts'
import { sendConfirmation } from '../../http/response/confirmation.ts'
import { formIdempotencyKey, rejectForm } from '../../http/response/form-actions.ts'
import { buildMergeButton } from '../../http/response/merge-button.ts'
import { type FormErrors, NO_ERRORS, sendRejection } from '../../http/response/respond.ts'
import { hasRole, type ListId } from '../../lists/access.ts'
import { isSuccess, type SuccessStatus } from '../../lists/changes/results.ts'
import { findListById, listBasePath, parseNumericId, parseNumericIds, toListIdOrFirst } from '../../lists/ids.ts'
import { type ItemService, listRowChanges } from '../../lists/items/service.ts'
import { parseListIdField } from '../../lists/schema.ts'
import type { ListService } from '../../lists/service.ts'
import { omitUnusedFirstList } from '../../lists/unused-first-list.ts'
import { formatRowQuantityLabel } from '../../model/row/labels.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { buildCurrencyNotice } from './currency-notice.ts'

const moveForm: AnyFormDefinition = { fields: {}, hidden: ['operation', 'to', 'do', 'pagina'], repeated: ['id'] }

/** The number of items on one move page. The ids of a full list would not fit into one request. */
const PAGE_SIZE = 1000

interface Selection {
  ids: readonly number[]
  to: string
  isAll?: boolean
}

/** Registers the page that moves or copies items to another list. */
export function registerMoveItemsRoutes(
  scope: FastifyInstance,
  { listService, itemService }: { listService: ListService; itemService: ItemService }
): void {
  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    selection: Selection,
    formErrors: FormErrors
  ) => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    const all = await listService.findAll(db, list.actorId)
    if (!view) throw notFoundError()
    const source = findListById(all, list.id)
    const visibleIds = await listService.findVisibleToOthers(
      db,
      all.map(({ id }) => id)
    )
    const { pagina } = request.method === 'POST' ? getFormBody(request) : (request.query as RawFormValues)
    const pageCount = Math.ceil(view.items.length / PAGE_SIZE)
    const firstSelectedIndex = Math.max(
      view.items.findIndex(({ id }) => id === selection.ids[0]),
      0
    )
    const pageNumber = Math.min(parseNumericId(pagina) ?? Math.floor(firstSelectedIndex / PAGE_SIZE) + 1, pageCount)
    const pageItems = view.items.slice((pageNumber - 1) * PAGE_SIZE, pageNumber * PAGE_SIZE)
    return reply.page('lists/move', {
      pageNumber,
      newer: pageNumber > 1 ? `${list.base}/mover?pagina=${pageNumber - 1}` : null,
      older: pageNumber < pageCount ? `${list.base}/mover?pagina=${pageNumber + 1}` : null,
      base: list.base,
      name: listLabel(request, view.list, all),
      items: pageItems.map(({ id, name, shop, doneAt, ...item }) => ({
        id,
        name,
        shop,
        isDone: doneAt !== null,
        amount: formatRowQuantityLabel(item, getRequestLanguage(request)),
        isChosen: selection.isAll || selection.ids.includes(id)
      })),
      targets: omitUnusedFirstList(all)
        .filter(target => target !== source && hasRole(target.role, 'writer'))
        .map(target => ({
          ref: String(toListIdOrFirst(target)),
          name: listLabel(request, target, all),
          isVisibleToOthers: visibleIds.has(target.id)
        })),
      to: selection.to,
      operation: generateRandomId(),
      ...formErrors
    })
  }

  const move = async ({ db, list }: FastifyRequest, ids: number[], to: ListId, key: string | undefined) => {
    const result = await itemService.move(db, list, ids, to, key)
    return isSuccess(result) ? { ...result, count: ids.length - result.missing.length } : result
  }

  const copy = async ({ db, list }: FastifyRequest, ids: number[], to: ListId, key: string | undefined) => {
    const result = await itemService.copy(db, list, ids, to, key, { merge: true })
    return isSuccess(result)
      ? { ...result, count: listRowChanges(result.items).length, mergeableIds: [], to: undefined }
      : result
  }

  scope.get<{ Querystring: RawFormValues }>('/mover', { config: { requiredRole: 'writer' } }, (request, reply) => {
    const ids = parseNumericIds(request.query.artigo) ?? []
    return renderPage(request, reply, { ids, to: '' }, NO_ERRORS)
  })

  scope.post('/mover', { config: { form: moveForm, page: `${scope.prefix}/` } }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const ids = parseNumericIds(fields.id)
    const action = rawValue(fields, 'do')
    if (ids && (action === 'todos' || action === 'nenhum')) {
      const selection = { ids: [], to: rawValue(fields, 'to'), isAll: action === 'todos' }
      return renderPage(request, reply, selection, NO_ERRORS)
    }
    if (!ids || (action !== 'mover' && action !== 'copiar')) throw badRequestError()
    const to = parseListIdField(fields.to)
    const page = (formErrors: FormErrors) => renderPage(request, reply, { ids, to: rawValue(fields, 'to') }, formErrors)
    const t = getRequestTranslator(request)
    if (ids.length === 0 || to === undefined) {
      const message = t(ids.length === 0 ? 'move.none' : 'move.noTarget')
      return sendRejection(reply, { status: 400, error: 'invalid', message, page })
    }
    const key = formIdempotencyKey(fields, action, ids.join(), to)
    const result = await (action === 'mover' ? move : copy)(request, ids, to, key)
    const respondNothing = (status: SuccessStatus) =>
      sendConfirmation(reply, { message: { key: 'move.gone' }, json: () => ({ status, count: 0 }) })
    if (result.status === 'nothingToDo') return respondNothing('applied')
    if (result.status === 'noteFull') return rejectForm(reply, 'noteFull', { page, params: { name: result.name } })
    if (result.status === 'listNotFound' && (await requestListStillExists(request)))
      return sendRejection(reply, { status: 404, error: 'not_found', message: t('move.targetGone'), page })
    if (!isSuccess(result)) return rejectForm(reply, result.status, { page })
    const { status, version, count, mergeableIds = [] } = result
    if (count === 0) return respondNothing(status)
    const all = await listService.findAll(db, list.actorId)
    const target = findListById(all, to)
    const name = target ? listLabel(request, target, all) : t('list.title')
    const also = buildCurrencyNotice(result)
    if (mergeableIds.length > 0) also.push({ key: 'flash.movedTwins', params: { count: mergeableIds.length } })
    return sendConfirmation(reply, {
      message: { key: action === 'mover' ? 'flash.moved' : 'flash.copied', params: { count, name }, also },
      buttons: mergeableIds.length > 0 ? [buildMergeButton(listBasePath(to), mergeableIds)] : [],
      offeredVersion: result.to?.version,
      undoVersion: version,
      // A move is undone on the source list, a copy on the target list.
      undoBase: action === 'mover' ? list.base : listBasePath(to),
      json: () => ({ status, version, count })
    })
  })
}
