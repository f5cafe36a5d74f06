interface LockRequest {
  owner: object
  grant(): void
}

/** Implements Web Locks for a single exclusive lock. The first request in the queue holds it. */
export class FakeWebLockManager {
  private queue: LockRequest[] = []

  request(owner: object, signal: AbortSignal | undefined, work: () => Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const request = {
        owner,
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
      if (this.queue.push(request) === 1) request.grant()
    })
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
