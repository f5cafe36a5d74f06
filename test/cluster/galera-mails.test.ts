import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startTestGaleraCluster } from '../helper/galera.ts'
import { createTestDatabase, openTestStore, skipUnlessInCi } from '../helper.ts'

const MAIL_COUNT = 300
const TIMEOUT_MS = 60_000

test('each mail is claimed once when web servers on two Galera nodes compete for it', async t => {
  const nodes = await startTestGaleraCluster(t)
  const skipReason = skipUnlessInCi(nodes ? undefined : 'this MariaDB has no Galera')
  if (!nodes) return t.skip(skipReason)
  const database = await createTestDatabase(t, 'mariadb', { server: nodes[0] })
  const stores = await Promise.all(
    nodes.map(async node => {
      const env = database.envWithPort(Number(new URL(node).port))
      const store = await openTestStore(t, env)
      return store
    })
  )
  const now = Date.now()
  await database.query(
    `insert into mails (id, account_id, kind, language, queued_at, due_at, tries)
     select concat('m', seq), 1, 'password', 'pt', ${now}, ${now}, 0 from seq_1_to_${MAIL_COUNT}`
  )
  const dueByNode = await Promise.all(
    stores.map(({ mails, createSession }) => mails.listDue(createSession(TIMEOUT_MS), now, MAIL_COUNT))
  )
  const claimedByNode = await Promise.all(
    stores.map(async ({ mails, createSession }, node) => {
      const claimed: string[] = []
      assert.equal(dueByNode[node]?.length, MAIL_COUNT)
      for (const mail of dueByNode[node] ?? []) {
        const db = createSession(TIMEOUT_MS)
        const isClaimed = await db.withRetry(() => mails.reschedule(db, mail, { dueAt: now + TIMEOUT_MS, tries: 1 }))
        if (isClaimed) claimed.push(mail.id)
      }
      return claimed
    })
  )
  const all = claimedByNode.flat()
  assert.equal(all.length, MAIL_COUNT)
  assert.equal(new Set(all).size, MAIL_COUNT)
})
