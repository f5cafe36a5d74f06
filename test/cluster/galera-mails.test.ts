import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readConfig } from '../../src/config/config.ts'
import { openStore } from '../../src/open-store.ts'
import { noEvents } from '../../src/store/events.ts'
import { sessionSecret } from '../helper/databases.ts'
import { skipUnlessInCi } from '../helper/engines.ts'
import { startGalera } from '../helper/galera.ts'
import { defer } from '../helper/scope.ts'
import { freshDatabase } from '../helper.ts'

const MAILS = 300
const TIME_MS = 60_000

test('each mail is one web server’s, of two on both nodes of a Galera cluster that reach for it at once', async t => {
  const nodes = await startGalera(t)
  const missing = skipUnlessInCi(nodes ? undefined : 'this MariaDB has no Galera')
  if (!nodes) return t.skip(missing)
  const database = await freshDatabase(t, 'mariadb', { server: nodes[0] })
  const stores = await Promise.all(
    nodes.map(async node => {
      const env = database.envThrough(Number(new URL(node).port))
      const store = await openStore(readConfig({ ...env, SESSION_SECRET: sessionSecret }), noEvents)
      defer(t, () => store.dialect.close(0))
      return store
    })
  )
  const now = Date.now()
  await database.query(
    `insert into mails (id, account_id, kind, language, queued_at, due_at, tries)
     select concat('m', seq), 1, 'password', 'pt', ${now}, ${now}, 0 from seq_1_to_${MAILS}`
  )
  const seen = await Promise.all(stores.map(({ mails, begin }) => mails.due(begin(TIME_MS), now, MAILS)))
  const taken = await Promise.all(
    stores.map(async ({ mails, begin }, node) => {
      const mine: string[] = []
      assert.equal(seen[node]?.length, MAILS)
      for (const mail of seen[node] ?? []) {
        const db = begin(TIME_MS)
        const isMine = await db.repeatable(() => mails.putOff(db, mail, { dueAt: now + TIME_MS, tries: 1 }))
        if (isMine) mine.push(mail.id)
      }
      return mine
    })
  )
  const all = taken.flat()
  assert.equal(all.length, MAILS)
  assert.equal(new Set(all).size, MAILS)
})
