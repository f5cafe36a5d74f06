import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'
import { translateFor, wantsJson } from '../request/language.ts'
import { localPath, pageOfForm } from '../request/local-path.ts'

/** Sends whoever is signed out to log in, and afterwards back to where they wanted to go. */
export function membersOnly(app: FastifyInstance): void {
  // The body is parsed by then, so that what was typed can be taken along. The form's token is checked later.
  app.addHook('preValidation', (request, reply, done) => {
    // The script of a list's page sends whose page it is. If another account has logged in since, in another tab, nothing of what
    // is tapped here may reach its list.
    const meant = request.headers['x-account'] ?? String(request.account?.id)
    if (request.account && meant === String(request.account.id)) return done()
    sendToLogin(request, reply)
  })
}

export function sendToLogin(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  if (!wantsJson(request)) {
    const { page, kept } = wanted(request)
    return reply.redirect(`/login?${kept ? `kept=${kept}&` : ''}next=${encodeURIComponent(page)}`, 302)
  }
  const message = translateFor(request)('login.needed')
  return reply.status(401).header('cache-control', 'no-store').send({ error: 'unauthenticated', message })
}

/** The signed-in account of a route behind `membersOnly`. */
export function getAccount(request: FastifyRequest): Account {
  const account = request.account
  if (!account) throw new Error('a members-only route ran without an account')
  return account
}

const LIST = '/carrinho/'
/** The longest address to go on to after a login. Balancers refuse long URLs, and this one is a part of another. */
const MAX_LENGTH = 3900

/** Whether the ticks of a page come along to the login; `none`: they were too many for an address. */
type PendingTicks = 'boxes' | 'none'

/**
 * Where to go on after the login: always a page, never an action. After a POST that is the page of its form, with what was
 * typed there, or the page that saves pending ticks.
 */
function wanted(request: FastifyRequest): { page: string; kept?: PendingTicks } {
  if (request.method === 'GET' || request.method === 'HEAD') return { page: safeNext(request.url) }
  const { form } = request.routeOptions.config
  const page = pageOfForm(request) ?? LIST
  const body = (request.body ?? {}) as RawForm
  const names = Object.values(form?.fields ?? {})
    .filter(({ isSecret }) => !isSecret)
    .map(({ name }) => name)
  const filledIn = (name: string) => ({ name, value: typed(body, name) })
  const written = (names.length > 0 ? [...(form?.hidden ?? []), ...names] : []).map(filledIn)
  const rest = form?.afterLogin?.(body)
  const query = whatFits([...written.filter(({ value }) => value !== ''), ...(rest?.typed ?? [])], page.length)
  const asked = rest?.ticks && `?${new URLSearchParams(rest.ticks.query)}`
  if (rest?.ticks && asked && page.length + rest.ticks.path.length + asked.length + query.length <= MAX_LENGTH) {
    return { page: page + rest.ticks.path + asked + query, kept: 'boxes' }
  }
  const address = query === '' ? page : page + (page.includes('?') ? query : `?${query.slice(1)}`)
  return { page: address, ...(asked && { kept: 'none' }) }
}

/** A query of as many pairs as fit into an address behind a page's path of this `length`. */
function whatFits(pairs: readonly { name: string; value: string }[], length: number): string {
  let query = ''
  for (const { name, value } of pairs) {
    const longer = `${query}&${new URLSearchParams({ [name]: value })}`
    if (length + longer.length <= MAX_LENGTH) query = longer
  }
  return query
}

/** `next` if it leads somewhere on this site, the list otherwise. */
export const safeNext = (next: unknown): string => localPath(next) ?? LIST
