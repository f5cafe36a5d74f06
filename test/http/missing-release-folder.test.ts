import assert from 'node:assert/strict'
import { rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import {
  createFakeRelease,
  createTempFolder,
  createTestDatabase,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  needsOwnProcess,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

/** Limits the crawl, as the pages of items and changes are all alike. */
const MAX_CRAWLED_PATHS = 150

/** Returns the local URLs that a page links to or loads. */
function findLocalUrls(html: string): string[] {
  const urls = [
    ...findHtmlTagAttributes(html, 'a').map(tag => tag.href),
    ...findHtmlTagAttributes(html, 'link').map(tag => tag.href),
    ...findHtmlTagAttributes(html, 'script').map(tag => tag.src)
  ]
  return urls
    .filter((path): path is string => path?.startsWith('/') ?? false)
    .map(path => path.split('#', 1)[0] as string)
}

forEachEngine(
  'a server that has started',
  engine => {
    // The folder may be on shared storage, which can fail.
    test('serves every page and asset after its release folder is deleted', needsOwnProcess, async t => {
      const cliPath = await createFakeRelease(t, '0.3.0')
      const folder = dirname(dirname(cliPath))
      const { env: database } = await createTestDatabase(t, engine)
      const env = { ...database, FILES_DIR: await createTempFolder(t) }
      const server = await startTestServerProcess(t, env, { cli: cliPath })
      for (const part of ['dist', 'views', 'resources', 'migrations', 'package.json']) {
        await rm(join(folder, part), { recursive: true })
      }

      const client = new TestClient(t, server)
      await client.get('/signup')
      const rejected = await client.post('/signup', { name: 'Ana', email: 'ana@example.org', password: 'password1234' })
      assert.equal(rejected.status, 400, 'the list of common passwords is still available')
      const publicPaths = ['/', '/nowhere', '/login', '/signup', '/servidor', '/cluster']
      const signedOut = new Set<string>()
      for (const path of publicPaths) signedOut.add(path)
      await crawl(client, signedOut)

      await client.signup(generateAccountDetails())
      await client.get('/carrinho/')
      assert.equal((await client.addItem()).status, 303)
      const invalid = await client.addItem({ tipo: '' })
      assert.equal(invalid.status, 400)
      assert.match(extractVisibleText(invalid.text), /Artigo/)
      const [item] = await client.items()
      const visited = new Set([
        '/',
        // Reached by a row's button, not by a link.
        `/carrinho/artigo/${item?.id}`,
        '/carrinho/',
        '/listas/',
        '/conta',
        '/conta/apagar',
        '/api',
        '/api/v1/openapi.json'
      ])
      await crawl(client, visited)
      for (const path of ['/carrinho/historico', '/carrinho/habituais', '/carrinho/imprimir', '/conta/tokens']) {
        assert.ok(visited.has(path), `${path} is linked from none of ${[...visited].join(' ')}`)
      }
      assert.ok([...visited].some(path => path.endsWith('/fotografias')))
      assert.ok([...visited].some(path => /^\/static\/app\.pt\.\w+\.js$/.test(path)))
      await client.logout()
    })

    async function crawl(client: TestClient, visited: Set<string>): Promise<void> {
      for (const path of visited) {
        const response = await client.get(path)
        assert.ok(response.status < 500, `${path}: ${response.status} ${extractVisibleText(response.text)}`)
        if (path.startsWith('/static/')) assert.equal(response.status, 200, path)
        if (!response.headers['content-type']?.includes('text/html')) continue
        for (const target of findLocalUrls(response.text)) if (visited.size < MAX_CRAWLED_PATHS) visited.add(target)
      }
    }
  },
  { only: ['sqlite'] }
)
