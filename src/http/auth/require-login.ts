import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'
import { findFormPagePath, toSafeLocalPath } from '../request/local-path.ts'

/**
 * Redirects anonymous requests in this scope to the login page, which returns the user to the requested page
 * afterwards.
 */
export function requireLogin(app: FastifyInstance): void {
  // The body is parsed by now, so the user's input can be carried through the login. The CSRF token is checked later.
  app.addHook('preValidation', (request, reply, done) => {
    // A list page's script sends the id of the account that the page belongs to. If another account has since logged in
    // from another tab, changes from this page must not reach that account's list.
    const expectedAccountId = request.headers['x-account'] ?? String(request.account?.id)
    if (request.account && expectedAccountId === String(request.account.id)) return done()
    sendLoginRequired(request, reply)
  })
}

export function sendLoginRequired(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  if (!wantsJson(request)) {
    const { page, pendingTicks } = getReturnTarget(request)
    return reply.redirect(`/login?${pendingTicks ? `kept=${pendingTicks}&` : ''}next=${encodeURIComponent(page)}`, 302)
  }
  const message = getRequestTranslator(request)('login.needed')
  return reply.status(401).header('cache-control', 'no-store').send({ error: 'unauthenticated', message })
}

/** Returns the signed-in account. Only for routes behind `requireLogin`. */
export function getSignedInAccount(request: FastifyRequest): Account {
  const account = request.account
  if (!account) throw new Error('a route that requires login ran without an account')
  return account
}

const FIRST_LIST_PATH = '/carrinho/'
/**
 * The maximum length of the URL to return to after login. Load balancers reject long URLs, and this one is embedded in
 * another.
 */
const MAX_NEXT_URL_LENGTH = 3900

/** Whether a page's ticks are carried through the login: `boxes` if they are, `none` if they do not fit in a URL. */
type PendingTicksState = 'boxes' | 'none'

/**
 * Chooses where to return after login: always a page, never an action. After a POST, that is the form's page with the
 * user's input, or the page that saves pending ticks.
 */
function getReturnTarget(request: FastifyRequest): { page: string; pendingTicks?: PendingTicksState } {
  if (request.method === 'GET' || request.method === 'HEAD') return { page: toSafeRedirectPath(request.url) }
  const { form } = request.routeOptions.config
  const page = findFormPagePath(request) ?? FIRST_LIST_PATH
  const body = (request.body ?? {}) as RawFormValues
  const names = Object.values(form?.fields ?? {})
    .filter(({ isSecret }) => !isSecret)
    .map(({ name }) => name)
  const toPair = (name: string) => ({ name, value: rawValue(body, name) })
  const entered = (names.length > 0 ? [...(form?.hidden ?? []), ...names] : []).map(toPair)
  const carried = form?.afterLogin?.(body)
  const query = buildBoundedQuery(
    [...entered.filter(({ value }) => value !== ''), ...(carried?.inputs ?? [])],
    page.length
  )
  const ticksQuery = carried?.ticks && `?${new URLSearchParams(carried.ticks.query)}`
  if (
    carried?.ticks &&
    ticksQuery &&
    page.length + carried.ticks.path.length + ticksQuery.length + query.length <= MAX_NEXT_URL_LENGTH
  ) {
    return { page: page + carried.ticks.path + ticksQuery + query, pendingTicks: 'boxes' }
  }
  const url = query === '' ? page : page + (page.includes('?') ? query : `?${query.slice(1)}`)
  return { page: url, ...(ticksQuery && { pendingTicks: 'none' }) }
}

/** Builds a query string from as many pairs as fit in a URL after a path of `pathLength` characters. */
function buildBoundedQuery(pairs: readonly { name: string; value: string }[], pathLength: number): string {
  let query = ''
  for (const { name, value } of pairs) {
    const extended = `${query}&${new URLSearchParams({ [name]: value })}`
    if (pathLength + extended.length <= MAX_NEXT_URL_LENGTH) query = extended
  }
  return query
}

/** Returns `next` if it is a path on this site, and the first list's path otherwise. */
export const toSafeRedirectPath = (next: unknown): string => toSafeLocalPath(next) ?? FIRST_LIST_PATH
