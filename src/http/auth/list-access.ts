import type { FastifyInstance, FastifyRequest } from 'fastify'
import { hasRole, isFirstListId, type ListAccess, type ListId, type ListRole } from '../../lists/access.ts'
import { isIdempotencyKeyUsed } from '../../lists/changes/change-log.ts'
import { listBasePath, parseNumericId } from '../../lists/ids.ts'
import type { ListInfo } from '../../lists/items/service.ts'
import { memberQueries } from '../../lists/sharing/queries.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { formatListName } from '../../model/list-name.ts'
import {
  guestLinkExpiredOrRevokedError,
  guestLinkReadOnlyError,
  insufficientRoleError,
  notFoundError
} from '../../shared/errors.ts'
import { extend } from '../../shared/extend.ts'
import { isReadRequest } from '../request/context.ts'
import { getActorLocale, getRequestTranslator } from '../request/language.ts'

/** The list that a request addresses: its owner, the caller's role on it, and the base path of its URLs. */
interface RequestList extends ListAccess {
  base: string
}

declare module 'fastify' {
  interface FastifyContextConfig {
    /**
     * The role that the caller needs on the route's list. Defaults to `reader` for a read request, and `writer`
     * otherwise.
     */
    requiredRole?: ListRole
    /**
     * Returns the idempotency key of a request. A writer who has been demoted to reader may still retry with a key that
     * was already used, and so learn that the change was saved. Only for routes whose transaction checks write access
     * itself.
     */
    idempotencyKey?: (request: FastifyRequest) => string | undefined
  }
  interface FastifyRequest {
    /** Set on routes behind `requireListAccess`. */
    list: RequestList
  }
}

/** Defines how the URLs of a scope identify lists. */
interface ListUrlScheme {
  /** Returns undefined if the text is not a valid list id. */
  parseId: (text: string) => ListId | undefined
  getBasePath: (id: ListId) => string
}

const PAGE_URL_SCHEME: ListUrlScheme = { parseId: parseNumericId, getBasePath: listBasePath }

/** Parses a list id from an API request: a number or `first`. Returns undefined if it is invalid. */
export const parseListId = (text: string): ListId | undefined =>
  text === 'first' ? 'first' : text === '0' ? 0 : parseNumericId(text)

/**
 * Loads the list in the route's `:list` parameter, or the first list if there is none, and checks access.
 * @throws AppError not_found, not_allowed
 */
export async function loadAuthorizedList(
  request: FastifyRequest,
  { parseId, getBasePath }: ListUrlScheme = PAGE_URL_SCHEME
): Promise<RequestList> {
  const { list } = request.params as { list?: string }
  const id = list === undefined ? 'first' : parseId(list)
  if (id === undefined) throw notFoundError()
  return extend(await checkListAccess(request, id), { base: getBasePath(id) })
}

/**
 * Checks that the account has the role that the route requires on this list, and returns its access.
 * @throws AppError not_found, not_allowed
 */
export async function checkListAccess(request: FastifyRequest, id: ListId): Promise<ListAccess> {
  const { account, db, routeOptions } = request
  if (!account) throw notFoundError()
  const access = extend(await memberQueries.resolveAccess(db, account.id, id), getActorLocale(request))
  const requiredRole = routeOptions.config.requiredRole ?? (isReadRequest(request) ? 'reader' : 'writer')
  if (hasRole(access.role, requiredRole)) return access
  const key = routeOptions.config.idempotencyKey?.(request)
  if (key !== undefined && (await isIdempotencyKeyUsed(db, account.id, key))) return access
  throw insufficientRoleError(access.owner ?? '')
}

/** Returns false if the request's list has been deleted. */
export const requestListStillExists = async ({ db, list }: FastifyRequest): Promise<boolean> =>
  isFirstListId(list.id) || (await memberQueries.findListId(db, list)) !== undefined

/**
 * Rejects a list that is deleted, unknown or not the caller's. `requireListAccess` leaves that to the route's own query
 * of the list, so a route that can succeed without one needs this check.
 * @throws AppError not_found
 */
export async function requireExistingList(request: FastifyRequest): Promise<void> {
  if (!(await requestListStillExists(request))) throw notFoundError()
}

/** Checks the caller's access to the list and sets `request.list` before each handler of this scope. */
export function requireListAccess(scope: FastifyInstance, urlScheme?: ListUrlScheme): void {
  scope.decorateRequest('list')
  scope.addHook('preHandler', async request => {
    request.list = await loadAuthorizedList(request, urlScheme)
  })
}

/** Checks the guest link in the URL and sets `request.list`, whether or not the caller is signed in. */
export function requireGuestAccess(
  scope: FastifyInstance,
  { findGuestAccess }: Pick<SharingService, 'findGuestAccess'>
): void {
  scope.decorateRequest('list')
  scope.addHook('preHandler', async request => {
    const { token } = request.params as { token: string }
    const link = await findGuestAccess(request.db, token)
    if (link.status === 'notFound') throw notFoundError()
    if (link.status !== 'valid') throw guestLinkExpiredOrRevokedError()
    const { access } = link
    if (request.method === 'POST' && access.role === 'reader') throw guestLinkReadOnlyError()
    request.list = { ...access, base: `/p/${token}`, ...getActorLocale(request) }
  })
}

/** Registers a list's pages under both URL prefixes, /carrinho and /listas/:list, with the access check. */
export async function registerListPageScopes(
  authenticatedScope: FastifyInstance,
  registerPages: (pages: FastifyInstance) => void | Promise<void>
): Promise<void> {
  for (const prefix of ['/carrinho', '/listas/:list']) {
    await authenticatedScope.register(
      async pages => {
        requireListAccess(pages)
        await registerPages(pages)
      },
      { prefix }
    )
  }
}

/** Returns the name that pages show for a list. */
export const listDisplayName = (
  request: FastifyRequest,
  { name, isFirst, owner }: Pick<ListInfo, 'name' | 'isFirst' | 'owner'>
): string =>
  formatListName(getRequestTranslator(request), { name, isFirst, owner: owner ?? request.account?.name ?? '' })

type NamedList = Pick<ListInfo, 'name' | 'isFirst' | 'owner' | 'isTemplate' | 'putAwayAt'> & { id: ListId }

/** Returns a list's name, followed by its owner or a number if another of `all` would look the same. */
export function listDistinctName(request: FastifyRequest, list: NamedList, all: readonly NamedList[]): string {
  const name = listDisplayName(request, list)
  const namesakes = all.filter(
    other =>
      other.isTemplate === list.isTemplate &&
      (other.putAwayAt === null) === (list.putAwayAt === null) &&
      listDisplayName(request, other).toLowerCase() === name.toLowerCase()
  )
  const ofSameOwner = namesakes.filter(({ owner }) => owner === list.owner)
  const number = ofSameOwner.findIndex(({ id }) => id === list.id) + 1
  const marks = [ofSameOwner.length < namesakes.length && list.owner, number > 1 && number].filter(Boolean)
  return marks.length > 0 ? `${name} (${marks.join(', ')})` : name
}

/**
 * Returns a list's name for a heading or a choice. What marks a template or an archived list comes first, because a long
 * name is cut off.
 * @param all the account's lists, where the user chooses among them
 */
export function listLabel(request: FastifyRequest, list: NamedList, all: readonly NamedList[] = []): string {
  const t = getRequestTranslator(request)
  const name = listDistinctName(request, list, all)
  if (list.putAwayAt !== null) return t(list.isTemplate ? 'lists.label.awayTemplate' : 'lists.label.away', { name })
  return list.isTemplate ? t('lists.label.template', { name }) : name
}
