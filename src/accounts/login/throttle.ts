import { computeSha256Digest, generateRandomId } from '../../shared/crypto.ts'
import { toEmailLookupKey } from '../../shared/normalize-email.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { AccountStore } from '../store.ts'
import type { DeviceToken } from './device-token.ts'
import type { LoginFailure } from './queries.ts'

/** Login failures older than this no longer count towards throttling. */
export const LOGIN_FAILURE_WINDOW_MS = 60 * 60_000

interface Allowance {
  /** The number of failures at which the backoff starts. */
  freeFailures: number
}

/** The failed attempts that an account gets before throttling starts: enough for a user who mistypes a few times. */
const ACCOUNT_ALLOWANCE: Allowance = { freeFailures: 5 }
/** Only one in this many of a network's allowed sign-ups may get the response "this e-mail is taken". */
const SIGNUPS_PER_TAKEN_EMAIL = 5

const FIRST_WAIT_MS = 30_000
const MAX_WAIT_MS = 15 * 60_000
/** The number of backoff steps from the first wait to the longest. Further failures need not be read. */
const BACKOFF_STEPS = 6

/**
 * How far in the future a failure may be dated. Later ones were written by a server with a wrong clock. They are
 * ignored, or the user would have to wait until that time.
 */
const MAX_CLOCK_SKEW_MS = MAX_WAIT_MS

interface ThrottleSubject {
  id: string
  allowance: Allowance
}

/** The one or two counters that a failure is charged to, such as an account and a network. */
export type AttemptCounters = readonly [ThrottleSubject] | readonly [ThrottleSubject, ThrottleSubject]

export interface LoginAndSignupLimits {
  /** Failed logins allowed per network before throttling. A whole classroom may share one IP address. */
  loginLimit: number
  /** Sign-ups allowed per network before throttling. */
  signupLimit: number
}

export interface ThrottledResult {
  status: 'throttled'
  waitSeconds: number
}

export type PasswordCheckFailure = { status: 'wrongPassword' } | ThrottledResult
export type PasswordCheckResult = { status: 'confirmed' } | PasswordCheckFailure

export const toThrottledResult = (waitMs: number): ThrottledResult => ({
  status: 'throttled',
  waitSeconds: Math.max(1, Math.ceil(waitMs / 1000))
})

const createSubject = (freeFailures: number, ...idParts: (string | number)[]): ThrottleSubject => ({
  id: computeSha256Digest(...idParts),
  allowance: { freeFailures }
})

/**
 * Builds the subjects whose failures are counted, each with its own counter. A network is a result of
 * `getClientNetwork`.
 */
export const throttleSubjectBuilders = {
  account: (emailKey: string): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'account', emailKey),
  network: (network: string, { loginLimit }: LoginAndSignupLimits): ThrottleSubject =>
    createSubject(loginLimit, 'address', network),
  /** A browser that has logged in to the account before. Other clients cannot use up its allowance. */
  device: (nonce: string): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'browser', nonce),
  /** All browsers that logged in with a password that the account no longer has, counted together. */
  staleDevices: (accountId: number): ThrottleSubject =>
    createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'former browsers', accountId),
  /** Password confirmations by a signed-in user. */
  session: (accountId: number): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'session', accountId),
  /** Password reset requests for one e-mail address. `resetByNetwork` counts those from one network. */
  reset: (emailKey: string): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'reset', emailKey),
  resetByNetwork: (network: string, { loginLimit }: LoginAndSignupLimits): ThrottleSubject =>
    createSubject(loginLimit, 'reset from', network),
  signup: (network: string, { signupLimit }: LoginAndSignupLimits): ThrottleSubject =>
    createSubject(signupLimit, 'signup', network),
  takenEmail: (network: string, { signupLimit }: LoginAndSignupLimits): ThrottleSubject =>
    createSubject(Math.ceil(signupLimit / SIGNUPS_PER_TAKEN_EMAIL), 'taken', network)
}

/**
 * Returns the milliseconds until the next attempt is allowed: 0 for the first few failures, then 30 seconds, doubling
 * with each further failure up to 15 minutes.
 * @param failures the times of the failures, newest first
 */
export function getLoginBackoffMs(failures: number[], { freeFailures }: Allowance, now: number): number {
  const [latest] = failures
  if (latest === undefined || failures.length < freeFailures) return 0
  const wait = Math.min(MAX_WAIT_MS, FIRST_WAIT_MS * 2 ** (failures.length - freeFailures))
  return Math.max(0, Math.min(latest, now) + wait - now)
}

/** Returns all counters of an account's failed logins, except the network counters, which other accounts share. */
export const getAccountThrottleSubjects = (
  { id, email }: { id: number; email: string },
  deviceTokens: DeviceToken[]
): ThrottleSubject[] => [
  throttleSubjectBuilders.account(toEmailLookupKey(email)),
  throttleSubjectBuilders.session(id),
  throttleSubjectBuilders.staleDevices(id),
  ...deviceTokens.filter(({ accountId }) => accountId === id).map(({ nonce }) => throttleSubjectBuilders.device(nonce))
]

export type LoginThrottle = ReturnType<typeof createLoginThrottle>

/**
 * Creates the login throttle, which all servers share through the database. Only failures cause writes, and rows are
 * only inserted.
 */
export function createLoginThrottle({ loginFailures }: AccountStore) {
  /** Returns the milliseconds to wait before an attempt, or 0 if it may proceed. Ignores the rows in `ownFailures`. */
  const getWaitMs = async (
    db: DbSession,
    subjects: AttemptCounters,
    ownFailures: LoginFailure[] = []
  ): Promise<number> => {
    const now = Date.now()
    const [first, second] = subjects
    const limit =
      ownFailures.length +
      subjects.reduce((sum: number, { allowance }) => sum + allowance.freeFailures + BACKOFF_STEPS, 0)
    const range = { since: now - LOGIN_FAILURE_WINDOW_MS, until: now + MAX_CLOCK_SKEW_MS }
    // One query covers both subjects. If the limit cuts rows off, one of them has so many failures that the caller must
    // wait anyway.
    const rows = await loginFailures.listRecent(db, [first.id, second?.id], range, limit)
    const others = rows.filter(({ id }) => !ownFailures.some(row => row.id === id))
    const waits = subjects.map(({ id, allowance }) => {
      const failures = others.filter(({ subject }) => subject === id).map(({ failedAt }) => failedAt)
      return getLoginBackoffMs(failures, allowance, now)
    })
    return Math.max(...waits)
  }

  const record = (db: DbSession, subjects: AttemptCounters): Promise<LoginFailure[]> =>
    Promise.all(
      subjects.map(async ({ id: subject }) => {
        const row = { id: generateRandomId(), subject, failedAt: Date.now() }
        await db.withRetry(async maybeDone => {
          try {
            await loginFailures.add(db, row)
          } catch (error) {
            if (!(maybeDone && db.isDuplicate(error))) throw error
          }
        })
        return row
      })
    )

  return {
    getWaitMs: (db: DbSession, subjects: AttemptCounters): Promise<number> => getWaitMs(db, subjects),
    record,

    /**
     * Verifies a password unless the attempt is throttled. The caller must serialise attempts on the same password.
     * Other servers accept attempts meanwhile, so the counters are checked again after this failure is recorded: of two
     * concurrent attempts, at least one sees the other. An attempt over the limit is throttled even if the password was
     * correct, so no more responses reveal anything about the password than the allowance permits.
     */
    async attempt(
      db: DbSession,
      subjects: AttemptCounters,
      verify: () => Promise<boolean>
    ): Promise<PasswordCheckResult> {
      const waitBeforeMs = await getWaitMs(db, subjects)
      if (waitBeforeMs > 0) return toThrottledResult(waitBeforeMs)
      const isCorrect = await verify()
      const ownFailures = isCorrect ? [] : await record(db, subjects)
      db.requireFreshRead()
      const waitAfterMs = await getWaitMs(db, subjects, ownFailures)
      if (waitAfterMs > 0) return toThrottledResult(waitAfterMs)
      return { status: isCorrect ? 'confirmed' : 'wrongPassword' }
    }
  }
}
