/** Every patience in one place; a slow machine sets the multiplier. */
const multiplier = Number(process.env.CARRINHO_TEST_PATIENCE ?? 1)
export const TIMEOUTS = {
  start: 60_000 * multiplier,
  stop: 30_000 * multiplier,
  command: 60_000 * multiplier,
  response: 30_000 * multiplier,
  recovery: 30_000 * multiplier
}

/** A deadline of the server under test, in its environment: as much longer as this machine may be slower. */
export const scaledTimeout = (ms: number) => String(ms * multiplier)

export const wait = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms))

/** Tries until `fn` returns without throwing; at the deadline throws what it threw last. */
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
    await wait(options.intervalMs ?? 25)
  }
}
