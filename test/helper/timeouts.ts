/** Every patience in one place; a slow machine sets the multiplier. */
const patience = Number(process.env.CARRINHO_TEST_PATIENCE ?? 1)
export const withinMs = {
  start: 60_000 * patience,
  stop: 30_000 * patience,
  command: 60_000 * patience,
  answer: 30_000 * patience,
  recovery: 30_000 * patience
}

/** A deadline of the server under test, in its environment: as much longer as this machine may be slower. */
export const patiently = (ms: number) => String(ms * patience)

export const wait = (ms: number) => new Promise<void>(resolve => setTimeout(resolve, ms))

/** Tries until `fn` returns without throwing; at the deadline throws what it threw last. */
export async function eventually<T>(
  fn: () => T | Promise<T>,
  options: { withinMs?: number; everyMs?: number } = {}
): Promise<T> {
  const deadline = performance.now() + (options.withinMs ?? withinMs.recovery)
  while (true) {
    try {
      return await fn()
    } catch (error) {
      if (performance.now() > deadline) throw error
    }
    await wait(options.everyMs ?? 25)
  }
}
