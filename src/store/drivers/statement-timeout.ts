import { StatementTimeout } from '../pool/errors.ts'

/**
 * Turns a driver call into a promise. After `timeoutMs` it rejects with StatementTimeout and calls `destroy` to close
 * the connection.
 * @param start calls the driver and passes on its result or error
 */
export function withStatementTimeout<R>(
  timeoutMs: number,
  destroy: () => void,
  start: (resolve: (result: R) => void, reject: (error: unknown) => void) => void
): Promise<R> {
  return new Promise((resolve, reject) => {
    let isSettled = false
    const onTimeout = () => {
      if (isSettled) return
      reject(new StatementTimeout(timeoutMs))
      destroy()
    }
    // setImmediate lets a response be read that arrived while this process was busy, so the node is not blamed for our
    // delay.
    const timer = setTimeout(() => setImmediate(onTimeout), timeoutMs)
    const settle = () => {
      isSettled = true
      clearTimeout(timer)
    }
    start(
      result => {
        settle()
        resolve(result)
      },
      error => {
        settle()
        reject(error)
      }
    )
  })
}
