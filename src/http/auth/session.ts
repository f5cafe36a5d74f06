import fastifySession from '@fastify/session'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import type { AccountStore } from '../../accounts/store.ts'
import type { Config } from '../../config/config.ts'
import { createBackgroundFailureLogger } from '../logging/background-log.ts'
import { removeSetCookieHeader, setCookie } from '../request/cookies.ts'
import { registerRevocationSignal } from './revocation.ts'
import { createSessionCookieCodec, SESSION_COOKIE_NAME, type VerifiedSessionId } from './session-cookie.ts'
import { passFirstIdToLibrary, selectSession } from './session-selection.ts'
import { createDatabaseSessionStore, createSessionId, hashSessionId } from './session-store.ts'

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
    /** The validly signed session ids from the cookies. If one has an active session, only that id remains. */
    verifiedSessionIds: VerifiedSessionId[]
    /**
     * Returns the value that CSRF tokens are bound to: the session's hash, or `anonymous`. Needs no database access.
     */
    sessionBinding(): string
  }
}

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

  app.addHook('onRequest', (request, _reply, done) => {
    request.verifiedSessionIds = request.routeOptions.config.ignoresSession ? [] : cookies.readVerifiedIds(request)
    passFirstIdToLibrary(request, done)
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
  app.addHook('onRequest', selectSession)
  registerRevocationSignal(app, { store })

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
