import { randomBytes } from 'node:crypto'
import fastifySession, { type SessionStore } from '@fastify/session'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import type { AccountStore } from '../../accounts/store.ts'
import type { Config } from '../../config/config.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { createBackgroundFailureLogger } from '../logging/background-log.ts'
import {
  clearCookie,
  clearCookieWithoutHostPrefix,
  cookieValues,
  isHttps,
  removeSetCookieHeader,
  setCookie
} from '../request/cookies.ts'
import { createSessionCookieCodec, SESSION_COOKIE_NAME, type VerifiedSessionId } from './session-cookie.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The page is served even if the session cannot be read, as it would be to an anonymous visitor. */
    worksInOutage?: boolean
    /** The page is always served as it would be to an anonymous visitor. */
    ignoresSession?: boolean
  }
  interface Session {
    /** Undefined for an anonymous visitor. */
    signedIn?: { account: Account; createdAt: number; madeOn?: string }
    /** Set only at login. */
    device?: { userAgent: string; address: string }
  }
  interface FastifyRequest {
    /** The signed-in account, loaded with the session. */
    readonly account: Account | undefined
    /**
     * The error that prevented reading the session. It is thrown after the body is parsed, so that the error page can
     * preserve the input.
     */
    outage: unknown
    /** The validly signed session ids from the cookies. After the lookup, only the id of the active session remains. */
    verifiedSessionIds: VerifiedSessionId[]
    /**
     * Returns the value that CSRF tokens are bound to: the session's hash, or `anonymous`. Needs no database access.
     */
    sessionBinding(): string
  }
}

/**
 * The prefix that marks the id of a session on a shared computer. The id is signed and hashed, so the mark cannot be
 * removed.
 */
const SHARED_PREFIX = 'shared--'
/**
 * The maximum lifetime of a session on a shared computer. The server enforces it, because a browser that restores its
 * tabs also restores session cookies.
 */
const SHARED_MAX_AGE_MS = 12 * 60 * 60_000

const isSharedId = (id: string): boolean => id.startsWith(SHARED_PREFIX)

/** Both kinds of id have the 32 characters that the cookie format requires. */
const createSessionId = (isShared: boolean): string =>
  isShared ? SHARED_PREFIX + randomBytes(18).toString('base64url') : randomBytes(24).toString('base64url')

/** Registers login sessions, which are stored in the database and identified by a signed cookie. */
export async function registerSessions(
  app: FastifyInstance,
  { config, store }: { config: Config; store: AccountStore }
): Promise<void> {
  const cookies = createSessionCookieCodec(config.sessionSecrets)

  app.decorateRequest('outage', undefined)
  app.decorateRequest('verifiedSessionIds')
  app.decorateRequest('isSharedComputer', false)
  app.decorateRequest('account', {
    getter() {
      return this.session?.signedIn?.account
    }
  })
  app.decorateRequest('sessionBinding', function sessionBinding(this: FastifyRequest): string {
    if (this.account) return hashSessionId(this.session.sessionId)
    const [verifiedId] = this.verifiedSessionIds
    return this.outage && verifiedId ? hashSessionId(verifiedId.id) : 'anonymous'
  })

  // The library supports only one cookie name and value, and clears a cookie that it cannot read, which may belong to
  // another carrinho on this host, as cookies ignore ports. So it is given only the first verified id, and the others
  // are loaded below.
  app.addHook('onRequest', (request, _reply, done) => {
    request.verifiedSessionIds = request.routeOptions.config.ignoresSession ? [] : cookies.readVerifiedIds(request)
    request.isSharedComputer = request.verifiedSessionIds.some(({ id }) => isSharedId(id))
    const [first] = request.verifiedSessionIds
    const shouldLoad = first !== undefined && !request.outage
    request.cookies = shouldLoad ? { [SESSION_COOKIE_NAME]: first.id } : {}
    withCurrentRequest(shouldLoad ? request : undefined, done)
  })
  await app.register(fastifySession, {
    // No signing here: the library only receives verified ids, and the cookie that it sets is replaced below.
    secret: { sign: id => id, unsign: id => ({ valid: true, renew: false, value: id }) },
    cookieName: SESSION_COOKIE_NAME,
    cookie: { secure: 'auto' },
    // Append the server's route, so that a load balancer with sticky sessions can read it from the cookie.
    idGenerator: request =>
      createSessionId(request?.isSharedComputer === true) + (config.serverRoute ? `.${config.serverRoute}` : ''),
    rolling: false,
    saveUninitialized: false,
    store: createDatabaseSessionStore(
      store,
      config,
      createBackgroundFailureLogger(app, 'failed to record session activity')
    )
  })

  const loadSession = (request: FastifyRequest, id: string) =>
    new Promise<void>((resolve, reject) => {
      withCurrentRequest(request, () => app.decryptSession(id, request, error => (error ? reject(error) : resolve())))
    })

  /** Looks up every verified session id, so that the cookie of an ended session cannot hide an active one. */
  const findLive = async (request: FastifyRequest) => {
    const live = []
    for (const [index, verifiedId] of request.verifiedSessionIds.entries()) {
      if (index > 0) await loadSession(request, verifiedId.id)
      if (request.outage) return undefined
      const { account, session } = request
      if (account) live.push({ accountId: account.id, session, verifiedId })
    }
    const hostOnly = live.filter(({ verifiedId }) => verifiedId.hasHostPrefix)
    const [first, ...others] = hostOnly.length > 0 ? hostOnly : live
    // Sessions of several accounts mean that a cookie was planted. It is unknown which, so none is accepted.
    return others.some(({ accountId }) => accountId !== first?.accountId) ? undefined : first
  }

  app.addHook('onRequest', async request => {
    // Otherwise the library would clear an ended session's cookie, under a name that another carrinho may use.
    request.cookies = {}
    const found = await findLive(request)
    if (request.outage) return
    if (found) request.session = found.session
    else if (request.account) await loadSession(request, NO_SESSION_ID)
    if (found) request.isSharedComputer = isSharedId(found.verifiedId.id)
    request.verifiedSessionIds = found ? [found.verifiedId] : []
  })

  app.addHook('preValidation', (request, _reply, done) => {
    if (request.outage && !request.routeOptions.config.worksInOutage) done(request.outage as Error)
    else done()
  })

  app.addHook('onSend', (request, reply, _payload, done) => {
    if (request.isSharedComputer) reply.header('cache-control', 'no-store')
    done()
  })

  // Replace the library's cookie with a signed one that has the `__Host-` prefix, for which the library has no option.
  app.addHook('onSend', ({ session, verifiedSessionIds }, reply, _payload, done) => {
    if (session?.signedIn && (verifiedSessionIds[0]?.needsReissue || session.isSaved())) {
      const remainingMs = session.signedIn.createdAt + config.sessionMaxAgeMs - Date.now()
      removeSetCookieHeader(reply, SESSION_COOKIE_NAME)
      setCookie(
        reply,
        SESSION_COOKIE_NAME,
        cookies.encode(session.sessionId),
        Math.max(1, Math.floor(remainingMs / 1000))
      )
    }
    done()
  })
}

/** Returns the hash of the current session's id. Only for routes behind `requireLogin`. */
export function getCurrentSessionHash({ account, session }: FastifyRequest): string {
  if (!account) throw new Error('a route that requires login ran without a session')
  return hashSessionId(session.sessionId)
}

/**
 * Runs `action` and restores the previous session if it fails. Otherwise the library would save the new session while
 * sending the response.
 */
async function changeSession(request: FastifyRequest, action: () => Promise<void>): Promise<void> {
  const { session, isSharedComputer } = request
  try {
    await withCurrentRequest(request.account && request, action)
  } catch (error) {
    Object.assign(request, { session, isSharedComputer })
    throw error
  }
}

/**
 * Signs the account in under a fresh session id, and resolves once the session is stored. The library would save it
 * only while sending the response, too late to show an error page.
 * @param isShared whether this is a shared computer; defaults to the setting of the session being replaced
 * @throws AppError if the session could not be stored
 */
export const startLoginSession = (
  request: FastifyRequest,
  account: Account,
  isShared = request.isSharedComputer
): Promise<void> =>
  changeSession(request, async () => {
    request.isSharedComputer = isShared
    await request.session.regenerate()
    const { session, headers, ip } = request
    const userAgent = (headers['user-agent'] ?? '').replace(/[^\x20-\x7e]/g, '').slice(0, 255)
    Object.assign(session, {
      signedIn: { account, createdAt: Date.now() },
      device: { userAgent, address: ip.slice(0, 64) }
    })
    await withCurrentRequest(request, () => session.save())
  })

export async function endLoginSession(request: FastifyRequest, reply: FastifyReply): Promise<void> {
  await changeSession(request, () => request.session.destroy())
  clearCookie(reply, SESSION_COOKIE_NAME)
  // Also clear the legacy cookie without the prefix, which is accepted over TLS too.
  if (isHttps(request) && cookieValues(request, SESSION_COOKIE_NAME).length > 0)
    clearCookieWithoutHostPrefix(reply, SESSION_COOKIE_NAME)
}

/** Session ids are stored hashed, so a database leak exposes no usable session. */
const hashSessionId = (id: string): string => computeSha256Digest(id)

/** An id that no session has. */
const NO_SESSION_ID = ''

let currentRequest: FastifyRequest | undefined

/**
 * Makes `request` available to the session store while calling the session library. The library passes the store only
 * an id, but calls it synchronously. Without the request, the store's queries would outlast its deadline and wait for a
 * database that only a peer can reach.
 * @param request undefined if there is no stored session, in which case no query runs
 */
function withCurrentRequest<R>(request: FastifyRequest | undefined, call: () => R): R {
  currentRequest = request
  try {
    return call()
  } finally {
    currentRequest = undefined
  }
}

/**
 * Adapts the `sessions` table to the session library's store interface. Anonymous visitors have no row and cause no
 * query.
 */
function createDatabaseSessionStore(
  store: AccountStore,
  config: Config,
  onTouchError: (error: unknown) => void
): SessionStore {
  const { sessionMaxAgeMs, sessionIdleMs, serverName: madeOn } = config
  const getExpiry = (id: string, createdAt: number, now: number) => {
    const maxAgeMs = isSharedId(id) ? Math.min(sessionMaxAgeMs, SHARED_MAX_AGE_MS) : sessionMaxAgeMs
    return Math.min(createdAt + maxAgeMs, now + sessionIdleMs)
  }
  const touchAfterMs = Math.min(60 * 60_000, sessionIdleMs / 10)

  /**
   * Extends the session in the background. The request does not wait, and after a failure the next request tries again.
   */
  const touch = (idHash: string, now: number, expiresAt: number) => {
    const job = store.createJobSession('session touch')
    job.withRetry(() => store.sessions.touch(job, idHash, now, expiresAt)).catch(onTouchError)
  }

  return {
    get(id, done) {
      const request = currentRequest
      if (!request || id === NO_SESSION_ID) return done(null, null)
      const [idHash, now] = [hashSessionId(id), Date.now()]
      const find = async () => {
        const row = await store.sessions.findLive(request.db, idHash, now)
        if (!row) return null
        const { accountId, name, email, madeOn, createdAt, lastSeenAt } = row
        if (now - lastSeenAt > touchAfterMs) touch(idHash, now, getExpiry(id, createdAt, now))
        return {
          cookie: { originalMaxAge: null },
          signedIn: { account: { id: accountId, name, email }, madeOn, createdAt }
        }
      }
      find()
        .catch(error => {
          // Some pages still work, as they would for an anonymous visitor.
          request.outage = error
          return null
        })
        .then(session => done(null, session))
    },

    set(id, { signedIn, device = { userAgent: '', address: '' } }, done) {
      const db = currentRequest?.db
      if (!db || !signedIn) return done()
      const { account, createdAt } = signedIn
      const times = { createdAt, lastSeenAt: createdAt, expiresAt: getExpiry(id, createdAt, createdAt) }
      const row = { idHash: hashSessionId(id), accountId: account.id, madeOn, ...times, ...device }
      const add = () =>
        store.sessions.add(db, row).catch(error => {
          // The id is random, so a duplicate is this same session, from an insert whose response was lost.
          if (!db.isDuplicate(error)) throw error
        })
      db.withRetry(add).then(() => done(), done)
    },

    destroy(id, done) {
      const db = currentRequest?.db
      if (!db) return done()
      db.withRetry(() => store.sessions.remove(db, hashSessionId(id))).then(() => done(), done)
    }
  }
}
