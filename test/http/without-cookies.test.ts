import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage, type Language, SUPPORTED_LANGUAGES } from '../../src/i18n/index.ts'
import {
  extractVisibleText,
  findHtmlInputByName,
  generateAccountDetails,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

describe('a browser that blocks cookies', () => {
  const site = setUpSuiteSite('sqlite')
  const account = generateAccountDetails()

  for (const [path, form] of [
    ['/login', { email: account.email, password: account.password }],
    ['/signup', { ...account }],
    ['/idioma', { lang: 'en', next: '/' }]
  ] as const) {
    test(`gets a “cookies required” message from ${path} in each language, with the input preserved`, async t => {
      const client = new TestClient(t, site.server)
      for (const lang of SUPPORTED_LANGUAGES as Language[]) {
        const translate = getTranslatorForLanguage(lang)
        const headers = { 'accept-language': lang }
        await client.get(path === '/idioma' ? '/' : path, headers)
        // A retry gets the same response.
        for (let n = 0; n < 2; n++) {
          client.cookies.clear()
          const { status, text } = await client.post(path, form, headers)
          assert.equal(status, 403)
          assert.ok(extractVisibleText(text).includes(translate('csrf.cookies.text')))
          if ('email' in form) assert.equal(findHtmlInputByName(text, 'email')?.value, form.email)
        }
      }
    })
  }

  test('can resubmit the form once it accepts cookies', async t => {
    const client = new TestClient(t, site.server)
    await client.get('/signup')
    client.cookies.clear()
    assert.equal((await client.post('/signup', { ...account })).status, 403)
    assert.equal((await client.post('/signup', { ...account })).status, 303)
  })

  test('is not assumed if the form has merely expired', async t => {
    const client = new TestClient(t, site.server)
    const translate = getTranslatorForLanguage('pt')
    await client.get('/login')
    const { status, text } = await client.post('/login', { email: account.email, password: 'x', csrf_token: 'old' })
    assert.equal(status, 403)
    assert.ok(extractVisibleText(text).includes(translate('csrf.expired.text')))
    assert.ok(!extractVisibleText(text).includes(translate('csrf.cookies.text')))
    assert.equal(findHtmlInputByName(text, 'email')?.value, account.email)
  })
})
