import { createWriteStream } from 'node:fs'
import { createInterface } from 'node:readline'
import type { LiveUpdateRecord, RequestRecord, ShopperWorkloadOptions } from '../workload/history.ts'
import type { LabCluster } from './lab.ts'
import { WORKLOAD_END_TIMEOUT_MS, WORKLOAD_SIGN_IN_TIMEOUT_MS } from './timeouts.ts'
import { awaitOrUndefinedOnTimeout } from './waiting.ts'

/**
 * Starts the workload on the client host, and resolves when every customer has signed in.
 * @param file the file to which each record is appended
 * @returns a function that stops the workload: customers finish their current action and read their final lists
 * @throws Error with the workload's stderr if the customers could not sign in
 */
export async function startWorkloadProcess(
  lab: LabCluster,
  options: ShopperWorkloadOptions,
  file: string,
  onRecord: (record: RequestRecord | LiveUpdateRecord) => void
): Promise<() => Promise<void>> {
  const child = lab.spawnOnHost('client', ['node', '/lab/workload/main.ts', JSON.stringify(options)])
  if (!child.stdout) throw new Error('the workload has no output')
  const historyFile = createWriteStream(file, { flags: 'a' })
  let stderr = ''
  child.stderr?.on('data', chunk => {
    stderr += chunk
  })
  const ended = new Promise<number | null>(resolve => child.on('close', resolve))
  const lines = createInterface({ input: child.stdout })
  const linesRead = new Promise<void>(resolve => lines.once('close', resolve))
  const ready = new Promise<'ready'>(resolve => {
    lines.on('line', text => {
      const record = parseWorkloadLine(text)
      if (!record) return
      if ('ready' in record) return resolve('ready')
      onRecord(record)
      historyFile.write(`${text}\n`)
    })
  })
  const end = async () => {
    child.stdin?.end()
    const code = await awaitOrUndefinedOnTimeout(WORKLOAD_END_TIMEOUT_MS, ended)
    if (code === undefined) child.kill('SIGKILL')
    else await linesRead
    await new Promise<void>(resolve => historyFile.end(() => resolve()))
    if (code !== 0) throw new Error(`the workload failed (${code ?? 'timed out'}): ${stderr.trim().slice(-500)}`)
  }
  if ((await awaitOrUndefinedOnTimeout(WORKLOAD_SIGN_IN_TIMEOUT_MS, Promise.race([ready, ended]))) === 'ready')
    return end
  await end().catch(() => undefined)
  throw new Error(`the customers could not sign in: ${stderr.trim().slice(-500) || 'timed out'}`)
}

/**
 * Returns undefined for a line that was truncated because the client host died. Stopping the workload reports that
 * failure.
 */
function parseWorkloadLine(text: string): RequestRecord | LiveUpdateRecord | { ready: true } | undefined {
  try {
    return JSON.parse(text) as RequestRecord | LiveUpdateRecord | { ready: true }
  } catch {
    return undefined
  }
}
