import { StatementTimeout } from '../pool/errors.ts'

/**
 * What a driver answers, or StatementTimeout after `timeoutMs`; whatever it is busy with is then destroyed.
 * @param start asks the driver, and hands on what it says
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
    // setImmediate lets an answer be read that arrived while this process was busy, so the node is not blamed for our delay.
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
