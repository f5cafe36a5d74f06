import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SITE_URL_IN_TEST_MAILS } from '../../helper/mailbox.ts'
import {
  createSignedInClient,
  generateAccountDetails,
  setUpSuiteSite,
  shareFirstListViaForms,
  TestClient
} from '../../helper.ts'

const NEW_PASSWORD = 'uma frase nova e comprida'

describe('notification mails', () => {
  const site = setUpSuiteSite('sqlite', { mail: true })

  const changeIdentity = async (
    client: TestClient,
    form: Record<string, string>,
    headers: Record<string, string> = {}
  ) => {
    await client.get('/conta')
    const shown = ['name', 'email', 'was_name', 'was_email'].map(name => [name, client.hidden(name) ?? ''])
    const response = await client.post('/conta/identidade', { ...Object.fromEntries(shown), ...form }, headers)
    assert.equal(response.status, 303)
  }

  test('a password change sends a mail in the request’s language, with a link to reset the password', async t => {
    for (const [language, subject] of [
      ['pt', 'A sua palavra-passe foi mudada'],
      ['en', 'Your password has been changed'],
      ['es', 'Tu contraseña se ha cambiado']
    ] as const) {
      const client = await createSignedInClient(t, site.server)
      const { email, password } = client.account
      await client.get('/conta')
      const form = { password, new_password: NEW_PASSWORD, new_password_again: NEW_PASSWORD }
      assert.equal((await client.post('/conta/password', form, { 'accept-language': language })).status, 303)
      const [mail] = await site.mailbox.waitForMails(email)
      assert.equal(mail?.headers.get('subject'), subject)
      assert.equal(mail?.headers.get('auto-submitted'), 'auto-generated')
      assert.ok(mail?.text.includes(`\n${SITE_URL_IN_TEST_MAILS}/recuperar\n`))
      assert.ok(mail?.html.includes(`href="${SITE_URL_IN_TEST_MAILS}/recuperar"`))
    }
  })

  test('an e-mail change notifies both addresses, and invalidates reset links sent to the old one', async t => {
    const client = await createSignedInClient(t, site.server)
    const { email: oldEmail, password } = client.account
    const anonymous = new TestClient(t, site.server)
    await anonymous.get('/recuperar')
    await anonymous.post('/recuperar', { email: oldEmail })
    const link = await site.mailbox.waitForResetLink(oldEmail)
    const email = generateAccountDetails().email
    await changeIdentity(client, { email, password })
    const [toNewAddress] = await site.mailbox.waitForMails(email)
    assert.equal(toNewAddress?.headers.get('subject'), 'Este é agora o e-mail da sua conta')
    const [, toOldAddress] = await site.mailbox.waitForMails(oldEmail, 2)
    assert.equal(toOldAddress?.headers.get('subject'), 'O e-mail da sua conta foi mudado')
    assert.ok(!toOldAddress?.text.includes(email))
    assert.equal((await anonymous.get(link)).status, 410)
  })

  test('no mail is sent for a new name, or for the same e-mail address in a different case', async t => {
    const client = await createSignedInClient(t, site.server)
    const { email, password } = client.account
    await changeIdentity(client, { name: 'Rui', email: email.toUpperCase(), password })
    assert.deepEqual(await site.database.query("select kind from mails where kind <> 'reset'"), [])
    assert.ok(!site.mailbox.mails.some(({ to }) => to.toLowerCase() === email))
  })

  test('a name with special characters is escaped in the To header and the HTML body', async t => {
    const name = 'Ana "Rui" <b>, Sousa; ção'
    const client = new TestClient(t, site.server)
    const { email } = await client.signup({ ...generateAccountDetails(), name })
    await client.get('/recuperar')
    await client.post('/recuperar', { email })
    const [mail] = await site.mailbox.waitForMails(email)
    assert.ok(mail?.headers.get('to')?.endsWith(`<${email}>`))
    assert.ok(mail?.text.startsWith(`Olá, ${name}.`))
    assert.ok(mail?.html.includes('Olá, Ana &quot;Rui&quot; &lt;b&gt;, Sousa; ção.'))
  })

  test('a reset mail goes only to its account, not to the list member who requested it', async t => {
    const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    await shareFirstListViaForms(ana, rui)
    await rui.post('/recuperar', { email: ana.account.email })
    await site.mailbox.waitForResetLink(ana.account.email)
    assert.ok(!site.mailbox.mails.some(({ to }) => to === rui.account.email))
  })
})
