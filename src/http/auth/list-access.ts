import type { FastifyInstance, FastifyRequest } from 'fastify'
import { isFirst, type ListAccess, type ListId, type Role, suffices } from '../../lists/access.ts'
import { isKeyUsed } from '../../lists/changes/change-log.ts'
import { parseId } from '../../lists/ids.ts'
import type { ListInfo } from '../../lists/items/service.ts'
import { memberStore } from '../../lists/sharing/queries.ts'
import type { Sharing } from '../../lists/sharing/service.ts'
import { linkClosed, linkReads, notAllowed, notFound } from '../../shared/errors.ts'
import { ownValues, setCookie } from '../request/cookies.ts'
import { translateFor } from '../request/language.ts'

/** The list of a request: whose it is, what the person who asks may do with it, and where its addresses begin. */
interface RequestList extends ListAccess {
  base: string
}

declare module 'fastify' {
  interface FastifyContextConfig {
    /** What one has to be on the list of the route. By default a writer, and a reader for what only reads. */
    needs?: Role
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
interface Addresses {
  /** Undefined for a text that cannot name a list. */
  readId: (text: string) => ListId | undefined
  baseOf: (id: ListId) => string
}

/** Where the pages of a list are: those of an account's first list have always been at /carrinho. */
export const baseOf = (id: ListId): string => (id === 'first' ? '/carrinho' : `/listas/${id}`)

const ofPages: Addresses = { readId: parseId, baseOf }

/** The list that a program names; undefined for a text that cannot name one. */
export const parseListId = (text: string): ListId | undefined =>
  text === 'first' ? 'first' : text === '0' ? 0 : parseId(text)

/** The list that a route names; one without `:list` is about the first. @throws AppError not_found, not_allowed */
export async function findList(request: FastifyRequest, { readId, baseOf }: Addresses = ofPages): Promise<RequestList> {
  const { list } = request.params as { list?: string }
  const id = list === undefined ? 'first' : readId(list)
  if (id === undefined) throw notFound()
  return { ...(await getAccess(request, id)), base: baseOf(id) }
}

/** Checks that the account has the role on this list that the route needs. @throws AppError not_found, not_allowed */
export async function getAccess(request: FastifyRequest, id: ListId): Promise<ListAccess> {
  const { account, db, method, routeOptions } = request
  if (!account) throw notFound()
  const access = await memberStore.accessTo(db, account.id, id)
  const isRead = method === 'GET' || method === 'HEAD'
  const needed = routeOptions.config.needs ?? (isRead ? 'reader' : 'writer')
  if (suffices(access.role, needed)) return access
  const key = routeOptions.config.idempotencyKey?.(request)
  if (key !== undefined && (await isKeyUsed(db, account.id, key))) return access
  throw notAllowed(access.owner ?? '')
}

/** False if the list of the request was deleted. */
export const listExists = async ({ db, list }: FastifyRequest): Promise<boolean> =>
  isFirst(list.id) || (await memberStore.numberOf(db, list)) !== undefined

/** Sets `request.list` before a handler of this scope runs. */
export function listDoor(scope: FastifyInstance, addresses?: Addresses): void {
  scope.decorateRequest('list')
  scope.addHook('preHandler', async request => {
    request.list = await findList(request, addresses)
  })
}

/** Sets `request.list` for whoever has a guest's link to it, signed in or not. */
export function guestDoor(scope: FastifyInstance, { guestList }: Pick<Sharing, 'guestList'>): void {
  scope.decorateRequest('list')
  scope.addHook('preHandler', async request => {
    const { token } = request.params as { token: string }
    const access = await guestList(request.db, token)
    if (!access) throw notFound()
    if ('closed' in access) throw linkClosed()
    if (request.method === 'POST' && access.role === 'reader') throw linkReads()
    request.list = { ...access, base: `/p/${token}` }
  })
}

/** Registers the pages of a list at both of its addresses. */
export async function listPages(
  members: FastifyInstance,
  addPages: (pages: FastifyInstance) => void | Promise<void>
): Promise<void> {
  for (const prefix of ['/carrinho', '/listas/:list']) {
    await members.register(
      async pages => {
        listDoor(pages)
        await addPages(pages)
      },
      { prefix }
    )
  }
}

/** What a page calls a list. One that nobody named is an account's first one, or was: others know it by its owner. */
export function nameOfList(
  request: FastifyRequest,
  { name, isFirst, owner }: Pick<ListInfo, 'name' | 'isFirst' | 'owner'>
): string {
  if (name) return name
  const t = translateFor(request)
  return isFirst ? t('list.title') : t('list.ofOwner', { owner: owner ?? request.account?.name ?? '' })
}

const COOKIE = 'carrinho_list'
const MAX_AGE_S = 400 * 86_400
const LISTS = new Set(['/carrinho/', '/listas/:list/'])

/** A browser remembers which list its account had open last: it opens first after the next login. It opens nothing to anybody. */
export function rememberLastList(members: FastifyInstance): void {
  members.addHook('onSend', (request, reply, _payload, done) => {
    const { account, method, routeOptions, params } = request
    const isShown =
      method === 'GET' &&
      reply.statusCode === 200 &&
      LISTS.has(routeOptions.url ?? '') &&
      String(reply.getHeader('content-type')).startsWith('text/html')
    if (account && isShown) {
      const { list = 'first' } = params as { list?: string }
      const value = `${account.id}.${list}`
      const known = ownValues(request, COOKIE)[0]
      // Who never had another one open is led to the first one anyway.
      if (known !== value && (known !== undefined || list !== 'first')) setCookie(reply, COOKIE, value, MAX_AGE_S)
    }
    done()
  })
}

/** The number of the list that an account had open last in this browser; undefined for its first one. */
export function lastListOf(request: FastifyRequest, accountId: number): number | undefined {
  const [, owner, list] = /^(\d{1,10})\.([1-9]\d{0,9})$/.exec(ownValues(request, COOKIE)[0] ?? '') ?? []
  return Number(owner) === accountId ? Number(list) : undefined
}

/** Where to go after a login: the list that was open last, unless another page was wanted. */
export const afterLogin = (request: FastifyRequest, accountId: number, wanted: string): string =>
  wanted === '/carrinho/' && lastListOf(request, accountId) !== undefined ? '/listas/ultima' : wanted
