import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'

interface LockFile {
  packages: Record<string, { resolved?: string; optionalDependencies?: Record<string, string> }>
}

const { packages }: LockFile = JSON.parse(readFileSync(new URL('../../package-lock.json', import.meta.url), 'utf8'))

describe('package-lock.json', () => {
  // `npm install` silently omits an optional package that it cannot fetch, and `npm ci` then rejects the lock file.
  test('has the optional packages of every platform', () => {
    const names = new Set(Object.keys(packages).map(path => path.split('node_modules/').at(-1)))
    const optionalNames = Object.values(packages).flatMap(entry => Object.keys(entry.optionalDependencies ?? {}))
    assert.deepEqual(
      optionalNames.filter(name => !names.has(name)),
      []
    )
  })

  test('has no download URLs, so that it works with any mirror', () => {
    assert.deepEqual(
      Object.values(packages).flatMap(({ resolved }) => resolved ?? []),
      []
    )
  })
})
