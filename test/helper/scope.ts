import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'

/**
 * The lifetime of test resources: a test's context, or a suite's (see `createSuiteCleanupScope`). Resources are cleaned up when it
 * ends.
 */
export interface TestCleanupScope {
  after(fn: () => unknown): void
}

const cleanups = new WeakMap<TestCleanupScope, (() => unknown)[]>()

/**
 * Runs `fn` when the scope ends. Cleanups run in reverse order, so that a server stops before its database is dropped.
 */
export function registerTestCleanup(scope: TestCleanupScope, fn: () => unknown): void {
  const existing = cleanups.get(scope)
  if (existing) {
    existing.push(fn)
    return
  }
  const pending = [fn]
  cleanups.set(scope, pending)
  scope.after(async () => {
    const failures: unknown[] = []
    for (const cleanup of pending.reverse()) {
      try {
        await cleanup()
      } catch (error) {
        failures.push(error)
      }
    }
    if (failures.length > 0) throw failures[0]
  })
}

/** Returns a scope for resources that all tests of a suite share. Call it in the body of a `describe`. */
export function createSuiteCleanupScope(): TestCleanupScope {
  const fns: (() => unknown)[] = []
  after(async () => {
    for (const fn of fns) await fn()
  })
  const scope = { after: (fn: () => unknown) => void fns.push(fn) }
  suiteScopes.add(scope)
  return scope
}

const suiteScopes = new WeakSet<TestCleanupScope>()
export const isSuiteCleanupScope = (scope: TestCleanupScope): boolean => suiteScopes.has(scope)

async function removeFolder(folder: string): Promise<void> {
  // Windows cannot delete an open file, and the SQLite driver closes its files only at a later garbage collection.
  if (process.platform === 'win32') await rm(folder, { recursive: true }).catch(() => {})
  else await rm(folder, { recursive: true, force: true, maxRetries: 5 })
}

export async function createTempFolder(t: TestCleanupScope): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'carrinho-t-'))
  registerTestCleanup(t, () => removeFolder(folder))
  return folder
}
