// Stores sessions in the database, which is what lets any web server serve any request.

import { randomBytes } from 'node:crypto'
import type { SessionStore } from '@fastify/session'
import type { FastifyRequest } from 'fastify'
import type { AccountStore } from '../../accounts/store.ts'
import type { Config } from '../../config/config.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'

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

export const isSharedId = (id: string): boolean => id.startsWith(SHARED_PREFIX)

/** Both kinds of id have the 32 characters that the cookie format requires. */
export const createSessionId = (isShared: boolean): string =>
  isShared ? SHARED_PREFIX + randomBytes(18).toString('base64url') : randomBytes(24).toString('base64url')

/** Session ids are stored hashed, so a database leak exposes no usable session. */
export const hashSessionId = (id: string): string => computeSha256Digest(id)

/** An id that no session has. */
export const NO_SESSION_ID = ''

let currentRequest: FastifyRequest | undefined

/**
 * Makes `request` available to the session store while calling the session library. The library passes the store only
 * an id, but calls it synchronously. Without the request, the store's queries would outlast its deadline and wait for a
 * database that only a peer can reach.
 * @param request undefined if there is no stored session, in which case no query runs
 */
export function withCurrentRequest<R>(request: FastifyRequest | undefined, call: () => R): R {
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
export function createDatabaseSessionStore(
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

    compareAndSet: (_id, _generation, _session, done) => done(new Error('a stored session must not be changed')),

    destroy(id, done) {
      const db = currentRequest?.db
      if (!db) return done()
      db.withRetry(() => store.sessions.remove(db, hashSessionId(id))).then(() => done(), done)
    }
  }
}
