import { resolve } from 'node:path'
import { loginThrottle } from '../accounts/login/throttle.ts'
import { createPasswords } from '../accounts/passwords/hashing.ts'
import { signupForm } from '../accounts/schema.ts'
import { accountRules } from '../accounts/service.ts'
import { isScope, MAX_DAYS, parseDays, scopes } from '../accounts/tokens/schema.ts'
import { MAX_TOKENS, revokeAllTokens, tokenRules } from '../accounts/tokens/service.ts'
import { readDatabaseConfig } from '../config/config.ts'
import { liveMs } from '../config/heartbeat-intervals.ts'
import { translator } from '../i18n/index.ts'
import { liveFolders } from '../lists/pictures/folder-watch.ts'
import { openStore, type Store } from '../open-store.ts'
import { AppError, ConfigError, Refusal } from '../shared/errors.ts'
import type { FieldErrors } from '../shared/form-schema.ts'
import { release } from '../shared/release.ts'
import { hasControl, isLonger, isVisible, MAX_TEXT } from '../shared/text.ts'
import { advanceCounters } from '../store/after-restore.ts'
import { driverCode, isMissing, rootError } from '../store/errors.ts'
import { noEvents } from '../store/events.ts'
import { inspect, migrate, migrateIfNew } from '../store/migrations/migrate.ts'
import { countStuckLists } from '../store/migrations/stuck-lists.ts'

const print = (line: string) => process.stdout.write(`${line}\n`)
const warn = (line: string) => process.stderr.write(`${line}\n`)

export const migrateSchema = ({ afterRestore = false }: { afterRestore?: boolean }) =>
  withStore(async store => {
    const report = await migrate(store.dialect, warn)
    const { mended, applied, freed, heldBack, newer, version, adopted, renewed, keyless } = report
    for (const note of mended) print(`mended: ${note}`)
    for (const name of applied) print(`applied ${name}`)
    if (freed > 0) print(`freed ${freed} list(s) that refused every change`)
    if (adopted > 0) print(`adopted ${adopted} account(s)`)
    if (renewed > 0) print(`renewed the login key of ${renewed} account(s)`)
    if (keyless.length > 0) {
      const shown = keyless.slice(0, 20).join(', ')
      print(
        `cannot log in, as an older account has their e-mail or they have none: ${keyless.length} account(s), id_cliente ${shown}${keyless.length > 20 ? ', …' : ''}`
      )
    }
    for (const { name, serves, servers } of heldBack) {
      print(
        `held back ${name}, which serves releases from ${serves} on: ${servers.join(', ')} still serving; run carrinho migrate again when there is none (one that died counts for ${liveMs(store.dialect.engine) / 1000} s)`
      )
    }
    if (newer.length > 0) {
      print(
        `a newer release brought ${newer.join(', ')}, on which this one (${release}) can serve: the rest is left to it`
      )
    }
    if (afterRestore) {
      const { gap, warnings } = await advanceCounters(store.dialect, warn)
      for (const warning of warnings) warn(warning)
      print(`advanced ids and versions by ${gap}`)
    }
    print(`the schema is at version ${version}`)
  })

const DUMPS = { mysql: 'mariadb-dump --single-transaction', postgres: 'pg_dump --format=custom' }

/** Does not migrate first: a backup made before an upgrade has to keep the old schema. */
export async function backUpDatabase(target: string): Promise<void> {
  const { database } = readDatabaseConfig()
  if (database.engine !== 'sqlite') {
    throw new Refusal(
      `backup is for the embedded database, and DB_HOST names a server: use ${DUMPS[database.engine]} (see docs/operating.md)`,
      2
    )
  }
  const { backUp } = await import('../store/drivers/sqlite-file.ts')
  const path = resolve(target)
  const { bytes, accounts, items } = backUp(database.file, path)
  print(`wrote ${path}: ${bytes} bytes, ${accounts} account(s), ${items} item(s)`)
}

export const addUser = (email: string, name: string, password: string) =>
  onSchema(async store => {
    const value = checked({ name, email, password })
    const created = await rulesOf(store).create(store.begin(), value)
    if (!created) throw new Refusal(`there is an account with the e-mail ${value.email} already`)
    print(`created account ${created.account.id}`)
  })

export const setPassword = (email: string, password: string) =>
  onSchema(async store => {
    const value = checked({ name: 'unchanged', email, password })
    const result = await rulesOf(store).setPassword(store.begin(), email, value.password)
    if (result === 'unknown') throw new Refusal(`there is no account with the e-mail ${value.email}`)
    if (result !== 'set') throw mistakes({ password: result })
    print('the password is set, and the sessions of that account have ended')
    const { id } = await getAccount(store, email)
    const { length } = await tokenRules(store).list(store.begin(), id)
    if (length > 0) warn(`${length} API token(s) of that account are still valid (carrinho token revoke EMAIL)`)
  })

/** Prints nothing but the link on standard output, for scripts. */
export const makeResetLink = (email: string) =>
  onSchema(async store => {
    const token = await rulesOf(store).makeReset(store.begin(), email)
    if (token === undefined) throw new Refusal(`there is no account with the e-mail ${email}`)
    const { publicUrl } = readDatabaseConfig()
    if (publicUrl === undefined) warn('PUBLIC_URL is not set: put the address of the site before this')
    print(`${publicUrl ?? ''}/recuperar/${token}`)
  })

/** Prints nothing but the token, for scripts. */
export const addToken = (email: string, { scope, name, days }: { scope: string; name: string; days: string }) =>
  onSchema(async store => {
    const term = parseDays(days)
    const wrong = [
      ...(isScope(scope) ? [] : [`--scope: expects ${scopes.join(' or ')}`]),
      ...(term === undefined ? [`--days: expects a whole number from 0 (without end) to ${MAX_DAYS}`] : []),
      ...(isVisible(name) && !hasControl(name) && !isLonger(name, MAX_TEXT)
        ? []
        : [`--name: expects 1 to ${MAX_TEXT} characters`])
    ]
    if (wrong.length > 0 || !isScope(scope) || term === undefined) throw new Refusal(wrong.join('\n'), 2)
    const account = await getAccount(store, email)
    const made = await tokenRules(store).make(store.begin(), account.id, { name: name.trim(), scope, days: term })
    if (typeof made === 'string') throw new Refusal(`that account has ${MAX_TOKENS} tokens: revoke some on its page`)
    print(made.token)
  })

export const revokeTokens = (email: string): Promise<void> =>
  onSchema(async store => {
    const { id } = await getAccount(store, email)
    const db = store.begin()
    print(`revoked ${await db.repeatable(() => revokeAllTokens(store, db, id))} token(s)`)
  })

export const showStatus = () =>
  withStore(async store => {
    await migrateIfNew(store.dialect)
    const info = await store.dialect.nodeInfo(3000)
    print(`engine: ${store.dialect.engine} ${info.version}`)
    print(`node: ${info.node}`)
    print(`role: ${info.role}`)
    print(`cluster size: ${info.clusterSize}`)
    // A database user who may not see replication waits still gets the rest of the status.
    const slow = await store.dialect.findSlowNodes().catch(() => [])
    if (slow.length > 0) print(`all writes wait for a slow node: ${slow.join(', ')} (see docs/operating.md)`)
    const { obstacles } = await inspect(store.dialect)
    if (obstacles.length > 0) throw new Refusal(obstacles.join('\n'))
    const { found, known, problem, uncontracted } = await store.schema(store.begin())
    print(`schema version: ${found} (this release, ${release}, knows ${known})`)
    const now = Date.now()
    for (const server of await findServers(store, now)) {
      const seconds = Math.max(0, Math.round((now - server.seenAt) / 1000))
      const address = server.address || 'an address not known yet'
      print(`server: ${server.name}, release ${server.release}, at ${address}, seen ${seconds} s ago`)
    }
    for (const line of await folderLines(store)) print(line)
    if (problem !== undefined) throw new Refusal(problem)
    for (const name of uncontracted) print(`to be taken away by carrinho migrate, after older servers: ${name}`)
    const stuck = await store.dialect.migrator.inspect(countStuckLists)
    if (stuck > 0) print(`lists that refuse every change: ${stuck} (carrinho migrate)`)
    const { accounts, plaintext, withoutKey } = await store.accounts.count(store.begin())
    print(`accounts: ${accounts}`)
    if (plaintext > 0) {
      print(`accounts with a plaintext password, which cannot log in: ${plaintext} (carrinho user passwd EMAIL)`)
    }
    if (withoutKey > 0) {
      print(
        `accounts that cannot log in, as an older one has their e-mail or they are not adopted: ${withoutKey} (carrinho migrate)`
      )
    }
  })

/** The servers with a recent heartbeat, sorted by name; none where the schema has no such table yet. */
const findServers = async (store: Store, now: number) => {
  const servers = await store.servers.seenSince(store.begin(), now - liveMs(store.dialect.engine)).catch(error => {
    if (isMissing('table', error)) return []
    throw error
  })
  return servers.toSorted((a, b) => a.name.localeCompare(b.name))
}

/** Where pictures are kept: which servers have a folder for them, and which of them not the same one. */
async function folderLines(store: Store): Promise<string[]> {
  const { files, database } = readDatabaseConfig()
  if (database.engine === 'sqlite') return [`pictures: in ${files?.path}`]
  const folders = await liveFolders(store, store.begin()).catch(error => {
    if (isMissing('table', error)) return []
    throw error
  })
  if (folders.length === 0) return ['pictures: no server keeps any (FILES_DIR)']
  return folders.map(({ name, unseen }) =>
    unseen === ''
      ? `pictures: ${name} has the folder of the others`
      : `pictures: ${name} has not the folder of ${unseen.replaceAll(',', ', ')}: FILES_DIR has to be the same`
  )
}

/** For commands that need the tables of this release, and leave it to `migrate` and `serve` to bring them up to date. */
const onSchema = (work: (store: Store) => Promise<void>) =>
  withStore(async store => {
    await migrateIfNew(store.dialect)
    const { problem } = await store.schema(store.begin())
    if (problem !== undefined) throw new Refusal(problem)
    await work(store)
  })

async function withStore(work: (store: Store) => Promise<void>): Promise<void> {
  const config = readDatabaseConfig()
  const store = await openStore(config, noEvents)
  try {
    await work(store)
  } catch (error) {
    if (error instanceof Refusal || error instanceof ConfigError) throw error
    const cause = rootError(error)
    const reason = cause instanceof Error ? cause.message : String(cause)
    const place =
      config.database.engine === 'sqlite' ? config.database.file : `${config.database.host}:${config.database.port}`
    if (error instanceof AppError || driverCode(cause) !== undefined) throw new Refusal(`${place}: ${reason}`)
    throw new Refusal(reason)
  } finally {
    await store.dialect.close(0)
  }
}

const rulesOf = (store: Store) => accountRules(store, createPasswords(), loginThrottle(store), readDatabaseConfig())

async function getAccount(store: Store, email: string): Promise<{ id: number }> {
  const account = await rulesOf(store).find(store.begin(), email)
  if (!account) throw new Refusal(`there is no account with the e-mail ${email}`)
  return account
}

function checked(form: { name: string; email: string; password: string }) {
  const result = signupForm.check(form)
  if (result.ok) return result.value
  throw mistakes(result.errors)
}

function mistakes(errors: FieldErrors): Refusal {
  const t = translator('en')
  const lines = Object.entries(errors).map(([field, error]) => (error ? `${field}: ${t(error.key, error.params)}` : ''))
  return new Refusal(lines.join('\n'), 2)
}
