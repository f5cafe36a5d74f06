import { randomBytes } from 'node:crypto'
import fastifySession, { type SessionStore } from '@fastify/session'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import type { Config } from '../../config/config.ts'
import type { Store } from '../../open-store.ts'
import { computeDigest } from '../../shared/crypto.ts'
import { createBackgroundFailureLogger } from '../logging/background-log.ts'
import {
  clearCookie,
  clearUnprefixedCookie,
  cookieValues,
  createSessionCookieCodec,
  isHttps,
  removeSetCookieHeader,
  SESSION_COOKIE,
  setCookie,
  type VerifiedSessionId
} from '../request/cookies.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The page is of use also while nobody can be known to be signed in. */
    worksInOutage?: boolean
  }
  interface Session {
    /** Undefined for whoever is not signed in. */
    signedIn?: { account: Account; createdAt: number; madeOn?: string }
    /** Set at the login only. */
    device?: { userAgent: string; address: string }
  }
  interface FastifyRequest {
    /** Who is signed in, read together with the session. */
    readonly account: Account | undefined
    /** The error that kept the session from being read. Thrown after the body is parsed, so that its page keeps the input. */
    outage: unknown
    /** The validly signed session ids in the cookies. After the lookup only the live one is left. */
    verifiedSessionIds: VerifiedSessionId[]
    /** What form tokens are bound to: this session, or none. It does not need the database. */
    sessionBinding(): string
  }
}

/** Marks the id of a session on a shared computer. The id is signed and hashed, so the mark cannot be removed. */
const SHARED_PREFIX = 'shared--'
/** A browser that restores its tabs restores session cookies too, so the server ends such a session as well. */
const SHARED_MAX_AGE_MS = 12 * 60 * 60_000

const isSharedId = (id: string): boolean => id.startsWith(SHARED_PREFIX)

/** Both kinds have the 32 characters that the cookie's format requires. */
const createSessionId = (isShared: boolean): string =>
  isShared ? SHARED_PREFIX + randomBytes(18).toString('base64url') : randomBytes(24).toString('base64url')

/** Sessions in the database, found by a signed cookie. */
export async function registerSessions(
  app: FastifyInstance,
  { config, store }: { config: Config; store: Store }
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

  // The library knows one name and one value of a cookie, and takes away what it cannot read, which may be another carrinho's on
  // this host. So it sees the first id that was proven, and is asked below for the others.
  app.addHook('onRequest', (request, _reply, done) => {
    request.verifiedSessionIds = cookies.readVerifiedIds(request)
    request.isSharedComputer = request.verifiedSessionIds.some(({ id }) => isSharedId(id))
    const [first] = request.verifiedSessionIds
    const shouldLoad = first !== undefined && !request.outage
    request.cookies = shouldLoad ? { [SESSION_COOKIE]: first.id } : {}
    withCurrentRequest(shouldLoad ? request : undefined, done)
  })
  await app.register(fastifySession, {
    // It is asked for ids that were proven, and what it sets is signed and named below.
    secret: { sign: id => id, unsign: id => ({ valid: true, renew: false, value: id }) },
    cookieName: SESSION_COOKIE,
    cookie: { secure: 'auto' },
    // With a route, so that a balancer that is sticky by it can read it off the cookie.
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

  /** All that a browser's cookies prove are looked up: one that is over would sign its owner out beside the one that is live. */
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
    // With sessions of several accounts, one cookie was planted and nobody can tell which: none counts.
    return others.some(({ accountId }) => accountId !== first?.accountId) ? undefined : first
  }

  app.addHook('onRequest', async request => {
    // Else the library would clear the cookie of a session that is over, by a name that may be another carrinho's.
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

  // Signed, and by a name that no other host can set, which the library has no option for.
  app.addHook('onSend', ({ session, verifiedSessionIds }, reply, _payload, done) => {
    if (session?.signedIn && (verifiedSessionIds[0]?.needsReissue || session.isSaved())) {
      const remainingMs = session.signedIn.createdAt + config.sessionMaxAgeMs - Date.now()
      removeSetCookieHeader(reply, SESSION_COOKIE)
      setCookie(reply, SESSION_COOKIE, cookies.encode(session.sessionId), Math.max(1, Math.floor(remainingMs / 1000)))
    }
    done()
  })
}

/** The hash of the session by which an account is signed in, behind `membersOnly`. */
export function getCurrentSessionHash({ account, session }: FastifyRequest): string {
  if (!account) throw new Error('a route that requires login ran without a session')
  return hashSessionId(session.sessionId)
}

/** Restores the session if `act` fails. Otherwise the library would save the new one while the answer is sent. */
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
 * Signs the account in under a fresh session id. The row is written by then.
 * @param isShared whether this is a shared computer; by default the choice of the session that is replaced
 * @throws AppError when it could not be
 */
export const signIn = (request: FastifyRequest, account: Account, isShared = request.isSharedComputer): Promise<void> =>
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

export async function signOut(request: FastifyRequest, reply: FastifyReply): Promise<void> {
  await changeSession(request, () => request.session.destroy())
  clearCookie(reply, SESSION_COOKIE)
  // One of the first releases, which counted over TLS, too.
  if (isHttps(request) && cookieValues(request, SESSION_COOKIE).length > 0) clearUnprefixedCookie(reply, SESSION_COOKIE)
}

/** The hash under which a session is stored: who reads the database can be nobody. */
const hashSessionId = (id: string): string => computeDigest(id)

/** An id that no session has. */
const NO_SESSION_ID = ''

let currentRequest: FastifyRequest | undefined

/**
 * Calls the session library for a request. It tells its store of an id alone, but at once: without the request the store's statements
 * would outlast its deadline, and wait for a database that another server has.
 * @param request undefined for whoever has no row: nothing is asked then
 */
function withCurrentRequest<R>(request: FastifyRequest | undefined, call: () => R): R {
  currentRequest = request
  try {
    return call()
  } finally {
    currentRequest = undefined
  }
}

/** The database's sessions as the library asks for them. Who is not signed in has no row, and costs the database nothing. */
function createDatabaseSessionStore(
  store: Store,
  config: Config,
  onTouchError: (error: unknown) => void
): SessionStore {
  const { sessionMaxAgeMs, sessionIdleMs, serverName: madeOn } = config
  const getExpiry = (id: string, createdAt: number, now: number) => {
    const maxAgeMs = isSharedId(id) ? Math.min(sessionMaxAgeMs, SHARED_MAX_AGE_MS) : sessionMaxAgeMs
    return Math.min(createdAt + maxAgeMs, now + sessionIdleMs)
  }
  const touchAfterMs = Math.min(60 * 60_000, sessionIdleMs / 10)

  /** In the background: whoever asked does not wait, and if it fails the next request tries again. */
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
          // Some pages still work, as for a visitor who is signed out.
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
          // Its id is random: what is there is this very session, whose answer was lost.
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
