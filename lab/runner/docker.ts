import { spawn } from 'node:child_process'
import { LAB_COMMAND_TIMEOUT_MS } from './timeouts.ts'

export interface DockerCommandOptions {
  timeoutMs?: number
  env?: Record<string, string>
  /** Called with each line of standard error as it arrives. */
  onLine?: (line: string) => void
  /** Appends standard error to the result, which is needed for a host's logs. */
  withStderr?: boolean
  /** Interrupts the command, as Ctrl-C would. */
  signal?: AbortSignal | undefined
}

export class DockerCommandError extends Error {
  readonly output: string

  constructor(command: string, output: string) {
    super(`${command}\n${output.trim().split('\n').slice(-8).join('\n')}`)
    this.output = output
  }
}

/**
 * Runs `docker` with `args` and returns its standard output.
 * @throws DockerCommandError if the command fails or times out
 */
export function runDocker(args: string[], options: DockerCommandOptions = {}): Promise<string> {
  return new Promise((resolve, reject) => {
    // Use a separate process group: Ctrl-C must reach the runner, which heals faults, but not the commands that it
    // heals them with.
    const child = spawn('docker', args, {
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...options.env }
    })
    let stdout = ''
    let stderr = ''
    const timer = setTimeout(() => child.kill('SIGKILL'), options.timeoutMs ?? LAB_COMMAND_TIMEOUT_MS)
    const interrupt = () => child.kill('SIGINT')
    options.signal?.addEventListener('abort', interrupt)
    const cleanUp = () => {
      clearTimeout(timer)
      options.signal?.removeEventListener('abort', interrupt)
    }
    child.stdout.on('data', chunk => {
      stdout += chunk
    })
    let pending = ''
    child.stderr.on('data', chunk => {
      stderr += chunk
      if (!options.onLine) return
      const lines = (pending + chunk).split(/[\r\n]+/)
      pending = lines.pop() ?? ''
      for (const line of lines) if (line.trim()) options.onLine(line.trim())
    })
    child.on('error', error => {
      cleanUp()
      reject(error)
    })
    child.on('close', code => {
      cleanUp()
      if (code === 0) resolve(options.withStderr ? stdout + stderr : stdout)
      else
        reject(
          new DockerCommandError(`docker ${args.join(' ')}${code === null ? ' (timed out)' : ''}`, stderr + stdout)
        )
    })
  })
}
