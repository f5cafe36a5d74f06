import { resolve } from 'node:path'

/** A reporter for node's test runner: what took the longest, for whoever wants to shorten the tests. */
export default async function* reportSlowest(events) {
  const durations = []
  for await (const { type, data } of events) {
    // A file's process is told, too, as a test that has its name.
    const isFile = resolve(data?.name ?? '') === data?.file
    if (type === 'test:complete' && data.nesting === 0 && !isFile) durations.push([data.details.duration_ms, data.name])
  }
  if (durations.length < 2) return
  yield '\nSlowest tests, in seconds:\n'
  for (const [ms, name] of durations.sort(([a], [b]) => b - a).slice(0, 12)) {
    yield `${(ms / 1000).toFixed(1).padStart(7)}  ${name}\n`
  }
}
