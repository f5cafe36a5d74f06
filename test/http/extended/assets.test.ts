import assert from 'node:assert/strict'
import { appendFile, cp, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { before, test } from 'node:test'
import sharp from 'sharp'
// @ts-expect-error the build script has no types
import { bundleBrowserAssets } from '../../../scripts/bundle.mjs'
import type { TestServer } from '../../helper/test-server.ts'
import {
  createTempFolder,
  findHtmlTagAttributes,
  forEachEngine,
  REPO_ROOT,
  sendTestRequest,
  setUpSuiteSite,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient
} from '../../helper.ts'

const CACHE_FOR_A_YEAR = 'public, max-age=31536000, immutable'

/** Builds a release with a changed stylesheet and an additional one. Returns the path of its `cli.js`. */
async function buildNextRelease(t: TestCleanupScope): Promise<string> {
  const folder = await createTempFolder(t)
  for (const name of [
    'dist',
    'views',
    'resources',
    'migrations',
    'package.json',
    'tsconfig.json',
    'static',
    'locales',
    'web',
    'src'
  ]) {
    await cp(join(REPO_ROOT, name), join(folder, name), { recursive: true })
  }
  await symlink(join(REPO_ROOT, 'node_modules'), join(folder, 'node_modules'))
  await appendFile(join(folder, 'static/main.css'), '.of-the-next-release { color: red }\n')
  await writeFile(join(folder, 'static/of-the-next-release.css'), '.new { color: red }\n')
  await bundleBrowserAssets(folder, join(folder, 'dist/static'))
  return join(folder, 'dist/cli.js')
}

const getStylesheetUrl = async ({ url }: TestServer): Promise<string> => {
  const { text } = await sendTestRequest(url, { headers: { accept: 'text/html' } })
  return findHtmlTagAttributes(text, 'link').find(({ rel }) => rel === 'stylesheet')?.href ?? ''
}

forEachEngine(
  'static assets',
  engine => {
    const site = setUpSuiteSite(engine)
    let nextRelease: TestServer
    before(async () => {
      nextRelease = await startTestServerProcess(site.scope, site.database.env, {
        cli: await buildNextRelease(site.scope)
      })
    })

    test('a request with another release’s hash gets this server’s asset of that name, with no-store', async () => {
      for (const [pageServer, assetServer] of [
        [nextRelease, site.server],
        [site.server, nextRelease]
      ] as const) {
        const foreignUrl = await getStylesheetUrl(pageServer)
        const ownUrl = await getStylesheetUrl(assetServer)
        assert.notEqual(foreignUrl, ownUrl)
        const expected = await sendTestRequest(`${assetServer.url}${ownUrl}`)
        for (const method of ['GET', 'HEAD']) {
          for (const encoding of ['identity', 'gzip', 'br']) {
            const response = await sendTestRequest(`${assetServer.url}${foreignUrl}`, {
              method,
              headers: { 'accept-encoding': encoding }
            })
            assert.equal(response.status, 200)
            assert.equal(response.headers['cache-control'], 'no-store')
            assert.equal(response.headers['content-type'], expected.headers['content-type'])
            assert.equal(response.headers['content-encoding'], encoding === 'identity' ? undefined : encoding)
            if (method === 'GET' && encoding === 'identity') assert.equal(response.text, expected.text)
          }
        }
      }
    })

    test('a server’s own assets are cacheable for a year', async () => {
      for (const server of [site.server, nextRelease]) {
        const response = await sendTestRequest(`${server.url}${await getStylesheetUrl(server)}`)
        assert.equal(response.status, 200)
        assert.equal(response.headers['cache-control'], CACHE_FOR_A_YEAR)
        assert.equal(response.text.includes('of-the-next-release'), server === nextRelease)
      }
    })

    test('pages preload the stylesheet with a Link header, and its url() references are absolute and exist', async t => {
      const client = new TestClient(t, site.server)
      const href = await getStylesheetUrl(site.server)
      for (const path of ['/', '/login', '/nowhere']) {
        const { headers } = await client.get(path)
        assert.equal(headers.link, `<${href}>; rel=preload; as=style`, path)
      }
      const pictures = [...(await client.get(href)).text.matchAll(/url\(["']?([^"')]+)/g)]
      assert.ok(pictures.length > 0)
      for (const [, url = ''] of pictures) {
        assert.match(url, /^\/static\//)
        assert.equal((await client.get(url)).headers['cache-control'], CACHE_FOR_A_YEAR)
      }
    })

    test('the apple-touch-icon is an opaque 180×180 PNG, as iOS supports neither SVG nor transparency there', async () => {
      const { text } = await sendTestRequest(site.server.url, { headers: { accept: 'text/html' } })
      const { href } = findHtmlTagAttributes(text, 'link').find(({ rel }) => rel === 'apple-touch-icon') ?? {}
      const icon = await sendTestRequest(`${site.server.url}${href}`)
      assert.equal(icon.headers['content-type'], 'image/png')
      const picture = sharp(icon.body)
      const { format, width, height } = await picture.metadata()
      assert.deepEqual({ format, width, height }, { format: 'png', width: 180, height: 180 })
      assert.ok((await picture.stats()).isOpaque)
    })

    test('an unknown asset name returns 404 with no-store', async () => {
      const manifest = JSON.parse(await readFile(join(REPO_ROOT, 'dist/static/manifest.json'), 'utf8')) as Record<
        string,
        string
      >
      const paths = [
        'of-the-next-release.0123ABCD.css',
        'main.css',
        'main.0123ABCD.0123ABCD.css',
        'main.0123abc.css',
        'main.0123-BCD.css',
        `${manifest['main.css']}.br`,
        'manifest.json',
        'toString.0123ABCD.js',
        '__proto__.0123ABCD.css',
        '..%2fcli.js',
        '%2e%2e/cli.js',
        '..%2f..%2fpackage.0123ABCD.json',
        'x/main.0123ABCD.css',
        `${'x'.repeat(500)}.0123ABCD.css`,
        ''
      ]
      for (const path of paths) {
        for (const accept of ['text/html', '*/*', 'text/css,*/*;q=0.1']) {
          const response = await sendTestRequest(`${site.server.url}/static/${path}`, { headers: { accept } })
          assert.equal(response.status, 404, path)
          assert.equal(response.headers['cache-control'], 'no-store', path)
        }
      }
      const knownAsset = await sendTestRequest(`${nextRelease.url}/static/of-the-next-release.0123ABCD.css`)
      assert.equal(knownAsset.status, 200, 'a release that has the asset accepts any hash')
      assert.equal(knownAsset.headers['cache-control'], 'no-store')
    })
  },
  { only: ['sqlite'] }
)
