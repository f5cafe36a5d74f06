import { randomBytes } from 'node:crypto'
import { crc32 } from 'node:zlib'
import type { Store } from '../../open-store.ts'
import { computeDigest, deriveSecrets, generateUniqueKey } from '../../shared/crypto.ts'
import { hasControlCharacters } from '../../shared/text.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { lockAccount } from '../../store/lock-account.ts'
import type { TokenWithAccount } from './queries.ts'
import type { TokenScope } from './schema.ts'

export type { ApiToken } from './queries.ts'

/** Tokens that an account may have at once. */
export const MAX_TOKENS_PER_ACCOUNT = 50

const DAY_MS = 86_400_000
const TOUCH_AFTER_MS = 60 * 60_000
/** A program that was left running is still told why its token no longer counts. */
const INVALID_TOKEN_RETENTION_MS = 90 * DAY_MS
const NEVER = Number.MAX_SAFE_INTEGER
/** For this long a repeated form shows its token, as a balancer repeats requests whose server died. */
const REPLAY_WINDOW_MS = 10 * 60_000

interface NewToken {
  name: string
  scope: TokenScope
  /** 0: it does not end by itself. */
  days: number
}

/** The idempotency key of the form that creates a token, and the site's secrets. */
interface TokenFormContext {
  operation: string
  secrets: readonly string[]
}

/** Whom a program acts for, and how far. */
export interface ApiCaller {
  account: { id: number; name: string; email: string }
  tokenId: string
  scope: TokenScope
}

/** Why a token does not count. `mistyped`: no token was ever like that. */
type TokenRejection =
  | { reason: 'mistyped' | 'unknown' }
  | { reason: 'expired' | 'revoked'; accountId: number; tokenId: string }

export type TokenService = ReturnType<typeof createTokenService>

/** `warn` is told when a use could not be noted. */
export function createTokenService(
  { tokens, createJobSession }: Store,
  onTouchError: (error: unknown) => void = () => {}
) {
  /** In the background: whoever asked does not wait, and if it fails the next request tries again. */
  const touch = ({ id, lastUsedAt }: TokenWithAccount, now: number) => {
    const before = now - TOUCH_AFTER_MS
    if (lastUsedAt !== null && lastUsedAt >= before) return
    const db = createJobSession('token use')
    db.withRetry(() => tokens.touch(db, id, now, before)).catch(onTouchError)
  }

  return {
    /**
     * Creates a token, of which only a hash is stored. The token of a form is derived from its key, so a reload or a retry shows the
     * same one again; `used` if that is in use by now, or no longer new.
     */
    async create(
      db: DbSession,
      accountId: number,
      { name, scope, days }: NewToken,
      { operation, secrets }: TokenFormContext = {
        operation: generateUniqueKey(),
        secrets: [randomBytes(32).toString('hex')]
      }
    ): Promise<{ token: string; id: string } | 'full' | 'used'> {
      const now = Date.now()
      const id = computeDigest('token', accountId, operation)
      const deriveTokens = (createdAt: number) =>
        deriveSecrets(
          'token',
          secrets,
          computeDigest(accountId, operation, name, scope, createdAt),
          TOKEN_SECRET_BYTES
        ).map(encodeToken)
      const expiresAt = days === 0 ? null : now + days * DAY_MS
      const insertToken = async (tx: Db): Promise<{ token: string; id: string } | 'full' | 'used'> => {
        await lockAccount(tx, accountId)
        const validTokens = await tokens.listValid(tx, accountId, now, MAX_TOKENS_PER_ACCOUNT)
        const existing = validTokens.find(candidate => candidate.id === id)
        if (existing) {
          if (existing.lastUsedAt !== null || existing.createdAt <= now - REPLAY_WINDOW_MS) return 'used'
          for (const token of deriveTokens(existing.createdAt))
            if (await tokens.findByHash(tx, computeDigest(token))) return { token, id }
          return 'used'
        }
        if (validTokens.length >= MAX_TOKENS_PER_ACCOUNT) return 'full'
        const [token] = deriveTokens(now) as [string]
        await tokens.add(tx, {
          ...{ id, accountId, hash: computeDigest(token), name, scope, createdAt: now, expiresAt },
          ...{
            revokedAt: null,
            lastUsedAt: null,
            forgetAt: expiresAt === null ? NEVER : expiresAt + INVALID_TOKEN_RETENTION_MS
          }
        })
        return { token, id }
      }
      try {
        return await db.withRetry(() => db.transaction(insertToken))
      } catch (error) {
        // The form's token was revoked or has expired.
        if (db.isDuplicate(error)) return 'used'
        throw error
      }
    },

    /** Whose token this is, if it counts. */
    async authenticate(db: DbSession, text: string): Promise<ApiCaller | TokenRejection> {
      if (!isWellFormedToken(text)) return { reason: 'mistyped' }
      const found = await tokens.findByHash(db, computeDigest(text))
      if (!found) return { reason: 'unknown' }
      const now = Date.now()
      const { id: tokenId, accountId, accountName: name, email, scope } = found
      if (found.revokedAt !== null) return { reason: 'revoked', accountId, tokenId }
      if (found.expiresAt !== null && found.expiresAt <= now) return { reason: 'expired', accountId, tokenId }
      touch(found, now)
      return { account: { id: accountId, name, email }, tokenId, scope }
    },

    /** Lists the valid tokens, the newest first. */
    list: (db: DbSession, accountId: number) => tokens.listValid(db, accountId, Date.now(), MAX_TOKENS_PER_ACCOUNT),

    /** False if the account has no such token, or it was revoked before. */
    async revoke(db: DbSession, accountId: number, id: string): Promise<boolean> {
      // PostgreSQL refuses a query with a NUL.
      if (hasControlCharacters(id)) return false
      const now = Date.now()
      return db.withRetry(
        async maybeDone => (await tokens.revoke(db, accountId, id, now, now + INVALID_TOKEN_RETENTION_MS)) || maybeDone
      )
    }
  }
}

/** Revokes the account's valid tokens and returns their number. The caller retries it, or runs it in a transaction. */
export function revokeAllTokens({ tokens }: Store, db: Db, accountId: number): Promise<number> {
  const now = Date.now()
  return tokens.revokeAll(db, accountId, now, now + INVALID_TOKEN_RETENTION_MS)
}

const TOKEN_PREFIX = 'carrinho_'
const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
/** 190 bits. */
const SECRET_LENGTH = 32
/** Four for each character, so that all characters are equally likely. */
export const TOKEN_SECRET_BYTES = 4 * SECRET_LENGTH
const CHECKSUM_LENGTH = 6

/** Makes a token of secret bytes: a prefix by which people and scanners know it, the secret, and a checksum against typos. */
export function encodeToken(bytes: Buffer): string {
  const secret = Array.from(
    { length: SECRET_LENGTH },
    (_, n) => ALPHABET[bytes.readUInt32BE(4 * n) % ALPHABET.length]
  ).join('')
  return TOKEN_PREFIX + secret + checksum(secret)
}

/** Whether it can be a token at all: what was mistyped or cut off cannot. */
export function isWellFormedToken(text: string): boolean {
  if (!/^carrinho_[\dA-Za-z]{38}$/.test(text)) return false
  const secret = text.slice(TOKEN_PREFIX.length, -CHECKSUM_LENGTH)
  return text.endsWith(checksum(secret))
}

function checksum(text: string): string {
  let digits = ''
  for (let rest = crc32(text); digits.length < CHECKSUM_LENGTH; rest = Math.floor(rest / ALPHABET.length)) {
    digits = ALPHABET[rest % ALPHABET.length] + digits
  }
  return digits
}
