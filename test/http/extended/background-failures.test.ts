import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSignedInClient, createTestApiToken, eventually, setUpSuiteSite, TestClient } from '../../helper.ts'

describe('failed background writes', () => {
  const site = setUpSuiteSite('sqlite', { mail: true })

  const failUpdates = (table: string) =>
    site.database.query(`create trigger no_${table} before update on ${table} begin select raise(abort, 'no'); end`)
  const waitForWarning = (message: string) =>
    eventually(() => assert.ok(site.server.logs.some(line => line.includes('"level":40') && line.includes(message))))

  test('logs a warning if a session’s last use cannot be recorded', async t => {
    const ana = await createSignedInClient(t, site.server)
    await site.database.query('update sessions set last_seen_at = 1')
    await failUpdates('sessions')
    assert.equal((await ana.get('/conta')).status, 200)
    await waitForWarning('failed to record session activity')
  })

  test('logs a warning if a queued mail cannot be claimed', async t => {
    const ana = await createSignedInClient(t, site.server)
    await failUpdates('mails')
    await ana.post('/recuperar', { email: ana.account.email })
    await waitForWarning('failed to access the mail queue')
  })

  test('logs a warning if a token’s last use cannot be recorded', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const api = new TestClient(t, site.server, await createTestApiToken(site, account.email, 'read')).api
    await failUpdates('tokens')
    assert.equal((await api.get('/lists')).status, 200)
    await waitForWarning('failed to record token use')
  })
})
