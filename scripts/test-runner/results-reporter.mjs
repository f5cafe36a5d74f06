// @ts-check

import { setMaxListeners } from 'node:events'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

// With a third reporter, the runner's event stream has more than the 10 listeners at which Node warns of a leak.
setMaxListeners(30)

/**
 * @typedef {object} TestRunResults
 * @property {{ entry: string, durationMs: number, hasFailed: boolean, hasCrashed: boolean }[]} processes
 * @property {{ title: string, locations: string[] }[]} failures The top-level tests and suites that failed, each with
 * the files that define it and its tests. Those may be helpers, such as that of `forEachEngine`.
 */

/**
 * A reporter for Node's test runner that writes the TestRunResults as JSON.
 * @param {AsyncIterable<import('node:test/reporters').TestEvent>} events
 */
export default async function* reportResults(events) {
  /** @type {TestRunResults} */
  const results = { processes: [], failures: [] }
  /** @type {Set<string>} */
  const locations = new Set()
  for await (const { type, data } of events) {
    if (type !== 'test:start' && type !== 'test:fail' && type !== 'test:complete') continue
    const file = data.file?.startsWith('file:') ? fileURLToPath(data.file) : (data.file ?? '')
    // Each process is also reported, as a test named after its entry file.
    if (resolve(data.name) === file) {
      if (type !== 'test:complete') continue
      /** @type {Error & { failureType?: string } | undefined} */
      const error = data.details.error
      const hasFailed = error !== undefined
      const hasCrashed = hasFailed && error.failureType !== 'subtestsFailed'
      results.processes.push({ entry: file, durationMs: data.details.duration_ms, hasFailed, hasCrashed })
    } else if (type === 'test:start') {
      if (data.nesting === 0) locations.clear()
      locations.add(file)
    } else if (type === 'test:fail' && data.nesting === 0 && !data.todo) {
      results.failures.push({ title: data.name, locations: [...locations] })
    }
  }
  yield JSON.stringify(results)
}
