import assert from 'node:assert/strict'
import { before } from 'node:test'
import type { Store } from '../../src/open-store.ts'
import type { DbSession } from '../../src/store/db-session.ts'
import { createTestDatabase, TEST_SESSION_SECRET, type TestDatabase } from './databases.ts'
import type { TestDatabaseEngine } from './engines.ts'
import { createSuiteCleanupScope } from './scope.ts'

export interface TwoDbStoresFixture {
  database: TestDatabase
  /** Two stores on one database, like those of two web servers. */
  stores: [Store, Store]
  dbSessions: [DbSession, DbSession]
  addAccount(): Promise<number>
}

/** Sets up two stores on one database for a suite. The fields are filled in before its first test. */
export function setUpTwoDbStoresFixture(engine: TestDatabaseEngine): TwoDbStoresFixture {
  const scope = createSuiteCleanupScope()
  const fixture = {} as TwoDbStoresFixture
  before(async () => {
    const [{ readConfig }, { openStore }, { NOOP_STORE_EVENTS }, { migrate }] = await Promise.all([
      import('../../src/config/config.ts'),
      import('../../src/open-store.ts'),
      import('../../src/store/events.ts'),
      import('../../src/store/migrations/migrate.ts')
    ])
    const database = await createTestDatabase(scope, engine)
    const config = readConfig({ ...database.env, SESSION_SECRET: TEST_SESSION_SECRET })
    const stores: [Store, Store] = [
      await openStore(config, NOOP_STORE_EVENTS),
      await openStore(config, NOOP_STORE_EVENTS)
    ]
    for (const store of stores) scope.after(() => store.dialect.close(0))
    if (engine === 'sqlite') await migrate(stores[0].dialect)
    const dbSessions: [DbSession, DbSession] = [stores[0].createSession(120_000), stores[1].createSession(120_000)]
    let accountCount = 0
    const addAccount = async () => {
      const emailKey = `a${++accountCount}@example.org`
      await stores[0].accounts.add(dbSessions[0], { name: 'Ana', email: emailKey, emailKey, password: '!' })
      const account = await stores[0].accounts.findByEmailKey(dbSessions[0], emailKey)
      assert.ok(account)
      return account.id
    }
    Object.assign(fixture, { database, stores, dbSessions, addAccount })
  })
  return fixture
}
