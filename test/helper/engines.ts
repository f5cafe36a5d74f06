import { describe } from 'node:test'
import { isQuickRun } from './quick-run.ts'

/** Where nothing may be skipped: `npm run test:all` of CI. */
const isFullCiRun = Boolean(process.env.CI) && !isQuickRun

export type Engine = 'sqlite' | 'mariadb' | 'postgres'

export const adminUrls: Record<Engine, string | undefined> = {
  sqlite: 'embedded',
  mariadb: process.env.CARRINHO_TEST_MARIADB,
  postgres: process.env.CARRINHO_TEST_POSTGRES
}

export interface EngineInfo {
  engine: Engine
  /** Why it cannot be tested here; undefined when it can. */
  skip: string | undefined
}

const ENGINE_NAMES: Engine[] = ['sqlite', 'mariadb', 'postgres']

export const engines: EngineInfo[] = ENGINE_NAMES.map(engine => ({
  engine,
  skip: skipReasonIfUnset(adminUrls[engine], `CARRINHO_TEST_${engine.toUpperCase()}`)
}))

function skipReasonIfUnset(value: string | undefined, variable: string): string | undefined {
  if (value) return undefined
  const reason = `${variable} is not set: run it with \`npm test\`, which starts the servers`
  if (isFullCiRun) throw new Error(reason)
  return reason
}

/** Why something cannot be tested on this machine, if it cannot; where nothing may be skipped that is an error. */
export function skipUnlessInCi(reason: string | undefined): string | undefined {
  if (reason !== undefined && isFullCiRun) throw new Error(reason)
  return reason
}

const skipWithoutVariable = (variable: string) => skipReasonIfUnset(process.env[variable], variable)
export const skipWithoutHaproxy = () => skipWithoutVariable('CARRINHO_TEST_HAPROXY')
export const skipWithoutProxy = (name: string) => skipWithoutVariable(`CARRINHO_TEST_${name.toUpperCase()}`)

/** `npm test` runs on the embedded database alone: whatever keeps to the store's contract does the same with each. */
const skippedInQuickRun = isQuickRun ? ENGINE_NAMES.slice(1) : []

/** One suite per engine, skipped with its reason where the engine is not at hand. */
export function forEachEngine(
  title: string,
  suite: (engine: Engine) => void,
  only: Engine[] = ENGINE_NAMES,
  skipped: Engine[] = skippedInQuickRun
): void {
  for (const { engine, skip } of engines) {
    if (!only.includes(engine)) continue
    const reason = skipped.includes(engine) ? 'only with npm run test:all' : skip
    describe(`${title} (${engine})`, { skip: reason ?? false }, () => suite(engine))
  }
}

/** The same, and with `npm test`, too: for that contract. */
export const forEveryEngine = (title: string, suite: (engine: Engine) => void): void =>
  forEachEngine(title, suite, ENGINE_NAMES, [])
