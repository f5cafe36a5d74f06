import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { join } from '../helper/invitations.ts'
import { MAIL_SITE, siteWithMail } from '../helper/mailbox.ts'
import { Client, newAccount, signedIn } from '../helper.ts'

const NEXT = 'uma frase nova e comprida'

describe('a mail', () => {
  const site = siteWithMail('sqlite')

  const move = async (client: Client, form: Record<string, string>, headers: Record<string, string> = {}) => {
    await client.get('/conta')
    const shown = ['name', 'email', 'was_name', 'was_email'].map(name => [name, client.hidden(name) ?? ''])
    const reply = await client.post('/conta/identidade', { ...Object.fromEntries(shown), ...form }, headers)
    assert.equal(reply.status, 303)
  }

  test('tells of a changed password, in the language of who changed it, and what to do if it was another', async t => {
    for (const [language, subject] of [
      ['pt', 'A sua palavra-passe foi mudada'],
      ['en', 'Your password has been changed'],
      ['es', 'Tu contraseña se ha cambiado']
    ] as const) {
      const client = await signedIn(t, site.server)
      const { email, password } = client.account
      await client.get('/conta')
      const form = { password, new_password: NEXT, new_password_again: NEXT }
      assert.equal((await client.post('/conta/password', form, { 'accept-language': language })).status, 303)
      const [mail] = await site.mailbox.to(email)
      assert.equal(mail?.headers.get('subject'), subject)
      assert.equal(mail?.headers.get('auto-submitted'), 'auto-generated')
      assert.ok(mail?.text.includes(`\n${MAIL_SITE}/recuperar\n`))
      assert.ok(mail?.html.includes(`href="${MAIL_SITE}/recuperar"`))
    }
  })

  test('tells both addresses of a changed e-mail, and links that went to the former one are void', async t => {
    const client = await signedIn(t, site.server)
    const { email: former, password } = client.account
    const stranger = new Client(t, site.server)
    await stranger.get('/recuperar')
    await stranger.post('/recuperar', { email: former })
    const link = await site.mailbox.resetLink(former)
    const email = newAccount().email
    await move(client, { email, password })
    const [now] = await site.mailbox.to(email)
    assert.equal(now?.headers.get('subject'), 'Este é agora o e-mail da sua conta')
    const [, before] = await site.mailbox.to(former, 2)
    assert.equal(before?.headers.get('subject'), 'O e-mail da sua conta foi mudado')
    assert.ok(!before?.text.includes(email))
    assert.equal((await stranger.get(link)).status, 410)
  })

  test('is not sent for another name, or another spelling of the same e-mail', async t => {
    const client = await signedIn(t, site.server)
    const { email, password } = client.account
    await move(client, { name: 'Rui', email: email.toUpperCase(), password })
    assert.deepEqual(await site.database.query("select kind from mails where kind <> 'reset'"), [])
    assert.ok(!site.mailbox.mails.some(({ to }) => to.toLowerCase() === email))
  })

  test('has a name as text, in its header, too', async t => {
    const name = 'Ana "Rui" <b>, Sousa; ção'
    const client = new Client(t, site.server)
    const { email } = await client.signup({ ...newAccount(), name })
    await client.get('/recuperar')
    await client.post('/recuperar', { email })
    const [mail] = await site.mailbox.to(email)
    assert.ok(mail?.headers.get('to')?.endsWith(`<${email}>`))
    assert.ok(mail?.text.startsWith(`Olá, ${name}.`))
    assert.ok(mail?.html.includes('Olá, Ana &quot;Rui&quot; &lt;b&gt;, Sousa; ção.'))
  })

  test('goes to the account that it is about, and to nobody who shares a list with it or asked for it', async t => {
    const [ana, rui] = [await signedIn(t, site.server), await signedIn(t, site.server)]
    await join(ana, rui)
    await rui.post('/recuperar', { email: ana.account.email })
    await site.mailbox.resetLink(ana.account.email)
    assert.ok(!site.mailbox.mails.some(({ to }) => to === rui.account.email))
  })
})
