/** Multiplies all test timeouts. Set CARRINHO_TEST_PATIENCE on a slow machine. */
const multiplier = Number(process.env.CARRINHO_TEST_PATIENCE ?? 1)
export const TIMEOUTS = {
  start: 60_000 * multiplier,
  stop: 30_000 * multiplier,
  command: 60_000 * multiplier,
  response: 30_000 * multiplier,
  recovery: 30_000 * multiplier
}

/** Scales a timeout of the server under test for a slow machine, and formats it for an environment variable. */
export const scaledTimeout = (ms: number) => String(ms * multiplier)

export const sleepMs = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms))

/** Retries `fn` until it returns without throwing. After the timeout, rethrows its last error. */
export async function eventually<T>(
  fn: () => T | Promise<T>,
  options: { timeoutMs?: number; intervalMs?: number } = {}
): Promise<T> {
  const deadline = performance.now() + (options.timeoutMs ?? TIMEOUTS.recovery)
  while (true) {
    try {
      return await fn()
    } catch (error) {
      if (performance.now() > deadline) throw error
    }
    await sleepMs(options.intervalMs ?? 25)
  }
}
