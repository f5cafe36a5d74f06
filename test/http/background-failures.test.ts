import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { siteWithMail } from '../helper/mailbox.ts'
import { eventually, Program, signedIn, tokenFor } from '../helper.ts'

describe('the log warns when the database refuses', () => {
  const site = siteWithMail('sqlite')

  const refuseUpdates = (table: string) =>
    site.database.query(`create trigger no_${table} before update on ${table} begin select raise(abort, 'no'); end`)
  const warned = (message: string) =>
    eventually(() => assert.ok(site.server.logs.some(line => line.includes('"level":40') && line.includes(message))))

  test('to note that a session was used', async t => {
    const ana = await signedIn(t, site.server)
    await site.database.query('update sessions set last_seen_at = 1')
    await refuseUpdates('sessions')
    assert.equal((await ana.get('/conta')).status, 200)
    await warned('a session was not touched')
  })

  test('to hand out a mail', async t => {
    const ana = await signedIn(t, site.server)
    await refuseUpdates('mails')
    await ana.post('/recuperar', { email: ana.account.email })
    await warned('the mails to be sent could not be read or written')
  })

  test('to note that a token was used', async t => {
    const { account } = await signedIn(t, site.server)
    const program = new Program(site.server, await tokenFor(site, account.email, 'read'))
    await refuseUpdates('tokens')
    assert.equal((await program.get('/lists')).status, 200)
    await warned('the use of a token was not noted')
  })
})
