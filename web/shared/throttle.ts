import { sleep } from './request.ts'

/**
 * Returns a function that starts `task` at once. Calls during a run, or within `pauseMs` of its end, cause one more run
 * after that pause.
 */
export function throttle(task: () => Promise<void>, pauseMs: number): () => void {
  let isRunning = false
  let isRequested = false
  const run = async (): Promise<void> => {
    isRequested = isRunning
    if (isRunning) return
    isRunning = true
    try {
      await task()
    } finally {
      await sleep(pauseMs)
      isRunning = false
      if (isRequested) void run()
    }
  }
  return () => void run()
}
