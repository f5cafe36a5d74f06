interface LockRequest {
  owner: object
  grant(): void
  reject(reason: unknown): void
}

/** Implements Web Locks for a single exclusive lock. The first request in the queue holds it. */
export class FakeWebLockManager {
  private queue: LockRequest[] = []

  request(owner: object, { signal, steal }: LockOptions, work: () => Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const request = {
        owner,
        reject,
        grant: () => {
          Promise.resolve()
            .then(work)
            .finally(() => this.remove(other => other === request))
            .then(resolve, reject)
        }
      }
      signal?.addEventListener('abort', () => {
        if (this.queue.indexOf(request) < 1) return
        this.remove(other => other === request)
        reject(signal.reason)
      })
      if (steal) this.queue.splice(0, 1, request)[0]?.reject(new DOMException('The lock was stolen', 'AbortError'))
      else this.queue.push(request)
      if (this.queue[0] === request) request.grant()
    })
  }

  /** Whether the owner holds the lock or waits for it. */
  isRequestedBy(owner: object): boolean {
    return this.queue.some(request => request.owner === owner)
  }

  releaseAll(owner: object): void {
    this.remove(request => request.owner === owner)
  }

  private remove(matches: (request: LockRequest) => boolean): void {
    const [holder] = this.queue
    this.queue = this.queue.filter(request => !matches(request))
    if (this.queue[0] !== holder) this.queue[0]?.grant()
  }
}
