import assert from 'node:assert/strict'
import { readConfig } from '../../src/config/config.ts'
import { openStore, type Store } from '../../src/open-store.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { TEST_SESSION_SECRET } from './databases.ts'
import type { TestEnvVariables } from './processes.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

export interface StoreFixture {
  store: Store
  /** The account whose first list the tests write to. */
  accountId: number
  /** The cause of each retry of a database operation, in order. */
  retried: string[]
}

/** Opens a store with a pool of one connection, and creates an account in it. */
export async function createStoreFixture(t: TestCleanupScope, env: TestEnvVariables): Promise<StoreFixture> {
  const retried: string[] = []
  const config = readConfig({ ...env, SESSION_SECRET: TEST_SESSION_SECRET, DB_POOL: '1' })
  const store = await openStore(config, { ...NOOP_STORE_EVENTS, retried: cause => retried.push(cause) })
  registerTestCleanup(t, () => store.dialect.close(0))
  const db = store.createSession(20_000)
  const emailKey = 'ana@example.org'
  await store.accounts.add(db, { name: 'Ana', email: emailKey, emailKey, password: '!' })
  const account = await store.accounts.findByEmailKey(db, emailKey)
  assert.ok(account)
  return { store, accountId: account.id, retried }
}
