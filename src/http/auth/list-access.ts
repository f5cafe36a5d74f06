import type { FastifyInstance, FastifyRequest } from 'fastify'
import { hasRole, isFirstList, type ListAccess, type ListId, type ListRole } from '../../lists/access.ts'
import { isIdempotencyKeyUsed } from '../../lists/changes/change-log.ts'
import { parseId } from '../../lists/ids.ts'
import type { ListInfo } from '../../lists/items/service.ts'
import { memberQueries } from '../../lists/sharing/queries.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import {
  guestLinkExpiredError,
  guestLinkReadOnlyError,
  insufficientRoleError,
  notFoundError
} from '../../shared/errors.ts'
import { setCookie, trustedCookieValues } from '../request/cookies.ts'
import { getRequestTranslator } from '../request/language.ts'

/** The list of a request: whose it is, what the person who asks may do with it, and where its addresses begin. */
interface RequestList extends ListAccess {
  base: string
}

declare module 'fastify' {
  interface FastifyContextConfig {
    /** What one has to be on the list of the route. By default a writer, and a reader for what only reads. */
    requiredRole?: ListRole
    /**
     * Returns the idempotency key of a request. A writer who has become a reader may still retry with a key that was used, and
     * so learn that the change was saved. Only for routes whose transaction checks that the user may write.
     */
    idempotencyKey?: (request: FastifyRequest) => string | undefined
  }
  interface FastifyRequest {
    /** Of routes behind `listDoor`. */
    list: RequestList
  }
}

/** How the addresses of a scope name lists. */
interface ListUrlScheme {
  /** Undefined for a text that cannot name a list. */
  parseId: (text: string) => ListId | undefined
  getBasePath: (id: ListId) => string
}

/** Where the pages of a list are: those of an account's first list have always been at /carrinho. */
export const listBasePath = (id: ListId): string => (id === 'first' ? '/carrinho' : `/listas/${id}`)

const PAGE_URL_SCHEME: ListUrlScheme = { parseId: parseId, getBasePath: listBasePath }

/** The list that a program names; undefined for a text that cannot name one. */
export const parseListId = (text: string): ListId | undefined =>
  text === 'first' ? 'first' : text === '0' ? 0 : parseId(text)

/** The list that a route names; one without `:list` is about the first. @throws AppError not_found, not_allowed */
export async function getRequestList(
  request: FastifyRequest,
  { parseId, getBasePath }: ListUrlScheme = PAGE_URL_SCHEME
): Promise<RequestList> {
  const { list } = request.params as { list?: string }
  const id = list === undefined ? 'first' : parseId(list)
  if (id === undefined) throw notFoundError()
  return { ...(await checkListAccess(request, id)), base: getBasePath(id) }
}

/** Checks that the account has the role on this list that the route needs. @throws AppError not_found, not_allowed */
export async function checkListAccess(request: FastifyRequest, id: ListId): Promise<ListAccess> {
  const { account, db, method, routeOptions } = request
  if (!account) throw notFoundError()
  const access = await memberQueries.resolveAccess(db, account.id, id)
  const isRead = method === 'GET' || method === 'HEAD'
  const requiredRole = routeOptions.config.requiredRole ?? (isRead ? 'reader' : 'writer')
  if (hasRole(access.role, requiredRole)) return access
  const key = routeOptions.config.idempotencyKey?.(request)
  if (key !== undefined && (await isIdempotencyKeyUsed(db, account.id, key))) return access
  throw insufficientRoleError(access.owner ?? '')
}

/** False if the list of the request was deleted. */
export const listExists = async ({ db, list }: FastifyRequest): Promise<boolean> =>
  isFirstList(list.id) || (await memberQueries.findListId(db, list)) !== undefined

/** Sets `request.list` before a handler of this scope runs. */
export function requireListAccess(scope: FastifyInstance, urlScheme?: ListUrlScheme): void {
  scope.decorateRequest('list')
  scope.addHook('preHandler', async request => {
    request.list = await getRequestList(request, urlScheme)
  })
}

/** Sets `request.list` for whoever has a guest's link to it, signed in or not. */
export function requireGuestAccess(
  scope: FastifyInstance,
  { findGuestAccess }: Pick<SharingService, 'findGuestAccess'>
): void {
  scope.decorateRequest('list')
  scope.addHook('preHandler', async request => {
    const { token } = request.params as { token: string }
    const access = await findGuestAccess(request.db, token)
    if (!access) throw notFoundError()
    if ('closed' in access) throw guestLinkExpiredError()
    if (request.method === 'POST' && access.role === 'reader') throw guestLinkReadOnlyError()
    request.list = { ...access, base: `/p/${token}` }
  })
}

/** Registers the pages of a list at both of its addresses. */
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

/** What a page calls a list. One that nobody named is an account's first one, or was: others know it by its owner. */
export function listDisplayName(
  request: FastifyRequest,
  { name, isFirst, owner }: Pick<ListInfo, 'name' | 'isFirst' | 'owner'>
): string {
  if (name) return name
  const t = getRequestTranslator(request)
  return isFirst ? t('list.title') : t('list.ofOwner', { owner: owner ?? request.account?.name ?? '' })
}

const LAST_LIST_COOKIE = 'carrinho_list'
const MAX_AGE_SECONDS = 400 * 86_400
const LIST_PAGE_ROUTES = new Set(['/carrinho/', '/listas/:list/'])

/** A browser remembers which list its account had open last: it opens first after the next login. It opens nothing to anybody. */
export function registerLastListCookie(authenticatedScope: FastifyInstance): void {
  authenticatedScope.addHook('onSend', (request, reply, _payload, done) => {
    const { account, method, routeOptions, params } = request
    const isListPage =
      method === 'GET' &&
      reply.statusCode === 200 &&
      LIST_PAGE_ROUTES.has(routeOptions.url ?? '') &&
      String(reply.getHeader('content-type')).startsWith('text/html')
    if (account && isListPage) {
      const { list = 'first' } = params as { list?: string }
      const value = `${account.id}.${list}`
      const stored = trustedCookieValues(request, LAST_LIST_COOKIE)[0]
      // Who never had another one open is led to the first one anyway.
      if (stored !== value && (stored !== undefined || list !== 'first'))
        setCookie(reply, LAST_LIST_COOKIE, value, MAX_AGE_SECONDS)
    }
    done()
  })
}

/** The number of the list that an account had open last in this browser; undefined for its first one. */
export function findLastListId(request: FastifyRequest, accountId: number): number | undefined {
  const [, owner, list] =
    /^(\d{1,10})\.([1-9]\d{0,9})$/.exec(trustedCookieValues(request, LAST_LIST_COOKIE)[0] ?? '') ?? []
  return Number(owner) === accountId ? Number(list) : undefined
}

/** Where to go after a login: the list that was open last, unless another page was wanted. */
export const getPostLoginPath = (request: FastifyRequest, accountId: number, requestedPath: string): string =>
  requestedPath === '/carrinho/' && findLastListId(request, accountId) !== undefined ? '/listas/ultima' : requestedPath
