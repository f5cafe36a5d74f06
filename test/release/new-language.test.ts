// What a translator does: adds or edits a file in locales/, and builds. No source file changes.

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cp, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { before, describe, type TestContext, test } from 'node:test'
import { promisify } from 'node:util'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from '../browser/browser.ts'
import { locateItemCheckbox } from '../browser/list-page.ts'
import {
  createTempFolder,
  createTestList,
  createTestUser,
  extractVisibleText,
  findHtmlTagAttributes,
  REPO_ROOT,
  setUpSuiteSite,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestServer
} from '../helper.ts'

const SOURCE_PATHS = 'src web static views locales resources migrations scripts package.json tsconfig.json'.split(' ')
const MAX_CRAWLED_PATHS = 120

const POLISH = {
  'nav.list': 'Lista',
  'nav.account': 'Konto',
  'nav.login': 'Zaloguj się',
  'list.title': 'Moja lista',
  'list.basket': 'W koszyku',
  'quick.label': 'Czego potrzebujesz?',
  'quick.add': 'Dodaj',
  'flash.added': 'Dodano: {{type}}.',
  'aisle.produce': 'Owoce i warzywa',
  'lists.all': '',
  'list.left_one': 'Został {{count}} produkt',
  'list.left_few': 'Zostały {{count}} produkty',
  'list.left_many': 'Zostało {{count}} produktów',
  'list.left_other': 'Zostało {{count}} produktu'
}
const MARKUP = `"'></script></title></textarea><x-injected>$&`

async function copySources(t: TestCleanupScope): Promise<string> {
  const folder = await createTempFolder(t)
  for (const path of SOURCE_PATHS) await cp(join(REPO_ROOT, path), join(folder, path), { recursive: true })
  await symlink(join(REPO_ROOT, 'node_modules'), join(folder, 'node_modules'))
  return folder
}

const build = (folder: string) => promisify(execFile)(process.execPath, ['scripts/build.mjs'], { cwd: folder })

/** Returns a language's messages, each with a text at its end. */
async function appendToMessages(language: string, text: string): Promise<Record<string, string>> {
  const messages: Record<string, string> = JSON.parse(
    await readFile(join(REPO_ROOT, `locales/${language}.json`), 'utf8')
  )
  return Object.fromEntries(Object.entries(messages).map(([key, message]) => [key, message + text]))
}

describe('a clone with other files in locales/', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })
  let server: TestServer
  before(async () => {
    const folder = await copySources(site.scope)
    const files = { pl: POLISH, eo: await appendToMessages('en', MARKUP), es: await appendToMessages('es', ' editado') }
    for (const [language, messages] of Object.entries(files))
      await writeFile(join(folder, `locales/${language}.json`), JSON.stringify(messages))
    await build(folder)
    server = await startTestServerProcess(site.scope, site.database.env, { cli: join(folder, 'dist/cli.js') })
  })

  async function createList(t: TestContext) {
    const list = await createTestList(await createTestUser(t, { ...site, server }))
    await list.add('apples', 'bread', 'milk', 'rice', {
      name: 'tea',
      quantity: 1.5,
      unit: 'kg',
      price: 2.5,
      aisle: 'frozen'
    })
    return list
  }

  test('has Polish pages, with English for what is missing or empty', async t => {
    const text = extractVisibleText(await (await createList(t)).getPage('/', { 'accept-language': 'pl-PL' }))
    for (const expected of ['Konto', 'Owoce i warzywa', 'Zostało 5 produktów', 'All lists', 'Bakery', 'Polski', '1,5'])
      assert.ok(text.includes(expected), `${expected} is not in: ${text}`)
  })

  test('has Polish plurals in the browser, whose scripts bring no other language', async t => {
    const list = await createList(t)
    const page = await openIsolatedPage(
      t,
      { ...site, server },
      { as: list.user, locale: 'pl-PL', allowsNetworkErrors: true }
    )
    const scripts: Promise<string>[] = []
    page.on('response', response => response.url().endsWith('.js') && scripts.push(response.text()))
    await page.goto(`${list.base}/`)
    await page.getByLabel(POLISH['quick.label']).focus()
    await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
    const downloaded = (await Promise.all(scripts)).join()
    assert.match(downloaded, /Zostały.*Keep this recipe/s)
    assert.doesNotMatch(downloaded, /Guardar esta receita|Rezept|editado/)

    await page.context().setOffline(true)
    for (const [name, expected] of [
      ['apples', 'Zostały 4 produkty'],
      ['bread', 'Zostały 3 produkty'],
      ['milk', 'Zostały 2 produkty'],
      ['rice', 'Został 1 produkt']
    ] as const) {
      await locateItemCheckbox(page, name).check()
      await page.locator('#left', { hasText: expected }).waitFor({ state: 'attached' })
    }
    await page.getByText('4 changes waiting').waitFor()
  })

  test('shows a translation’s markup as text, on every page', async t => {
    const { user, base } = await createList(t)
    const headers = { 'accept-language': 'eo', accept: 'text/html' }
    await user.get(`${base}/partilhar`)
    await user.post(`${base}/partilhar`, { role: 'writer', days: '7' })
    for (const [client, start] of [
      [new TestClient(t, server), ['/', '/nowhere', '/static/nothing.js', '/%', '/signup', '/api']],
      [user, [`${base}/`, '/conta', '/listas/', '/conta/tokens']]
    ] as const) {
      const paths = new Set<string>(start)
      for (const path of paths) {
        const { status, text, headers: received } = await client.get(path, headers)
        assert.ok(status < 500, `${path}: ${status}`)
        if (!received['content-type']?.includes('text/html')) continue
        assert.ok(text.includes('&lt;x-injected&gt;'), `${path} is not translated`)
        assert.doesNotMatch(text, /<x-injected/, path)
        for (const { href = '' } of findHtmlTagAttributes(text, 'a'))
          if (href.startsWith('/') && paths.size < MAX_CRAWLED_PATHS) paths.add(href.split('#')[0] ?? '')
      }
    }
  })

  test('writes the same exports and sent lists after a translator’s edits, and reads them as before', async t => {
    const list = await createList(t)
    const headers = { 'accept-language': 'es' }
    const readFiles = async () => {
      const exports = ['csv', 'md'].map(format =>
        list.user.api.get(`${list.apiPath}/export?format=${format}`, { headers })
      )
      const files = (await Promise.all(exports)).map(({ text }) => text)
      const options = { headers: { ...headers, 'content-type': 'text/plain' } }
      const previews = files.map(raw => list.user.api.post('/import?preview=true', undefined, { ...options, raw }))
      const sent = /<textarea[^>]*>(.*?)<\/textarea>/s.exec(await list.getPage('/texto', headers))?.[1]
      assert.match(sent ?? '', /tea/)
      return [files, sent, (await Promise.all(previews)).map(({ text }) => text)]
    }
    assert.match(await list.getPage('/', headers), /Congelados editado/)
    const edited = await readFiles()
    list.user.moveTo(site.server)
    assert.deepEqual(edited, await readFiles())
  })
})

test('the build names a translation that it cannot use', async t => {
  const folder = await copySources(t)
  await writeFile(join(folder, 'locales/pl.json'), '{ "nav.list": "Lista", }')
  await assert.rejects(build(folder), /locales\/pl\.json cannot be used: .*JSON/)
})
