import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage, type Language } from '../../src/i18n/index.ts'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  needsOwnProcess,
  parseEmbeddedTranslations,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

describe('the /cluster demo page', () => {
  const site = setUpSuiteSite('sqlite')

  test('shows the responding server and database node without JavaScript, and offers a reload', async t => {
    const client = new TestClient(t, site.server)
    // The first two pages have their styles and a script inlined.
    for (let n = 0; n < 2; n++) await client.get('/cluster')
    for (const lang of ['pt', 'en', 'es'] as Language[]) {
      const translate = getTranslatorForLanguage(lang)
      const { status, text, headers } = await client.get('/cluster', { 'accept-language': lang })
      assert.equal(status, 200)
      assert.equal(headers['cache-control'], 'no-store')
      const pageText = extractVisibleText(text)
      for (const expected of [
        translate('cluster.title'),
        translate('cluster.noScript'),
        translate('server.again'),
        translate('cluster.js.noSession'),
        site.server.name,
        String(headers['x-database-node'])
      ]) {
        assert.ok(pageText.includes(expected), `${lang}: no ${expected}`)
      }
      assert.doesNotMatch(pageText, /\{\w+\}/)
      assert.doesNotMatch(
        text,
        /<script(?! type="application\/json")(?![^>]*\bsrc=)[^>]*>|<style|\bstyle=|\bon\w+=/,
        'nothing inline'
      )
    }
  })

  test('passes its scripts the same texts and placeholders in every language', async t => {
    const client = new TestClient(t, site.server)
    const getScriptTexts = async (lang: string) => {
      const { text } = await client.get('/cluster', { 'accept-language': lang })
      return parseEmbeddedTranslations(text) as Record<string, string>
    }
    const catalogues = await Promise.all(['pt', 'en', 'es'].map(getScriptTexts))
    const placeholders = catalogues.map(catalogue =>
      Object.fromEntries(
        Object.entries(catalogue).map(([name, text]) => [name, (text.match(/\{\w+\}/g) ?? []).sort().join(' ')])
      )
    )
    assert.ok(Object.keys(catalogues[0] ?? {}).length > 30)
    assert.deepEqual(placeholders[1], placeholders[0])
    assert.deepEqual(placeholders[2], placeholders[0])
  })

  test('reports as JSON on which server the session was created, and when', needsOwnProcess, async t => {
    const anonymous = new TestClient(t, site.server)
    const response = await anonymous.getJson('/cluster')
    assert.deepEqual(response.json(), {
      server: site.server.name,
      databaseNode: null,
      slowNodes: [],
      nodesOut: [],
      silentServers: [],
      missingNodeCount: 0,
      session: null
    })

    const client = await createSignedInClient(t, site.server)
    const other = await startTestServerProcess(t, { ...site.database.env, SERVER_NAME: 'web-other' })
    client.moveTo(other)
    const { json, headers } = await client.getJson('/cluster')
    const { server, databaseNode, session } = json() as {
      server: string
      databaseNode: string
      session: { madeOn: string; since: string; email: string }
    }
    assert.equal(server, 'web-other')
    assert.equal(databaseNode, headers['x-database-node'])
    assert.match(String(headers['server-timing']), /desc="1 round trips"/)
    assert.equal(session.madeOn, site.server.name)
    assert.equal(session.email, client.account.email)
    assert.ok(Math.abs(Date.parse(session.since) - Date.now()) < 10 * 60_000)

    const page = extractVisibleText((await client.get('/cluster', { 'accept-language': 'pt' })).text)
    assert.ok(
      page.includes(
        getTranslatorForLanguage('pt')('cluster.js.session', { madeOn: site.server.name, server: 'web-other' })
      )
    )
    assert.ok(!page.includes(client.account.email), 'the e-mail address is hidden from the audience')
  })

  test('is linked from the page footer only with SERVER_LINE=on', needsOwnProcess, async t => {
    const client = await createSignedInClient(t, site.server)
    const withServerLine = await startTestServerProcess(t, { ...site.database.env, SERVER_LINE: 'on' })
    for (const path of ['/conta', '/carrinho/', '/listas/', '/nowhere']) {
      client.moveTo(site.server)
      const getLinks = async () => findHtmlTagAttributes((await client.get(path)).text, 'a').map(({ href }) => href)
      assert.ok(!(await getLinks()).includes('/cluster'), path)
      // Outside the footer, /conta names the server of each session.
      assert.ok(
        !client.page.slice(path === '/conta' ? client.page.indexOf('<footer') : 0).includes(site.server.name),
        path
      )
      client.moveTo(withServerLine)
      assert.ok((await getLinks()).includes('/cluster'), path)
      assert.ok(client.page.includes(withServerLine.name), path)
    }
  })

  test('returns 404 and is not linked with CLUSTER_PAGE=off', needsOwnProcess, async t => {
    const client = await createSignedInClient(t, site.server)
    client.moveTo(await startTestServerProcess(t, { ...site.database.env, CLUSTER_PAGE: 'off', SERVER_LINE: 'on' }))
    assert.equal((await client.get('/cluster')).status, 404)
    assert.equal((await client.getJson('/cluster')).status, 404)
    for (const path of ['/', '/carrinho/', '/cluster']) {
      assert.ok(!(await client.get(path)).text.includes('href="/cluster"'), path)
    }
  })
})

forEachEngine(
  'the /cluster demo page during a database outage',
  engine => {
    const site = setUpSuiteSite(engine)

    test('shows the session as unknown rather than signed out, and returns 503 to JSON requests', async t => {
      const client = await createSignedInClient(t, site.server)
      const withoutDatabase = await startTestServerProcess(
        t,
        { ...site.database.env, DB_HOST: 'mysql://nobody:x@127.0.0.1:1/nothing', DB_REQUEST_MS: '300' },
        { waitFor: 'live' }
      )
      client.moveTo(withoutDatabase)
      const page = await client.get('/cluster', { 'accept-language': 'en' })
      assert.equal(page.status, 200)
      assert.ok(extractVisibleText(page.text).includes(getTranslatorForLanguage('en')('server.unknown')))
      assert.ok(!extractVisibleText(page.text).includes(getTranslatorForLanguage('en')('cluster.js.noSession')))
      assert.equal((await client.getJson('/cluster')).status, 503)
      const serverPage = await client.get('/servidor', { 'accept-language': 'en' })
      assert.match(extractVisibleText(serverPage.text), /database is not responding.*Database MariaDB/s)
    })
  },
  { only: ['mariadb'] }
)
