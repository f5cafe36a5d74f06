import { randomBytes } from 'node:crypto'
import { CliError } from '../../shared/errors.ts'
import type { RawSqlRunnerFn } from '../dialect.ts'
import type { DbErrorCategory } from '../errors.ts'
import { type Clock, realClock } from '../pool/clock.ts'

const LEASE_MS = 15_000
const RENEW_INTERVAL_MS = 4000
const POLL_INTERVAL_MS = 150
const REPORT_WAIT_AFTER_MS = 1000
const ACQUIRE_TIMEOUT_MS = 10 * 60_000

/**
 * Runs `work` under a lock that holds across a Galera cluster. The lock is a row: GET_LOCK is local to a node, but two
 * inserts of one key conflict at certification. If the holder dies, its lease expires. The lease of a holder that is
 * merely slow may expire too, so the migrations' statements must be safe to run concurrently.
 * @param report called once with a message if the wait takes longer than a second
 * @throws `CliError` when the lock was not free within ten minutes
 */
export async function withLeaseLock<R>(
  run: RawSqlRunnerFn,
  classifyError: (error: unknown) => DbErrorCategory,
  report: (line: string) => void,
  work: () => Promise<R>,
  clock: Clock = realClock
): Promise<R> {
  const holder = randomBytes(12).toString('base64url')
  await run(
    'create table if not exists schema_lock (id int not null primary key, holder varchar(16) not null, expires_at bigint not null) engine = InnoDB'
  )
  await acquireLease(run, classifyError, report, holder, clock)
  const scheduleRenewal = () =>
    clock.after(RENEW_INTERVAL_MS, () => {
      renewal = scheduleRenewal()
      run('update schema_lock set expires_at = ? where id = 1 and holder = ?', [Date.now() + LEASE_MS, holder]).catch(
        () => {} // the lease then expires, as it must after a lost connection
      )
    })
  let renewal = scheduleRenewal()
  try {
    return await work()
  } finally {
    renewal.cancel()
    await run('delete from schema_lock where id = 1 and holder = ?', [holder]).catch(() => {})
  }
}

/**
 * Waits for the lease and acquires it. Another holder's lease has expired when it was not renewed for LEASE_MS by our
 * own clock, as the holder's clock may be wrong.
 */
async function acquireLease(
  run: RawSqlRunnerFn,
  classifyError: (error: unknown) => DbErrorCategory,
  report: (line: string) => void,
  holder: string,
  clock: Clock
): Promise<void> {
  const startedAt = clock.now()
  let lastLease = ''
  let lastLeaseChangedAt = startedAt
  let hasReported = false
  while (clock.now() < startedAt + ACQUIRE_TIMEOUT_MS) {
    try {
      await run('insert into schema_lock (id, holder, expires_at) values (1, ?, ?)', [holder, Date.now() + LEASE_MS])
      return
    } catch (error) {
      if (!['duplicate', 'retryable'].includes(classifyError(error))) throw error
    }
    const [lease] = await run('select holder, expires_at from schema_lock where id = 1')
    const now = clock.now()
    if (String(lease) !== lastLease) {
      lastLease = String(lease)
      lastLeaseChangedAt = now
    } else if (lease && now > lastLeaseChangedAt + LEASE_MS) {
      await run('delete from schema_lock where id = 1 and holder = ? and expires_at = ?', lease).catch(error => {
        if (classifyError(error) !== 'retryable') throw error
      })
      continue
    }
    if (!hasReported && now > startedAt + REPORT_WAIT_AFTER_MS) {
      hasReported = true
      report(
        `waiting for another migration (schema_lock): this one begins when that ends, or ${LEASE_MS / 1000} s after its last heartbeat`
      )
    }
    await new Promise<void>(resolve => clock.after(POLL_INTERVAL_MS, resolve))
  }
  throw new CliError('another migration has been running for ten minutes: try again when it has ended')
}
