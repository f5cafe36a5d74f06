// Usage: get.ts URL [ACCEPT [HEADERS]]. Sends one request from the client host and prints the response as JSON. HEADERS
// is a JSON object. The URL may include a user name and password.
import { SimulatedBrowser } from './browser.ts'

const url = new URL(process.argv[2] ?? '')
const startedAt = performance.now()
const response = await new SimulatedBrowser(url.origin, false).get(url.pathname + url.search, {
  accept: process.argv[3] ?? 'text/html',
  authorization: url.username
    ? `Basic ${Buffer.from(`${url.username}:${url.password}`).toString('base64')}`
    : undefined,
  headers: JSON.parse(process.argv[4] ?? '{}') as Record<string, string>,
  timeoutMs: 5_000
})
console.log(JSON.stringify({ ...response, ms: Math.round(performance.now() - startedAt) }))
