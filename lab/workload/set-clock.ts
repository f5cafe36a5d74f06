// Usage: set-clock.ts MS. Sets the clock of this host's web server ahead by MS milliseconds; 0 resets it. All
// containers share the kernel's clock, so this replaces `Date` inside the server through Node's inspector, which
// SIGUSR1 opens.
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'

const INSPECTOR_URL = 'http://127.0.0.1:9229/json/list'

const buildClockScript = (aheadMs: number) => `{
  globalThis.RightDate ??= Date
  const now = () => RightDate.now() + ${aheadMs}
  globalThis.Date = ${aheadMs} === 0 ? RightDate : class Date extends RightDate {
    constructor(...parts) { super(...(parts.length > 0 ? parts : [now()])) }
    static now() { return now() }
  }
  process.getBuiltinModule('node:inspector').close()
}`

const serverPid = readdirSync('/proc').find(
  entry => /^\d+$/.test(entry) && /\0dist\/cli\.js\0serve\0/.test(readFileSync(`/proc/${entry}/cmdline`, 'utf8'))
)
if (!serverPid) throw new Error('no web server is running on this host')
process.kill(Number(serverPid), 'SIGUSR1')
let targets: { webSocketDebuggerUrl: string }[] = []
for (let tries = 0; targets.length === 0 && tries < 50; tries += 1) {
  await sleep(50)
  targets = await fetch(INSPECTOR_URL).then(
    response => response.json() as Promise<typeof targets>,
    () => []
  )
}
const [target] = targets
if (!target) throw new Error('the web server did not open its inspector')
const socket = new WebSocket(target.webSocketDebuggerUrl)
await new Promise(resolve => socket.addEventListener('open', resolve))
socket.send(
  JSON.stringify({
    id: 1,
    method: 'Runtime.evaluate',
    params: { expression: buildClockScript(Number(process.argv[2])) }
  })
)
await new Promise(resolve => socket.addEventListener('close', resolve))
