import { randomBytes } from 'node:crypto'
import { crc32 } from 'node:zlib'
import type { Store } from '../../open-store.ts'
import { deriveSecrets, digest, newKey } from '../../shared/crypto.ts'
import { hasControl } from '../../shared/text.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { lockAccount } from '../../store/lock-account.ts'
import type { UsedToken } from './queries.ts'
import type { TokenScope } from './schema.ts'

export type { Token } from './queries.ts'

/** Tokens that an account may have at once. */
export const MAX_TOKENS = 50

const DAY_MS = 86_400_000
const TOUCH_AFTER_MS = 60 * 60_000
/** A program that was left running is still told why its token no longer counts. */
const REMEMBERED_MS = 90 * DAY_MS
const NEVER = Number.MAX_SAFE_INTEGER
/** For this long a repeated form shows its token, as a balancer repeats requests whose server died. */
const SHOWN_AGAIN_MS = 10 * 60_000

interface NewToken {
  name: string
  scope: TokenScope
  /** 0: it does not end by itself. */
  days: number
}

/** The idempotency key of the form that creates a token, and the site's secrets. */
interface Form {
  operation: string
  secrets: readonly string[]
}

/** Whom a program acts for, and how far. */
export interface Caller {
  account: { id: number; name: string; email: string }
  tokenId: string
  scope: TokenScope
}

/** Why a token does not count. `mistyped`: no token was ever like that. */
type Uncounted = { why: 'mistyped' | 'unknown' } | { why: 'expired' | 'revoked'; accountId: number; tokenId: string }

export type Tokens = ReturnType<typeof tokenRules>

/** `warn` is told when a use could not be noted. */
export function tokenRules({ tokens, beginJob }: Store, warn: (error: unknown) => void = () => {}) {
  /** In the background: whoever asked does not wait, and if it fails the next request tries again. */
  const touch = ({ id, lastUsedAt }: UsedToken, now: number) => {
    const before = now - TOUCH_AFTER_MS
    if (lastUsedAt !== null && lastUsedAt >= before) return
    const db = beginJob('token use')
    db.repeatable(() => tokens.touch(db, id, now, before)).catch(warn)
  }

  return {
    /**
     * Creates a token, of which only a hash is stored. The token of a form is derived from its key, so a reload or a retry shows the
     * same one again; `used` if that is in use by now, or no longer new.
     */
    async make(
      db: DbSession,
      accountId: number,
      { name, scope, days }: NewToken,
      { operation, secrets }: Form = { operation: newKey(), secrets: [randomBytes(32).toString('hex')] }
    ): Promise<{ token: string; id: string } | 'full' | 'used'> {
      const now = Date.now()
      const id = digest('token', accountId, operation)
      const tokensAt = (createdAt: number) =>
        deriveSecrets('token', secrets, digest(accountId, operation, name, scope, createdAt), SECRET_BYTES).map(
          tokenFrom
        )
      const expiresAt = days === 0 ? null : now + days * DAY_MS
      const unit = async (tx: Db): Promise<{ token: string; id: string } | 'full' | 'used'> => {
        await lockAccount(tx, accountId)
        const live = await tokens.listLive(tx, accountId, now, MAX_TOKENS)
        const earlier = live.find(it => it.id === id)
        if (earlier) {
          if (earlier.lastUsedAt !== null || earlier.createdAt <= now - SHOWN_AGAIN_MS) return 'used'
          for (const token of tokensAt(earlier.createdAt))
            if (await tokens.findByHash(tx, digest(token))) return { token, id }
          return 'used'
        }
        if (live.length >= MAX_TOKENS) return 'full'
        const [token] = tokensAt(now) as [string]
        await tokens.add(tx, {
          ...{ id, accountId, hash: digest(token), name, scope, createdAt: now, expiresAt },
          ...{ revokedAt: null, lastUsedAt: null, forgetAt: expiresAt === null ? NEVER : expiresAt + REMEMBERED_MS }
        })
        return { token, id }
      }
      try {
        return await db.repeatable(() => db.transaction(unit))
      } catch (error) {
        // The form's token was revoked or has expired.
        if (db.isDuplicate(error)) return 'used'
        throw error
      }
    },

    /** Whose token this is, if it counts. */
    async recognise(db: DbSession, text: string): Promise<Caller | Uncounted> {
      if (!isWholeToken(text)) return { why: 'mistyped' }
      const found = await tokens.findByHash(db, digest(text))
      if (!found) return { why: 'unknown' }
      const now = Date.now()
      const { id: tokenId, accountId, accountName: name, email, scope } = found
      if (found.revokedAt !== null) return { why: 'revoked', accountId, tokenId }
      if (found.expiresAt !== null && found.expiresAt <= now) return { why: 'expired', accountId, tokenId }
      touch(found, now)
      return { account: { id: accountId, name, email }, tokenId, scope }
    },

    /** Lists the valid tokens, the newest first. */
    list: (db: DbSession, accountId: number) => tokens.listLive(db, accountId, Date.now(), MAX_TOKENS),

    /** False if the account has no such token, or it was revoked before. */
    async revoke(db: DbSession, accountId: number, id: string): Promise<boolean> {
      // PostgreSQL refuses a query with a NUL.
      if (hasControl(id)) return false
      const now = Date.now()
      return db.repeatable(
        async maybeDone => (await tokens.revoke(db, accountId, id, now, now + REMEMBERED_MS)) || maybeDone
      )
    }
  }
}

/** Revokes the account's valid tokens and returns their number. The caller retries it, or runs it in a transaction. */
export function revokeAllTokens({ tokens }: Store, db: Db, accountId: number): Promise<number> {
  const now = Date.now()
  return tokens.revokeAll(db, accountId, now, now + REMEMBERED_MS)
}

const PREFIX = 'carrinho_'
const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
/** 190 bits. */
const SECRET_LENGTH = 32
/** Four for each character, so that all characters are equally likely. */
export const SECRET_BYTES = 4 * SECRET_LENGTH
const CHECKSUM_LENGTH = 6

/** Makes a token of secret bytes: a prefix by which people and scanners know it, the secret, and a checksum against typos. */
export function tokenFrom(bytes: Buffer): string {
  const secret = Array.from(
    { length: SECRET_LENGTH },
    (_, n) => ALPHABET[bytes.readUInt32BE(4 * n) % ALPHABET.length]
  ).join('')
  return PREFIX + secret + checksum(secret)
}

/** Whether it can be a token at all: what was mistyped or cut off cannot. */
export function isWholeToken(text: string): boolean {
  if (!/^carrinho_[\dA-Za-z]{38}$/.test(text)) return false
  const secret = text.slice(PREFIX.length, -CHECKSUM_LENGTH)
  return text.endsWith(checksum(secret))
}

function checksum(text: string): string {
  let digits = ''
  for (let rest = crc32(text); digits.length < CHECKSUM_LENGTH; rest = Math.floor(rest / ALPHABET.length)) {
    digits = ALPHABET[rest % ALPHABET.length] + digits
  }
  return digits
}
