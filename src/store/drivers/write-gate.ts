import { setTimeout as sleep } from 'node:timers/promises'
import { NoConnection } from '../pool/errors.ts'

const POLL_INTERVAL_MS = 100

/**
 * Holds writes back while earlier commits wait for a standby. Such a commit has no timeout, and keeps its database
 * session after its client has gone, so further writes would use up the pool and then the server's connections.
 * Commits are confirmed in order, so a write that is held back could not have finished either.
 *
 * The gate closes when a write's connection is abandoned, and opens once the database reports that no commit from
 * before then is waiting. It starts closed, because an earlier process may have left some.
 */
export class WriteGate {
  readonly #countWaitingCommits: (minAgeMs: number) => Promise<number>
  /** When the gate was last closed; undefined while it is open. */
  #closedAt: number | undefined = performance.now()
  #waitingCommits = 0
  #pendingPoll: Promise<void> | undefined

  constructor(countWaitingCommits: (minAgeMs: number) => Promise<number>) {
    this.#countWaitingCommits = countWaitingCommits
  }

  get isOpen(): boolean {
    return this.#closedAt === undefined
  }

  /** The number of commits that may be waiting, each of which occupies one of the server's connections. */
  get waitingCommits(): number {
    return this.#waitingCommits
  }

  recordAbandonedWrite(): void {
    this.#closedAt = performance.now()
    this.#waitingCommits++
  }

  /** @throws NoConnection at the deadline, or if the database cannot be queried */
  async waitUntilOpen(deadline: number): Promise<void> {
    while (this.#closedAt !== undefined) {
      const remainingMs = deadline - performance.now()
      if (remainingMs <= 0) throw new NoConnection('queue', 'earlier commits may still be waiting for a standby')
      this.#pendingPoll ??= this.#poll(this.#closedAt).finally(() => {
        this.#pendingPoll = undefined
      })
      await waitAtMost(this.#pendingPoll, remainingMs)
    }
  }

  async #poll(closedAt: number): Promise<void> {
    const count = await this.#countWaitingCommits(performance.now() - closedAt).catch(cause => {
      // The callers' writes were not sent, so their outcome must not count as unknown.
      throw new NoConnection('queue', 'cannot check for waiting commits', { cause })
    })
    // The count lacks a write that was abandoned meanwhile.
    if (closedAt !== this.#closedAt) return
    this.#waitingCommits = count
    if (count === 0) this.#closedAt = undefined
    else await sleep(POLL_INTERVAL_MS)
  }
}

function waitAtMost(promise: Promise<void>, timeoutMs: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, timeoutMs)
    promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
