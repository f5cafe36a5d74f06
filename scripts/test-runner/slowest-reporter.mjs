import { resolve } from 'node:path'

/** A reporter for Node's test runner that lists the 12 slowest top-level tests and suites. */
export default async function* reportSlowest(events) {
  const durations = []
  for await (const { type, data } of events) {
    // Each file's process is also reported, as a test named after the file.
    const isFile = resolve(data?.name ?? '') === data?.file
    if (type === 'test:complete' && data.nesting === 0 && !isFile) durations.push([data.details.duration_ms, data.name])
  }
  if (durations.length < 2) return
  yield '\nSlowest tests, in seconds:\n'
  for (const [ms, name] of durations.sort(([a], [b]) => b - a).slice(0, 12)) {
    yield `${(ms / 1000).toFixed(1).padStart(7)}  ${name}\n`
  }
}
