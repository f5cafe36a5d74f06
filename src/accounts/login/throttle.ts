import type { Store } from '../../open-store.ts'
import { digest, newKey } from '../../shared/crypto.ts'
import { emailKey } from '../../shared/normalize-email.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { Proof } from './device-token.ts'
import type { LoginFailure } from './queries.ts'

/** Failures older than this are forgotten. */
export const FAILURE_WINDOW_MS = 60 * 60_000

interface Allowance {
  /** Failures without a wait. */
  free: number
}

/** One person mistypes a few times. */
const ACCOUNT: Allowance = { free: 5 }
/** One in this many of an address's allowed sign-ups may be answered with "this e-mail is taken". */
const TAKEN_SHARE = 5

const FIRST_WAIT_MS = 30_000
const LONGEST_WAIT_MS = 15 * 60_000
/** Doublings from the first to the longest wait; more failures than this need not be read. */
const STEPS = 6

/**
 * Clocks of servers differ. A failure from further ahead than this was written by a clock that was wrong: it counts for
 * nothing, or whoever failed then would wait until the right time gets there.
 */
const CLOCK_MS = LONGEST_WAIT_MS

interface Subject {
  id: string
  allowance: Allowance
}

/** Who fails: an account and an address, or one of them. */
export type Subjects = readonly [Subject] | readonly [Subject, Subject]

export interface Limits {
  /** Failed logins from one address: behind it there may be a whole classroom. */
  loginLimit: number
  /** Sign-ups from one address. */
  signupLimit: number
}

export interface Throttled {
  waitSeconds: number
}

export const throttled = (waitMs: number): Throttled => ({ waitSeconds: Math.max(1, Math.ceil(waitMs / 1000)) })

const limitOf = (free: number, ...parts: (string | number)[]): Subject => ({
  id: digest(...parts),
  allowance: { free }
})

/** Who is counted, each apart from the others. A network is what `clientNetwork` makes of an address. */
export const subjects = {
  account: (emailKey: string): Subject => limitOf(ACCOUNT.free, 'account', emailKey),
  network: (network: string, { loginLimit }: Limits): Subject => limitOf(loginLimit, 'address', network),
  /** A browser that has logged in to the account before, whom strangers cannot use up. */
  browser: (nonce: string): Subject => limitOf(ACCOUNT.free, 'browser', nonce),
  /** All the browsers together that have logged in with a password that the account no longer has. */
  formerBrowsers: (accountId: number): Subject => limitOf(ACCOUNT.free, 'former browsers', accountId),
  /** Guessing the current password inside a session. */
  session: (accountId: number): Subject => limitOf(ACCOUNT.free, 'session', accountId),
  /** Links for a forgotten password: those that an e-mail gets, and those that a network asks for. */
  reset: (emailKey: string): Subject => limitOf(ACCOUNT.free, 'reset', emailKey),
  resetFrom: (network: string, { loginLimit }: Limits): Subject => limitOf(loginLimit, 'reset from', network),
  signup: (network: string, { signupLimit }: Limits): Subject => limitOf(signupLimit, 'signup', network),
  taken: (network: string, { signupLimit }: Limits): Subject =>
    limitOf(Math.ceil(signupLimit / TAKEN_SHARE), 'taken', network)
}

/**
 * Milliseconds until the next try is allowed, given the times of the failures, the latest first: nothing for the first
 * few, then half a minute, doubling with each further failure up to a quarter of an hour.
 */
export function waitAfter(failures: number[], { free }: Allowance, now: number): number {
  const [latest] = failures
  if (latest === undefined || failures.length < free) return 0
  const wait = Math.min(LONGEST_WAIT_MS, FIRST_WAIT_MS * 2 ** (failures.length - free))
  return Math.max(0, Math.min(latest, now) + wait - now)
}

/** All counters of an account's failed logins, except those of networks, which others share. */
export const subjectsOf = ({ id, email }: { id: number; email: string }, proofs: Proof[]): Subject[] => [
  subjects.account(emailKey(email)),
  subjects.session(id),
  subjects.formerBrowsers(id),
  ...proofs.filter(({ accountId }) => accountId === id).map(({ nonce }) => subjects.browser(nonce))
]

export type LoginThrottle = ReturnType<typeof loginThrottle>

/** Shared by all servers through the database; only failures write, and rows are only added. */
export function loginThrottle({ loginFailures }: Store) {
  /** Milliseconds to wait before a try, without what is in `own`; 0 to go ahead. */
  const waitMs = async (db: DbSession, subjects: Subjects, own: LoginFailure[] = []): Promise<number> => {
    const now = Date.now()
    const [first, second] = subjects
    const limit = own.length + subjects.reduce((sum: number, { allowance }) => sum + allowance.free + STEPS, 0)
    const span = { since: now - FAILURE_WINDOW_MS, until: now + CLOCK_MS }
    // One query for both. Where one has more failures than fit beside the other's, it has to wait in any case.
    const rows = await loginFailures.latest(db, [first.id, second?.id], span, limit)
    const others = rows.filter(({ id }) => !own.some(row => row.id === id))
    const waits = subjects.map(({ id, allowance }) => {
      const failures = others.filter(({ subject }) => subject === id).map(({ failedAt }) => failedAt)
      return waitAfter(failures, allowance, now)
    })
    return Math.max(...waits)
  }

  const record = (db: DbSession, subjects: Subjects): Promise<LoginFailure[]> =>
    Promise.all(
      subjects.map(async ({ id: subject }) => {
        const row = { id: newKey(), subject, failedAt: Date.now() }
        await db.repeatable(async maybeDone => {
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
    waitMs: (db: DbSession, subjects: Subjects): Promise<number> => waitMs(db, subjects),
    record,

    /**
     * A guess at a password, unless it has to wait; whoever calls lets one guess at a secret wait for the other. Other
     * servers take theirs meanwhile, so it looks again afterwards, when its own failure stands where all can see it: of
     * two that came together one sees the other. Whoever is one too many is told to wait, right or wrong, so that no more
     * answers tell something of the password than there are free failures.
     */
    async guess(
      db: DbSession,
      subjects: Subjects,
      verify: () => Promise<boolean>
    ): Promise<boolean | { waitMs: number }> {
      const before = await waitMs(db, subjects)
      if (before > 0) return { waitMs: before }
      const right = await verify()
      const own = right ? [] : await record(db, subjects)
      db.lookAfresh()
      const after = await waitMs(db, subjects, own)
      return after > 0 ? { waitMs: after } : right
    }
  }
}
