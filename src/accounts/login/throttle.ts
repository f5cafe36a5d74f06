import type { Store } from '../../open-store.ts'
import { computeDigest, generateUniqueKey } from '../../shared/crypto.ts'
import { toLoginKey } from '../../shared/normalize-email.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { DeviceToken } from './device-token.ts'
import type { LoginFailure } from './queries.ts'

/** Failures older than this are forgotten. */
export const LOGIN_FAILURE_WINDOW_MS = 60 * 60_000

interface Allowance {
  /** Failures without a wait. */
  freeFailures: number
}

/** One person mistypes a few times. */
const ACCOUNT_ALLOWANCE: Allowance = { freeFailures: 5 }
/** One in this many of an address's allowed sign-ups may be answered with "this e-mail is taken". */
const SIGNUPS_PER_TAKEN_EMAIL = 5

const FIRST_WAIT_MS = 30_000
const MAX_WAIT_MS = 15 * 60_000
/** Doublings from the first to the longest wait; more failures than this need not be read. */
const BACKOFF_STEPS = 6

/**
 * Clocks of servers differ. A failure from further ahead than this was written by a clock that was wrong: it counts for
 * nothing, or whoever failed then would wait until the right time gets there.
 */
const MAX_CLOCK_SKEW_MS = MAX_WAIT_MS

interface ThrottleSubject {
  id: string
  allowance: Allowance
}

/** Who fails: an account and an address, or one of them. */
export type ThrottleSubjects = readonly [ThrottleSubject] | readonly [ThrottleSubject, ThrottleSubject]

export interface AuthLimits {
  /** Failed logins from one address: behind it there may be a whole classroom. */
  loginLimit: number
  /** Sign-ups from one address. */
  signupLimit: number
}

export interface ThrottledResult {
  waitSeconds: number
}

export const toThrottledResult = (waitMs: number): ThrottledResult => ({
  waitSeconds: Math.max(1, Math.ceil(waitMs / 1000))
})

const createSubject = (freeFailures: number, ...idParts: (string | number)[]): ThrottleSubject => ({
  id: computeDigest(...idParts),
  allowance: { freeFailures }
})

/** Who is counted, each apart from the others. A network is what `clientNetwork` makes of an address. */
export const throttleSubjects = {
  account: (emailKey: string): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'account', emailKey),
  network: (network: string, { loginLimit }: AuthLimits): ThrottleSubject =>
    createSubject(loginLimit, 'address', network),
  /** A browser that has logged in to the account before, whom strangers cannot use up. */
  device: (nonce: string): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'browser', nonce),
  /** All the browsers together that have logged in with a password that the account no longer has. */
  staleDevices: (accountId: number): ThrottleSubject =>
    createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'former browsers', accountId),
  /** Guessing the current password inside a session. */
  session: (accountId: number): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'session', accountId),
  /** Links for a forgotten password: those that an e-mail gets, and those that a network asks for. */
  reset: (emailKey: string): ThrottleSubject => createSubject(ACCOUNT_ALLOWANCE.freeFailures, 'reset', emailKey),
  resetByNetwork: (network: string, { loginLimit }: AuthLimits): ThrottleSubject =>
    createSubject(loginLimit, 'reset from', network),
  signup: (network: string, { signupLimit }: AuthLimits): ThrottleSubject =>
    createSubject(signupLimit, 'signup', network),
  takenEmail: (network: string, { signupLimit }: AuthLimits): ThrottleSubject =>
    createSubject(Math.ceil(signupLimit / SIGNUPS_PER_TAKEN_EMAIL), 'taken', network)
}

/**
 * Milliseconds until the next try is allowed, given the times of the failures, the latest first: nothing for the first
 * few, then half a minute, doubling with each further failure up to a quarter of an hour.
 */
export function getBackoffMs(failures: number[], { freeFailures }: Allowance, now: number): number {
  const [latest] = failures
  if (latest === undefined || failures.length < freeFailures) return 0
  const wait = Math.min(MAX_WAIT_MS, FIRST_WAIT_MS * 2 ** (failures.length - freeFailures))
  return Math.max(0, Math.min(latest, now) + wait - now)
}

/** All counters of an account's failed logins, except those of networks, which others share. */
export const getAccountThrottleSubjects = (
  { id, email }: { id: number; email: string },
  deviceTokens: DeviceToken[]
): ThrottleSubject[] => [
  throttleSubjects.account(toLoginKey(email)),
  throttleSubjects.session(id),
  throttleSubjects.staleDevices(id),
  ...deviceTokens.filter(({ accountId }) => accountId === id).map(({ nonce }) => throttleSubjects.device(nonce))
]

export type LoginThrottle = ReturnType<typeof createLoginThrottle>

/** Shared by all servers through the database; only failures write, and rows are only added. */
export function createLoginThrottle({ loginFailures }: Store) {
  /** Milliseconds to wait before a try, without what is in `own`; 0 to go ahead. */
  const getWaitMs = async (
    db: DbSession,
    subjects: ThrottleSubjects,
    ownFailures: LoginFailure[] = []
  ): Promise<number> => {
    const now = Date.now()
    const [first, second] = subjects
    const limit =
      ownFailures.length +
      subjects.reduce((sum: number, { allowance }) => sum + allowance.freeFailures + BACKOFF_STEPS, 0)
    const range = { since: now - LOGIN_FAILURE_WINDOW_MS, until: now + MAX_CLOCK_SKEW_MS }
    // One query for both. Where one has more failures than fit beside the other's, it has to wait in any case.
    const rows = await loginFailures.listRecent(db, [first.id, second?.id], range, limit)
    const others = rows.filter(({ id }) => !ownFailures.some(row => row.id === id))
    const waits = subjects.map(({ id, allowance }) => {
      const failures = others.filter(({ subject }) => subject === id).map(({ failedAt }) => failedAt)
      return getBackoffMs(failures, allowance, now)
    })
    return Math.max(...waits)
  }

  const record = (db: DbSession, subjects: ThrottleSubjects): Promise<LoginFailure[]> =>
    Promise.all(
      subjects.map(async ({ id: subject }) => {
        const row = { id: generateUniqueKey(), subject, failedAt: Date.now() }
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
    getWaitMs: (db: DbSession, subjects: ThrottleSubjects): Promise<number> => getWaitMs(db, subjects),
    record,

    /**
     * A guess at a password, unless it has to wait; whoever calls lets one guess at a secret wait for the other. Other
     * servers take theirs meanwhile, so it looks again afterwards, when its own failure stands where all can see it: of
     * two that came together one sees the other. Whoever is one too many is told to wait, right or wrong, so that no more
     * answers tell something of the password than there are free failures.
     */
    async attempt(
      db: DbSession,
      subjects: ThrottleSubjects,
      verify: () => Promise<boolean>
    ): Promise<boolean | { waitMs: number }> {
      const waitBeforeMs = await getWaitMs(db, subjects)
      if (waitBeforeMs > 0) return { waitMs: waitBeforeMs }
      const isCorrect = await verify()
      const ownFailures = isCorrect ? [] : await record(db, subjects)
      db.requireFreshRead()
      const waitAfterMs = await getWaitMs(db, subjects, ownFailures)
      return waitAfterMs > 0 ? { waitMs: waitAfterMs } : isCorrect
    }
  }
}
