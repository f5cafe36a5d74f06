import type { ChildProcess } from 'node:child_process'

/** A running web server, in a child process or in the test's own. */
export interface TestServer {
  url: string
  port: number
  name: string
  process: ChildProcess
  /** The lines of standard output and standard error, in order of arrival. */
  logs: string[]
  /** Resolves with the exit code, or null if a signal ended the process. */
  exited: Promise<number | null>
  /** Sends a signal (SIGTERM by default), and resolves with the exit code. */
  stop(signal?: NodeJS.Signals): Promise<number | null>
  kill(): Promise<void>
}
