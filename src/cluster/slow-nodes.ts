import type { Store } from '../open-store.ts'

/** Looking opens connections to all nodes. */
const EVERY_MS = 5000
const OLD_MS = 15_000

/** Returns a function that names the nodes that slowed all writes a moment ago. A call refreshes them in the background. */
export function watchSlowNodes({ dialect }: Store): () => string[] {
  let found: string[] = []
  let foundAt = Number.NEGATIVE_INFINITY
  let isLooking = false
  const look = async () => {
    isLooking = true
    found = await dialect.findSlowNodes().catch(() => [])
    foundAt = performance.now()
    isLooking = false
  }
  return () => {
    const ageMs = performance.now() - foundAt
    if (ageMs > EVERY_MS && !isLooking) void look()
    return ageMs < OLD_MS ? found : []
  }
}
