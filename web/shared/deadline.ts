export class DeadlineError extends Error {}

/**
 * Settles like `operation`, or rejects with a DeadlineError after `timeoutMs`. The time passes in two halves, so that a
 * page that was frozen meanwhile handles its queued events before the deadline.
 */
export function withDeadline<T>(operation: Promise<T>, timeoutMs: number): Promise<T> {
  return new Promise((resolve, reject) => {
    let timer = setTimeout(() => {
      timer = setTimeout(() => reject(new DeadlineError()), timeoutMs / 2)
    }, timeoutMs / 2)
    void operation.then(resolve, reject).then(() => clearTimeout(timer))
  })
}
