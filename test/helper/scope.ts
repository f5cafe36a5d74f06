import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'

/** A test's context, or a suite's (see `suiteScope`): what is begun in it ends with it. */
export interface Scope {
  after(fn: () => unknown): void
}

const cleanups = new WeakMap<Scope, (() => unknown)[]>()

/** At the scope's end. Runs last things first, so that a server is stopped before its database goes. */
export function defer(scope: Scope, fn: () => unknown): void {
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

/** To be called in the body of a `describe`, for what all of its tests share. */
export function suiteScope(): Scope {
  const fns: (() => unknown)[] = []
  after(async () => {
    for (const fn of fns) await fn()
  })
  const scope = { after: (fn: () => unknown) => void fns.push(fn) }
  suiteScopes.add(scope)
  return scope
}

const suiteScopes = new WeakSet<Scope>()
export const isSuiteScope = (scope: Scope): boolean => suiteScopes.has(scope)

export async function createTempFolder(t: Scope): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'carrinho-t-'))
  defer(t, () => rm(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}
