import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pruneExpiredData } from '../../src/pruning.ts'
import { DAY_MS } from '../../src/shared/time.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('revoked sessions', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const getStore = () => site.stores[0]
  const createDb = () => getStore().createSession(60_000)
  const findRevoked = (idHashes: string[]) => getStore().sessions.findRevoked(createDb(), idHashes)

  async function addAccountWithSessions(count: number) {
    const accountId = await site.addAccount()
    const idHashes = Array.from({ length: count }, (_, n) => `${accountId}-${n}`)
    const times = { createdAt: 1, lastSeenAt: 1, expiresAt: Date.now() + DAY_MS }
    await createDb().transaction(async tx => {
      for (const idHash of idHashes)
        await getStore().sessions.add(tx, { idHash, accountId, ...times, madeOn: 'web01', userAgent: '', address: '' })
    })
    return { accountId, idHashes }
  }

  test('are all recorded, also by two requests at once, except the one that stays', async () => {
    const { accountId, idHashes } = await addAccountWithSessions(120)
    const [kept, ...others] = idHashes
    await Promise.all(
      [createDb(), createDb()].map(db => db.withRetry(() => getStore().sessions.removeAll(db, accountId, kept)))
    )
    assert.deepEqual((await findRevoked(idHashes)).sort(), others.sort())
  })

  test("are not recorded if the caller's transaction is rolled back", async () => {
    const { accountId, idHashes } = await addAccountWithSessions(1)
    const failing = createDb().transaction(async tx => {
      await getStore().sessions.removeAll(tx, accountId)
      throw new Error('a later step failed')
    })
    await assert.rejects(failing, /a later step failed/)
    assert.deepEqual(await findRevoked(idHashes), [])
  })

  test('do not include the rows of the write probe', async () => {
    await getStore().probeWrite(createDb())
    assert.deepEqual(await site.database.query("select * from revoked_sessions where id_hash like 'trial%'"), [])
  })

  test('are pruned once no browser can still have their cookies', async () => {
    const { accountId, idHashes } = await addAccountWithSessions(1)
    await getStore().sessions.removeAll(createDb(), accountId)
    await pruneExpiredData(getStore(), Date.now() + 399 * DAY_MS)
    assert.deepEqual(await findRevoked(idHashes), idHashes)
    await pruneExpiredData(getStore(), Date.now() + 401 * DAY_MS)
    assert.deepEqual(await findRevoked(idHashes), [])
  })
})
