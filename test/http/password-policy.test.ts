import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import argon2 from 'argon2'
import { getTranslatorForLanguage, type Language, type MessageKey, SUPPORTED_LANGUAGES } from '../../src/i18n/index.ts'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlInputByName,
  generateAccountDetails,
  needsOwnProcess,
  runCliInChildProcess,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

/** Weak passwords for an account created by `generateAccountDetails`, each with the message key of its error. */
const weakPasswords: [password: string, key: MessageKey][] = [
  ['password123', 'field.passwordCommon'],
  ['PASSWORD123', 'field.passwordCommon'],
  ['palavra-passe', 'field.passwordCommon'],
  ['aaaaaaaaaa', 'field.passwordCommon'],
  ['ana.sousa.2027', 'field.passwordOwn'],
  ['SousaAna', 'field.passwordOwn']
]

describe('a weak password', () => {
  const site = setUpSuiteSite('sqlite')

  for (const language of SUPPORTED_LANGUAGES) {
    test(`gets a field error at sign-up, in ${language}`, async t => {
      const account = generateAccountDetails()
      for (const [password, key] of [...weakPasswords, [account.email, 'field.passwordOwn'] as const]) {
        const client = await createClient(t, language)
        await client.get('/signup')
        const response = await client.post('/signup', { ...account, password })
        assertRejected(response, 'password', password, getTranslatorForLanguage(language)(key))
        assert.equal(findHtmlInputByName(response.text, 'email')?.value, account.email, 'the e-mail input is preserved')
      }
    })

    test(`gets a field error at a password change, in ${language}`, async t => {
      const client = await createSignedInClient(t, site.server)
      client.cookies.set('carrinho_lang', language)
      for (const [password, key] of weakPasswords) {
        await client.get('/conta')
        const form = { password: client.account.password, new_password: password, new_password_again: password }
        const response = await client.post('/conta/password', form)
        assertRejected(response, 'new_password', password, getTranslatorForLanguage(language)(key))
      }
      await new TestClient(t, site.server).login(client.account)
    })
  }

  const createClient = async (t: Parameters<typeof createSignedInClient>[0], language: Language) => {
    const client = new TestClient(t, site.server)
    client.cookies.set('carrinho_lang', language)
    return client
  }

  function assertRejected(
    response: { status: number; text: string },
    field: string,
    password: string,
    message: string
  ): void {
    assert.equal(response.status, 400, password)
    const input = findHtmlInputByName(response.text, field)
    assert.equal(input?.['aria-invalid'], 'true', password)
    assert.equal(input?.value, '', 'the password is not echoed')
    assert.ok(extractVisibleText(response.text).includes(message), `${message} for ${password}`)
  }

  test('is rejected with the reason by carrinho user add and user passwd', needsOwnProcess, async t => {
    const account = generateAccountDetails()
    const addArgs = ['user', 'add', account.email, '--name', account.name, '--password-stdin']
    for (const [password, key] of [...weakPasswords, [account.email, 'field.passwordOwn'] as const]) {
      const added = await runCliInChildProcess(addArgs, site.database.env, `${password}\n`)
      assert.equal(added.code, 2, password)
      assert.equal(added.stderr.trim(), `password: ${getTranslatorForLanguage('en')(key)}`)
      assert.equal(added.stdout, '')
    }
    assert.equal((await runCliInChildProcess(addArgs, site.database.env, account.password)).code, 0)
    const passwdArgs = ['user', 'passwd', account.email, '--password-stdin']
    for (const [password, key] of weakPasswords) {
      const result = await runCliInChildProcess(passwdArgs, site.database.env, `${password}\n`)
      assert.equal(result.code, 2, password)
      assert.equal(result.stderr.trim(), `password: ${getTranslatorForLanguage('en')(key)}`, 'the name is looked up')
    }
    await new TestClient(t, site.server).login(account)
  })

  test('that is already stored still logs in, and can be changed', async t => {
    for (const password of ['password123', 'anasousa', 'x']) {
      const client = await createSignedInClient(t, site.server)
      const hash = await argon2.hash(password, { memoryCost: 19_456, timeCost: 2, parallelism: 1 })
      await site.database.query(`update clientes set password = '${hash}' where email = '${client.account.email}'`)
      const browser = new TestClient(t, site.server)
      await browser.login({ ...client.account, password })
      await browser.get('/conta')
      const newPassword = 'uma frase nova e comprida'
      const response = await browser.post('/conta/password', {
        password,
        new_password: newPassword,
        new_password_again: newPassword
      })
      assert.equal(response.status, 303)
    }
  })
})
