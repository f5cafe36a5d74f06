// Usage: repeat.ts URL COUNT [ADDRESS…]. Sends COUNT sequential requests, each on a new connection, from each given IP
// address of this host. Prints as JSON which server handled each.
import { SimulatedBrowser } from './browser.ts'

const [target = '', count = '10', ...addresses] = process.argv.slice(2)
const url = new URL(target)
const results: { status: number; server: string; from?: string }[] = []
for (const from of addresses.length > 0 ? addresses : [undefined]) {
  const browser = new SimulatedBrowser(url.origin, false, from)
  for (let sent = 0; sent < Math.min(1000, Number(count)); sent += 1) {
    const response = await browser.get(url.pathname, { accept: 'application/json', timeoutMs: 5_000 })
    results.push({ status: response.status, server: String(response.headers['x-served-by'] ?? ''), from })
  }
}
console.log(JSON.stringify(results))
