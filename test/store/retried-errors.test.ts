import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  addTestAccount,
  addTestItemViaChangeLog,
  buildTestItemContent,
  createTestDatabase,
  forEachEngine,
  openTestStore
} from '../helper.ts'

/**
 * Statements for a trigger that fails every other insert with this error code. It counts with a sequence, which is not
 * rolled back.
 */
const failOnceTriggers = {
  mariadb: (code: string) => [
    'create or replace sequence tries',
    `create or replace trigger refuse before insert on compras for each row begin
       if nextval(tries) % 2 = 1 then signal sqlstate 'HY000' set mysql_errno = ${code}; end if; end`
  ],
  postgres: (code: string) => [
    'drop sequence if exists tries',
    'create sequence tries',
    `create or replace function refuse() returns trigger language plpgsql as $$ begin
       if nextval('tries') % 2 = 1 then raise exception 'refused' using errcode = '${code}'; end if; return new; end $$`,
    'create or replace trigger refuse before insert on compras for each row execute function refuse()'
  ]
}

const RETRYABLE_CODES = {
  mariadb: ['1243', '1615', '1412', '1637', '1689', '1159', '1927', '1053'],
  postgres: ['57P05', '57000', '25P04', '25P03', '08P01', '57P01', '26000']
}

forEachEngine(
  'a change',
  engine => {
    assert.ok(engine !== 'sqlite')

    test('is retried and applied once after a lost connection or an invalidated prepared statement', async t => {
      const database = await createTestDatabase(t, engine)
      const retried: string[] = []
      const store = await openTestStore(t, { ...database.env, DB_POOL: '1' }, { retried: cause => retried.push(cause) })
      const accountId = await addTestAccount(store)
      const db = () => store.createSession(20_000)
      for (const [index, code] of RETRYABLE_CODES[engine].entries()) {
        for (const statement of failOnceTriggers[engine](code)) await database.query(statement)
        const change = { actorId: accountId, key: code, digest: 'd', at: 1 }
        await addTestItemViaChangeLog(store, db(), change, buildTestItemContent({ shop: code }))
        assert.equal(retried.pop(), code)
        assert.equal((await store.items.findNewestOnFirstList(db(), accountId, 20)).length, index + 1, code)
      }
    })
  },
  { only: ['mariadb', 'postgres'] }
)
