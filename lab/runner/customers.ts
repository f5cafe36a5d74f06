import { createWriteStream } from 'node:fs'
import { createInterface } from 'node:readline'
import type { Heard, Line, WorkloadOptions } from '../workload/history.ts'
import type { Lab } from './lab.ts'
import { CUSTOMERS_READY, WORKLOAD_END } from './timeouts.ts'
import { within } from './waiting.ts'

/**
 * Starts the workload on the client's machine, and returns when every customer has signed in.
 * @param file to which each line that it writes is added
 * @returns ends it: customers finish what they are doing and read their lists for the last time
 * @throws Error with what the workload said, when they could not sign in
 */
export async function startCustomers(
  lab: Lab,
  options: WorkloadOptions,
  file: string,
  take: (line: Line | Heard) => void
): Promise<() => Promise<void>> {
  const child = lab.spawnIn('client', ['node', '/lab/workload/main.ts', JSON.stringify(options)])
  if (!child.stdout) throw new Error('the workload has no output')
  const copy = createWriteStream(file, { flags: 'a' })
  let complaints = ''
  child.stderr?.on('data', chunk => {
    complaints += chunk
  })
  const ended = new Promise<number | null>(resolve => child.on('close', resolve))
  const lines = createInterface({ input: child.stdout })
  const linesRead = new Promise<void>(resolve => lines.once('close', resolve))
  const ready = new Promise<'ready'>(resolve => {
    lines.on('line', text => {
      const line = readLine(text)
      if (!line) return
      if ('ready' in line) return resolve('ready')
      take(line)
      copy.write(`${text}\n`)
    })
  })
  const end = async () => {
    child.stdin?.end()
    const code = await within(WORKLOAD_END, ended)
    if (code === undefined) child.kill('SIGKILL')
    else await linesRead
    await new Promise<void>(resolve => copy.end(() => resolve()))
    if (code !== 0)
      throw new Error(`the workload did not end well (${code ?? 'too slow'}): ${complaints.trim().slice(-500)}`)
  }
  if ((await within(CUSTOMERS_READY, Promise.race([ready, ended]))) === 'ready') return end
  await end().catch(() => undefined)
  throw new Error(`the customers could not sign in: ${complaints.trim().slice(-500) || 'no answer in time'}`)
}

/** Undefined for what was cut off in the middle, because the client's machine went away: the workload's end says so. */
function readLine(text: string): Line | Heard | { ready: true } | undefined {
  try {
    return JSON.parse(text) as Line | Heard | { ready: true }
  } catch {
    return undefined
  }
}
