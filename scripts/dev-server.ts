// Runs one server process for `npm run dev`, and prints its log.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'

/** After this long, a stopping server is killed, because it may be in an endless loop. */
const STOP_TIMEOUT_MS = 3000
/** An error in a template names the build's copy. Without this part, the path is that of the file to edit. */
const BUILD_FOLDER = /\.dev-data[\\/]build-\d+[\\/]/g

/** Prints a line of the server's output. A logged error's stack is taken out of the JSON, so that it is readable. */
function printLogLine(line: string): void {
  try {
    const entry = JSON.parse(line)
    const stacks: string[] = []
    for (let error = entry.err; error?.stack; error = error.cause) {
      stacks.push(error.stack.replace(BUILD_FOLDER, ''))
      error.stack = undefined
    }
    console.log([JSON.stringify(entry), ...stacks].join('\n'))
  } catch {
    console.log(line)
  }
}

/**
 * Runs the server until `signal` is aborted, and calls `onListening` once it is up. The process has ended on return.
 * @throws if the server exits by itself, or if `onListening` throws
 */
export async function runDevServer(
  { cliPath, env, signal }: { cliPath: string; env: NodeJS.ProcessEnv; signal: AbortSignal },
  onListening: () => Promise<void>
): Promise<void> {
  signal.throwIfAborted()
  const server = spawn(process.execPath, ['--enable-source-maps', cliPath, 'serve'], {
    env,
    stdio: ['ignore', 'pipe', 'inherit']
  })
  const kill = () => server.kill('SIGKILL')
  process.once('exit', kill)
  const closed = once(server, 'close')
  try {
    await new Promise((resolve, reject) => {
      signal.addEventListener('abort', resolve)
      closed.then(([code, exitSignal]) => reject(new Error(`The server exited with ${code ?? exitSignal}.`)), reject)
      createInterface(server.stdout).on('line', line => {
        if (line.startsWith('carrinho listens on ')) onListening().catch(reject)
        else printLogLine(line)
      })
    })
  } finally {
    server.kill()
    const timer = setTimeout(kill, STOP_TIMEOUT_MS)
    await closed
    clearTimeout(timer)
    process.off('exit', kill)
  }
}
