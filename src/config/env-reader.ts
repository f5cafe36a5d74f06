import { existsSync } from 'node:fs'
import { isIP } from 'node:net'
import { readSecretFile, SECRET_VARIABLES } from './secret-files.ts'

export type EnvVariables = Record<string, string | undefined>

/** Reads typed values from environment variables and collects the problems, so that all are reported at once. */
export class EnvReader {
  readonly problems: string[] = []
  readonly #env: EnvVariables
  readonly #secretFiles = new Map<string, 'loaded' | 'rejected'>()

  constructor(env: EnvVariables) {
    this.#env = { ...env }
  }

  /** Sets each secret variable that has a `NAME_FILE` from that file. If the file is rejected, the variable is unset. */
  loadSecretFiles(): void {
    for (const name of SECRET_VARIABLES) {
      const path = this.text(`${name}_FILE`)
      if (path === undefined) continue
      const result =
        this.text(name) === undefined
          ? readSecretFile(path)
          : ({ status: 'rejected', problem: `${name} is set too, expects only one of them` } as const)
      if (result.status === 'rejected') this.fail(`${name}_FILE: ${result.problem}`)
      this.#env[name] = result.status === 'loaded' ? result.value : undefined
      this.#secretFiles.set(name, result.status)
    }
  }

  /**
   * Records a problem. `message` must begin with the variable's name and a colon. A value from a file is reported as
   * `NAME_FILE`, and a variable whose file was rejected is not reported again.
   */
  fail(message: string): void {
    const [name = ''] = message.split(':')
    const file = this.#secretFiles.get(name)
    if (file === 'rejected') return
    const isQuoted = /^\s*(["']).*\1\s*$/s.test(this.#env[name] ?? '')
    const quotesHint = file ? '' : ", which systemd takes off and docker's --env-file does not"
    const problem = isQuoted ? `: is in quotes${quotesHint}, expects it without` : message.slice(name.length)
    this.problems.push(`${file ? `${name}_FILE` : name}${problem}`)
  }

  /** Whether the variable is in the environment, even with an empty value. */
  isDefined(name: string): boolean {
    return this.#env[name] !== undefined
  }

  text(name: string): string | undefined {
    const value = this.#env[name]?.trim()
    return value === '' ? undefined : value
  }

  /** Reads a password. It is not trimmed, except for the final line break of a value that came from a file. */
  password(name: string): string | undefined {
    return this.#env[name]?.replace(/\r?\n$/, '')
  }

  /**
   * Reads a path. Rejects one that begins with ~ or a quote, unless it exists: an earlier release may have created that
   * folder and stored data in it.
   */
  path(name: string): string | undefined {
    const value = this.text(name)
    if (value !== undefined && /^["'~]/.test(value) && !existsSync(value)) {
      this.fail(`${name}: got ${quoteEnvValueForError(value)}, expects a path without ~, which only shells know`)
    }
    return value
  }

  integer(name: string, fallback: number, min: number, max: number): number {
    const value = this.text(name)
    if (value === undefined) return fallback
    if (/^\d{1,15}$/.test(value) && Number(value) >= min && Number(value) <= max) return Number(value)
    this.fail(`${name}: got ${quoteEnvValueForError(value)}, expects a whole number from ${min} to ${max}`)
    return fallback
  }

  oneOf<T extends string>(name: string, fallback: T, allowed: readonly T[]): T {
    const value = this.text(name)
    if (value === undefined) return fallback
    const found = allowed.find(option => option === value.toLowerCase())
    if (found) return found
    this.fail(`${name}: got ${quoteEnvValueForError(value)}, expects ${allowed.join(', ')}`)
    return fallback
  }
}

export const quoteEnvValueForError = (value: string) =>
  JSON.stringify(value.length > 80 ? `${value.slice(0, 80)}…` : value)

/** Quotes a URL for an error message, but hides one that may contain a password. */
export const quoteUrlHidingCredentials = (value: string) =>
  value.includes('@') ? 'one with a user name' : quoteEnvValueForError(value)

export const isIpAddress = (text: string) => isIP(text) !== 0
export const isHostNameOrIpAddress = (text: string) =>
  isIpAddress(text) || /^[a-z0-9_]([a-z0-9._-]{0,251}[a-z0-9_])?$/i.test(text)
