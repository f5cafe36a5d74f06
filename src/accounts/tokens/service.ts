import { randomBytes } from 'node:crypto'
import { crc32 } from 'node:zlib'
import { isSupportedLanguage, type Language } from '../../i18n/index.ts'
import { computeSha256Digest, deriveSecretsFromSeed, generateRandomId } from '../../shared/crypto.ts'
import { hasControlCharacters } from '../../shared/text.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { lockAccountRow } from '../../store/lock-account.ts'
import type { AccountStore } from '../store.ts'
import type { ApiTokenWithAccount } from './queries.ts'
import type { TokenScope } from './schema.ts'

/** The maximum number of valid API tokens that an account may have. */
export const MAX_TOKENS_PER_ACCOUNT = 50

const TOUCH_AFTER_MS = 60 * 60_000
/**
 * Expired and revoked tokens are retained this long, so that a client that still uses one learns why it is rejected.
 */
const INVALID_TOKEN_RETENTION_MS = 90 * DAY_MS
const NEVER = Number.MAX_SAFE_INTEGER
/**
 * For this long, a resubmitted form shows the same token again, because load balancers retry requests whose server
 * crashed.
 */
const REPLAY_WINDOW_MS = 10 * 60_000

interface NewToken {
  name: string
  scope: TokenScope
  /** Days until the token expires, or 0 for never. */
  days: number
  language?: Language
}

/** The idempotency key of the form that creates a token, and the site's secrets. */
interface TokenFormContext {
  operation: string
  secrets: readonly string[]
}

/** An authenticated API client: the account that it acts for, and its token's id and scope. */
export interface ApiCaller {
  account: { id: number; name: string; email: string }
  tokenId: string
  scope: TokenScope
  /** The language of the page that created the token, if one did. */
  language: Language | undefined
}

/** `mistyped` means that the token's format or checksum is invalid. */
type TokenCheckResult =
  | { status: 'valid'; caller: ApiCaller }
  | { status: 'mistyped' | 'unknown' }
  | { status: 'expired' | 'revoked'; accountId: number; tokenId: string }

type CreateTokenResult =
  | { status: 'created'; token: string; id: string }
  | { status: 'keyReused' }
  | { status: 'tooManyTokens' }

export type TokenService = ReturnType<typeof createTokenService>

/** Creates the service for API tokens. `onTouchError` is called if a token's last use could not be recorded. */
export function createTokenService(
  { tokens, createJobSession }: AccountStore,
  onTouchError: (error: unknown) => void = () => {}
) {
  /**
   * Records a token's use in the background. The request does not wait, and after a failure the next request tries
   * again.
   */
  const touch = ({ id, lastUsedAt }: ApiTokenWithAccount, now: number) => {
    const before = now - TOUCH_AFTER_MS
    if (lastUsedAt !== null && lastUsedAt >= before) return
    const db = createJobSession('token use')
    db.withRetry(() => tokens.touch(db, id, now, before)).catch(onTouchError)
  }

  return {
    /**
     * Creates a token and stores only its hash. A form's token is derived from its idempotency key, so a reload or
     * retry returns the same token. Returns `keyReused` if that token has since been used or is too old to show again.
     */
    async create(
      db: DbSession,
      accountId: number,
      { name, scope, days, language }: NewToken,
      { operation, secrets }: TokenFormContext = {
        operation: generateRandomId(),
        secrets: [randomBytes(32).toString('hex')]
      }
    ): Promise<CreateTokenResult> {
      const now = Date.now()
      const id = computeSha256Digest('token', accountId, operation)
      const deriveTokens = (createdAt: number) =>
        deriveSecretsFromSeed(
          'token',
          secrets,
          computeSha256Digest(accountId, operation, name, scope, createdAt),
          API_TOKEN_SECRET_BYTE_COUNT
        ).map(encodeApiToken)
      const expiresAt = days === 0 ? null : now + days * DAY_MS
      const insertToken = async (tx: Db): Promise<CreateTokenResult> => {
        await lockAccountRow(tx, accountId)
        const validTokens = await tokens.listValid(tx, accountId, now, MAX_TOKENS_PER_ACCOUNT)
        const existing = validTokens.find(candidate => candidate.id === id)
        if (existing) {
          if (existing.lastUsedAt !== null || existing.createdAt <= now - REPLAY_WINDOW_MS)
            return { status: 'keyReused' }
          for (const token of deriveTokens(existing.createdAt))
            if (await tokens.findByHash(tx, computeSha256Digest(token))) return { status: 'created', token, id }
          return { status: 'keyReused' }
        }
        if (validTokens.length >= MAX_TOKENS_PER_ACCOUNT) return { status: 'tooManyTokens' }
        const [token] = deriveTokens(now) as [string]
        await tokens.add(tx, {
          id,
          accountId,
          hash: computeSha256Digest(token),
          name,
          scope,
          language: language ?? null,
          createdAt: now,
          expiresAt,
          revokedAt: null,
          lastUsedAt: null,
          forgetAt: expiresAt === null ? NEVER : expiresAt + INVALID_TOKEN_RETENTION_MS
        })
        return { status: 'created', token, id }
      }
      try {
        return await db.withRetry(() => db.transaction(insertToken))
      } catch (error) {
        // The form's token was revoked or has expired.
        if (db.isDuplicate(error)) return { status: 'keyReused' }
        throw error
      }
    },

    /** Returns the caller that a token authenticates, or the reason why the token is rejected. */
    async authenticate(db: DbSession, text: string): Promise<TokenCheckResult> {
      if (!isWellFormedApiToken(text)) return { status: 'mistyped' }
      const found = await tokens.findByHash(db, computeSha256Digest(text))
      if (!found) return { status: 'unknown' }
      const now = Date.now()
      const { id: tokenId, accountId, accountName: name, email, scope } = found
      if (found.revokedAt !== null) return { status: 'revoked', accountId, tokenId }
      if (found.expiresAt !== null && found.expiresAt <= now) return { status: 'expired', accountId, tokenId }
      touch(found, now)
      const language = isSupportedLanguage(found.language) ? found.language : undefined
      return { status: 'valid', caller: { account: { id: accountId, name, email }, tokenId, scope, language } }
    },

    /** Lists the account's valid tokens, newest first. */
    list: (db: DbSession, accountId: number) => tokens.listValid(db, accountId, Date.now(), MAX_TOKENS_PER_ACCOUNT),

    /** Returns false if the account has no such token, or it was already revoked. */
    async revoke(db: DbSession, accountId: number, id: string): Promise<boolean> {
      // PostgreSQL rejects a query that contains a NUL character.
      if (hasControlCharacters(id)) return false
      const now = Date.now()
      return db.withRetry(
        async maybeDone => (await tokens.revoke(db, accountId, id, now, now + INVALID_TOKEN_RETENTION_MS)) || maybeDone
      )
    }
  }
}

/** Revokes the account's valid tokens and returns their number. The caller retries it, or runs it in a transaction. */
export function revokeAccountApiTokens({ tokens }: AccountStore, db: Db, accountId: number): Promise<number> {
  const now = Date.now()
  return tokens.revokeAll(db, accountId, now, now + INVALID_TOKEN_RETENTION_MS)
}

const TOKEN_PREFIX = 'carrinho_'
const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
/** The number of characters in an API token's secret. 32 base-62 characters hold 190 bits. */
const SECRET_LENGTH = 32
/** The bytes needed for an API token's secret: four per character, so that all characters are equally likely. */
export const API_TOKEN_SECRET_BYTE_COUNT = 4 * SECRET_LENGTH
const CHECKSUM_LENGTH = 6

/**
 * Encodes secret bytes as an API token: a prefix that users and secret scanners recognise, the secret, and a checksum
 * that detects typos.
 */
export function encodeApiToken(bytes: Buffer): string {
  const secret = Array.from(
    { length: SECRET_LENGTH },
    (_, n) => ALPHABET[bytes.readUInt32BE(4 * n) % ALPHABET.length]
  ).join('')
  return TOKEN_PREFIX + secret + checksum(secret)
}

/** Checks an API token's format and checksum, which detects mistyped and truncated tokens without a query. */
export function isWellFormedApiToken(text: string): boolean {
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
