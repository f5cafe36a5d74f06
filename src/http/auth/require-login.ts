import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import { type RawForm, rawValue } from '../../shared/form-schema.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'
import { findFormPagePath, toSafeLocalPath } from '../request/local-path.ts'

/** Sends whoever is signed out to log in, and afterwards back to where they wanted to go. */
export function requireLogin(app: FastifyInstance): void {
  // The body is parsed by then, so that what was typed can be taken along. The form's token is checked later.
  app.addHook('preValidation', (request, reply, done) => {
    // The script of a list's page sends whose page it is. If another account has logged in since, in another tab, nothing of what
    // is tapped here may reach its list.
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

/** The signed-in account of a route behind `membersOnly`. */
export function getAccount(request: FastifyRequest): Account {
  const account = request.account
  if (!account) throw new Error('a route that requires login ran without an account')
  return account
}

const FIRST_LIST_PATH = '/carrinho/'
/** The longest address to go on to after a login. Balancers refuse long URLs, and this one is a part of another. */
const MAX_NEXT_URL_LENGTH = 3900

/** Whether the ticks of a page come along to the login; `none`: they were too many for an address. */
type PendingTicksState = 'boxes' | 'none'

/**
 * Where to go on after the login: always a page, never an action. After a POST that is the page of its form, with what was
 * typed there, or the page that saves pending ticks.
 */
function getReturnTarget(request: FastifyRequest): { page: string; pendingTicks?: PendingTicksState } {
  if (request.method === 'GET' || request.method === 'HEAD') return { page: toSafeNextPath(request.url) }
  const { form } = request.routeOptions.config
  const page = findFormPagePath(request) ?? FIRST_LIST_PATH
  const body = (request.body ?? {}) as RawForm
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

/** A query of as many pairs as fit into an address behind a page's path of this `length`. */
function buildBoundedQuery(pairs: readonly { name: string; value: string }[], pathLength: number): string {
  let query = ''
  for (const { name, value } of pairs) {
    const extended = `${query}&${new URLSearchParams({ [name]: value })}`
    if (pathLength + extended.length <= MAX_NEXT_URL_LENGTH) query = extended
  }
  return query
}

/** `next` if it leads somewhere on this site, the list otherwise. */
export const toSafeNextPath = (next: unknown): string => toSafeLocalPath(next) ?? FIRST_LIST_PATH
