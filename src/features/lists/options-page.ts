import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { listDisplayName, listDistinctName, listLabel } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { parseShopQuery, toShopQuery } from '../../http/request/shop-query.ts'
import { getPendingFlashKey } from '../../http/response/flash.ts'
import { formIdempotencyKey, rejectAction } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { getTranslatorForLanguage, type Language, type MessageKey } from '../../i18n/index.ts'
import { getLocale, PARSER_LANGUAGES } from '../../i18n/languages.ts'
import { hasRole } from '../../lists/access.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { findListById, listBasePath, toListIdOrFirst } from '../../lists/ids.ts'
import { listActionForm, listNameForm } from '../../lists/schema.ts'
import type { ListService, ListSummary } from '../../lists/service.ts'
import { omitUnusedFirstList } from '../../lists/unused-first-list.ts'
import { COMMON_CURRENCIES, isCurrencyCode } from '../../model/prices/locale-currency.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'

const LISTS_PATH = '/listas/'

type ListChangeResult = Awaited<ReturnType<ListService['remove' | 'restore' | 'rename']>>

/**
 * Responds to a button that changed a list as a whole. `page` is the list's page to redirect to; the default is the
 * overview of all lists.
 */
async function respondChanged(
  listService: ListService,
  reply: FastifyReply,
  result: ListChangeResult,
  { key, page }: { key: MessageKey; page?: string }
) {
  const { request } = reply
  if (!isSuccess(result)) {
    const isTooOld = result.status === 'tooOld'
    return rejectAction(reply, result.status, {
      redirectTo: isTooOld ? LISTS_PATH : `${request.list.base}/opcoes`,
      ...(result.status === 'tooOld' && { key: 'lists.tooOld' })
    })
  }
  // Reads the list in its state right after the change, so that a resubmitted form gets the same response.
  const list = await listService.findAtVersion(request.db, request.list, result)
  if (!list) throw notFoundError()
  return sendRedirect(reply, {
    redirectTo: page === undefined ? LISTS_PATH : listBasePath(toListIdOrFirst(list)) + page,
    flash: { kind: 'success', key, params: { name: listDisplayName(request, list), currency: list.currency } },
    json: { status: result.status, id: result.listId, version: result.version }
  })
}

/** Returns the currencies to choose from, sorted by their names in a language. */
function listCurrencyOptions(current: string, language: Language): { code: string; name: string }[] {
  const names = new Intl.DisplayNames(getLocale(language), { type: 'currency' })
  const { compare } = new Intl.Collator(language)
  return [...new Set([current, ...COMMON_CURRENCIES])]
    .map(code => ({ code, name: names.of(code) ?? code }))
    .sort((a, b) => compare(a.name, b.name))
}

/**
 * Returns whether `text` is what the options page shows the owner in place of a missing name. The parser languages
 * count too, because the user may have switched from one of them since the page was rendered.
 */
function isDefaultName({ name, isFirst }: ListSummary, owner: string, text: string, language: Language): boolean {
  const key = isFirst ? 'list.title' : 'list.ofOwner'
  const defaults = [language, ...PARSER_LANGUAGES].map(shown => getTranslatorForLanguage(shown)(key, { owner }))
  return name === '' && defaults.includes(text.trim())
}

/** Registers a list's options page and its actions: rename, template, aisles, currency, archive and delete. */
export function registerListOptionsRoutes(scope: FastifyInstance, { listService }: { listService: ListService }): void {
  const config = { form: listActionForm, page: `${scope.prefix}/`, requiredRole: 'owner' } as const

  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    raw: RawFormValues | undefined,
    formErrors: FormErrors
  ) => {
    const all = await listService.findAll(request.db, request.list.actorId)
    const info = findListById(all, request.list.id)
    if (!info) throw notFoundError()
    const others = omitUnusedFirstList(all).filter(list => list !== info)
    // The first list has a numeric id too, but its own pages are under /carrinho.
    const ref = toListIdOrFirst(info)
    const visibleIds = await listService.findVisibleToOthers(
      request.db,
      all.map(({ id }) => id)
    )
    const toOption = (list: ListSummary) => ({
      ref: toListIdOrFirst(list),
      name: listDistinctName(request, list, all),
      isVisibleToOthers: visibleIds.has(list.id)
    })
    const shownName = listLabel(request, info, all)
    return reply.page('lists/list-options', {
      list: { ...info, base: listBasePath(ref), ref, shownName, isVisibleToOthers: visibleIds.has(info.id) },
      targets: others
        .filter(list => !list.isTemplate && list.putAwayAt === null && hasRole(list.role, 'writer'))
        .map(toOption),
      templates: hasRole(info.role, 'writer')
        ? others.filter(list => list.isTemplate && list.putAwayAt === null).map(toOption)
        : [],
      currencies: info.currency === '' ? [] : listCurrencyOptions(info.currency, getRequestLanguage(request)),
      backQuery: toShopQuery(parseShopQuery((request.query as RawFormValues).loja)),
      fields: listNameForm.fields,
      form: raw ? listNameForm.rawValues(raw) : { name: listDisplayName(request, info) },
      flashKey: getPendingFlashKey(request),
      operation: generateRandomId(),
      ...formErrors
    })
  }

  scope.get('/opcoes', (request, reply) => renderPage(request, reply, undefined, NO_ERRORS))

  scope.post('/nome', { compress: false, config: { ...config, form: listNameForm } }, async (request, reply) => {
    const fields = getFormBody(request)
    const current = await listService.find(request.db, request.list)
    if (
      current &&
      isDefaultName(current, getSignedInAccount(request).name, rawValue(fields, 'name'), getRequestLanguage(request))
    ) {
      // Storing it would show "My list" to every member, in the owner's language.
      return sendRedirect(reply, {
        redirectTo: `${listBasePath(toListIdOrFirst(current))}/`,
        flash: { kind: 'info', key: 'flash.nameKept' },
        json: { status: 'applied', id: current.id, version: current.version }
      })
    }
    const checked = listNameForm.check(fields)
    if (!checked.ok) {
      return sendRejection(reply, {
        status: 400,
        error: 'invalid',
        errors: checked.errors,
        page: formErrors => renderPage(request, reply, fields, formErrors)
      })
    }
    const { name } = checked.value
    const result = await listService.rename(request.db, request.list, name, formIdempotencyKey(fields, 'rename', name))
    return respondChanged(listService, reply, result, { key: 'flash.listRenamed', page: '/' })
  })

  scope.post('/modelo', { compress: false, config }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const isTemplate = rawValue(fields, 'template') === '1'
    const result = await listService.setTemplate(
      db,
      list,
      isTemplate,
      formIdempotencyKey(fields, 'template', String(isTemplate))
    )
    const key = isTemplate ? 'flash.isTemplate' : 'flash.isNoTemplate'
    return respondChanged(listService, reply, result, { key, page: '/opcoes' })
  })

  scope.post('/corredores', { compress: false, config }, async (request, reply) => {
    const fields = getFormBody(request)
    if (fields.aisles !== '1' && fields.aisles !== '0') throw badRequestError('bad_field')
    const hasAisles = fields.aisles === '1'
    const key = formIdempotencyKey(fields, 'aisles', String(hasAisles))
    const result = await listService.setAisles(request.db, request.list, hasAisles, key)
    return respondChanged(listService, reply, result, {
      key: hasAisles ? 'aisles.turnedOn' : 'aisles.turnedOff',
      page: '/'
    })
  })

  scope.post('/moeda', { compress: false, config }, async (request, reply) => {
    const fields = getFormBody(request)
    const { currency } = fields
    if (!isCurrencyCode(currency)) throw badRequestError('bad_field')
    const key = formIdempotencyKey(fields, 'currency', currency)
    const result = await listService.setCurrency(request.db, request.list, currency, key)
    return respondChanged(listService, reply, result, { key: 'currency.changed', page: '/' })
  })

  for (const [path, method, kind, response] of [
    ['/guardar', 'archive', 'away', { key: 'flash.listAway' }],
    ['/repor', 'unarchive', 'back', { key: 'flash.listBack', page: '/' }],
    ['/apagar-lista', 'remove', 'drop', { key: 'flash.listRemoved' }]
  ] as const) {
    scope.post(path, { compress: false, config }, async (request, reply) => {
      const { db, list } = request
      const result = await listService[method](db, list, formIdempotencyKey(getFormBody(request), kind, list.id))
      return respondChanged(listService, reply, result, response)
    })
  }
}

/** Registers the route that restores a removed list, which has no other page. The first list is never removed. */
export function registerListRestoreRoute(scope: FastifyInstance, { listService }: { listService: ListService }): void {
  const options = {
    compress: false,
    config: { form: listActionForm, page: LISTS_PATH, requiredRole: 'owner' }
  } as const
  scope.post('/listas/:list/recuperar', options, async (request, reply) => {
    const { db, list } = request
    const result = await listService.restore(db, list, formIdempotencyKey(getFormBody(request), 'restore', list.id))
    return respondChanged(listService, reply, result, { key: 'flash.listRestored', page: '/' })
  })
}
