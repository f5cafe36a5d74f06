import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { Store } from '../../src/open-store.ts'
import type { DbSession } from '../../src/store/db-session.ts'
import type { StoreEventListener } from '../../src/store/events.ts'
import { TEST_SESSION_SECRET, type TestDatabase } from './databases.ts'
import type { TestEnvVariables } from './processes.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

/** Opens a store in this process, without migrating its database. */
export async function openTestStore(
  t: TestCleanupScope,
  env: TestEnvVariables,
  events: Partial<StoreEventListener> = {}
): Promise<Store> {
  const [{ readConfig }, { openStore }, { NOOP_STORE_EVENTS }] = await Promise.all([
    import('../../src/config/config.ts'),
    import('../../src/open-store.ts'),
    import('../../src/store/events.ts')
  ])
  const config = readConfig({ ...env, SESSION_SECRET: TEST_SESSION_SECRET })
  const store = await openStore(config, { ...NOOP_STORE_EVENTS, ...events }, { mayCreate: true })
  registerTestCleanup(t, () => store.dialect.close(0))
  return store
}

/** Creates an account that cannot log in, and returns its id. */
export async function addTestAccount(store: Store, emailKey = `${randomUUID()}@example.org`): Promise<number> {
  const db = store.createSession(120_000)
  await store.accounts.add(db, { name: 'Ana', email: emailKey, emailKey, password: '!' })
  const account = await store.accounts.findByEmailKey(db, emailKey)
  assert.ok(account)
  return account.id
}

export interface TwoTestStores {
  stores: [Store, Store]
  dbSessions: [DbSession, DbSession]
  addAccount(): Promise<number>
}

export async function openTwoTestStores(t: TestCleanupScope, { engine, env }: TestDatabase): Promise<TwoTestStores> {
  const [first, second] = [await openTestStore(t, env), await openTestStore(t, env)]
  if (engine === 'sqlite') await (await import('../../src/store/migrations/migrate.ts')).migrate(first.dialect)
  return {
    stores: [first, second],
    dbSessions: [first.createSession(120_000), second.createSession(120_000)],
    addAccount: () => addTestAccount(first)
  }
}
