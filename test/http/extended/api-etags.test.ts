import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertProblemResponse,
  createTestUser,
  forEachEngine,
  generateTestJpeg,
  parseItemResponse,
  parsePictureUploadResponse,
  sendTestRequest,
  setUpSuiteSite,
  stripApiPrefix,
  type TestApi,
  type TestCleanupScope,
  type TestResponse,
  uploadPictureViaApi
} from '../../helper.ts'

/**
 * Returns the header values that must match an ETag: as proxies rewrite it, and in the lists that RFC 9110 allows. An
 * array is sent as several header lines.
 */
const matchingHeaders = (tag: string): (string | string[])[] => {
  const bare = tag.slice(1, -1)
  return [
    tag,
    `W/${tag}`,
    ...['-gzip', '-br', '-zstd', '-deflate', '--gzip', ';gzip', ':gzip'].map(suffix => `"${bare}${suffix}"`),
    `W/"${bare}-gzip"`,
    `"x", ${tag}`,
    `"0",W/"${bare}-gzip" , "a, b"`,
    `, ${tag},`,
    ['"x"', tag],
    '*',
    ['*', '*']
  ]
}

/** Returns a sample of `matchingHeaders`, with one value for each part of the parser. */
const sampleMatchingHeaders = (tag: string) => [`"x", W/${tag}`, `"${tag.slice(1, -1)}-gzip"`]

/** Returns header values that must not match the ETag. */
const nonMatchingHeaders = (tag: string): string[] => {
  const bare = tag.slice(1, -1)
  return [
    '',
    '"x"',
    'W/"x"',
    `"1${bare}"`,
    `"x${bare}"`,
    `"${bare}-x"`,
    `"${bare}gzip"`,
    `"${bare}`,
    bare,
    '"*"',
    '"x", *'
  ]
}

forEachEngine(
  'ETags',
  engine => {
    const site = setUpSuiteSite(engine, { pictures: true })

    const createItemWithPicture = async (t: TestCleanupScope) => {
      const client = await createTestUser(t, site)
      const { id } = parseItemResponse(await client.api.post('/lists/first/items', { name: 'Iogurte', shop: 'Lidl' }))
      const path = `/lists/first/items/${id}`
      const picture = parsePictureUploadResponse(
        await uploadPictureViaApi(client.api, `${path}/pictures`, await generateTestJpeg())
      )
      return { client, api: client.api, path, picture }
    }

    test('If-None-Match returns 304 for weak, listed and proxy-rewritten forms of the ETag', async t => {
      const { client, api, path, picture } = await createItemWithPicture(t)
      const token = { authorization: `Bearer ${api.token}` }
      await client.get('/carrinho/')
      const stylesheetPath = /\/static\/main\.\w+\.css/.exec((await client.get('/carrinho/')).text)?.[0] ?? ''
      const page = `/carrinho/fotografia/${picture.id}`
      for (const [url, headers] of [
        ['/api/v1/lists/first', token],
        ['/api/v1/lists/first/items', token],
        [`/api/v1${path}`, token],
        [`/api/v1${path}/pictures`, token],
        [picture.url, token],
        [picture.thumbnailUrl, token],
        [page, { cookie: [...client.cookies].map(pair => pair.join('=')).join('; ') }],
        [stylesheetPath, {}],
        [stylesheetPath, { 'accept-encoding': 'br' }]
      ] as const) {
        const get = (ifNoneMatch?: string | string[]) =>
          sendTestRequest(`${site.server.url}${url}`, {
            headers: { ...headers, ...(ifNoneMatch === undefined ? {} : { 'if-none-match': ifNoneMatch }) }
          })
        const { status, headers: first } = await get()
        const tag = first.etag ?? ''
        assert.equal(status, 200, url)
        for (const ifNoneMatch of (url.endsWith(path) ? matchingHeaders : sampleMatchingHeaders)(tag)) {
          const response = await get(ifNoneMatch)
          assert.deepEqual(
            [response.status, response.headers.etag, response.bytes],
            [304, tag, 0],
            `${url} ${ifNoneMatch}`
          )
        }
        if (!url.endsWith(path)) continue
        for (const ifNoneMatch of nonMatchingHeaders(tag))
          assert.equal((await get(ifNoneMatch)).status, 200, `${url} ${ifNoneMatch}`)
      }
    })

    test('the ETag of a compressed asset does not match the uncompressed one, which a cache may store separately', async t => {
      const client = await createTestUser(t, site)
      const stylesheetPath = /\/static\/main\.\w+\.css/.exec((await client.get('/carrinho/')).text)?.[0] ?? ''
      const get = (headers: Record<string, string>) =>
        sendTestRequest(`${site.server.url}${stylesheetPath}`, { headers })
      const compressed = await get({ 'accept-encoding': 'gzip' })
      assert.equal(compressed.headers['content-encoding'], 'gzip')
      assert.equal((await get({ 'if-none-match': compressed.headers.etag ?? '' })).status, 200)
    })

    test('every write accepts weak, listed and proxy-rewritten forms of the ETag in If-Match', async t => {
      const { api, path, picture } = await createItemWithPicture(t)
      const list = (await api.post('/lists', { name: 'Praia' })).json() as { id: string }
      let n = 0
      const writes: Record<string, [string, (options: object) => Promise<TestResponse>]> = {
        'an item': [path, options => api.patch(path, { quantity: ++n }, options)],
        'a list': [`/lists/${list.id}`, options => api.patch(`/lists/${list.id}`, { name: `Praia ${++n}` }, options)],
        'the order of shops': ['/shops', options => api.put('/shops', { shops: [`Loja ${++n}`] }, options)],
        'the order in a shop': [
          '/shops/items?shop=Lidl',
          options => api.put('/shops/items?shop=Lidl', { items: [`Pão ${++n}`] }, options)
        ]
      }
      for (const [label, [etagPath, write]] of Object.entries(writes)) {
        const getCurrentEtag = async () => String((await api.get(etagPath)).headers.etag)
        const [nonMatching, matching] =
          etagPath === path
            ? [nonMatchingHeaders(await getCurrentEtag()), matchingHeaders]
            : [['W/"x-gzip"'], sampleMatchingHeaders]
        for (const ifMatch of nonMatching) {
          assertProblemResponse(await write({ headers: { 'if-match': ifMatch } }), 412, 'precondition_failed')
        }
        for (const index of matching('""').keys()) {
          const ifMatch = matching(await getCurrentEtag())[index]
          const response = await write({ headers: { 'if-match': ifMatch } })
          assert.equal(response.status, 200, `${label} ${ifMatch}: ${response.text}`)
        }
      }
      const removals: [string, string, string][] = [
        [path, stripApiPrefix(picture.url), 'a picture'],
        [path, path, 'an item'],
        [`/lists/${list.id}`, `/lists/${list.id}`, 'a list']
      ]
      for (const [etagPath, deletePath, label] of removals)
        await assertConditionalDelete(api, etagPath, deletePath, label)
    })

    test('a retry with the weak form of the If-Match ETag is replayed under the same idempotency key', async t => {
      const { api, path } = await createItemWithPicture(t)
      const tag = String((await api.get(path)).headers.etag)
      const key = { 'idempotency-key': 'once' }
      const first = await api.patch(path, { quantity: 7 }, { headers: { ...key, 'if-match': tag } })
      const replay = await api.patch(path, { quantity: 7 }, { headers: { ...key, 'if-match': `W/${tag}` } })
      assert.deepEqual([replay.status, replay.headers['idempotency-replayed']], [200, 'true'])
      assert.deepEqual(replay.json(), first.json())
    })
  },
  { only: ['sqlite'] }
)

/**
 * Asserts that DELETE fails with an ETag that never existed, and succeeds with the current one as a proxy rewrites it.
 */
async function assertConditionalDelete(
  api: TestApi,
  etagPath: string,
  deletePath: string,
  label: string
): Promise<void> {
  const tag = String((await api.get(etagPath)).headers.etag)
  const rejected = await api.delete(deletePath, { headers: { 'if-match': 'W/"0-gzip"' } })
  assertProblemResponse(rejected, 412, 'precondition_failed')
  const accepted = await api.delete(deletePath, {
    headers: { 'if-match': `"0", W/${tag.replace(/"$/, '-gzip"')}` }
  })
  assert.equal(accepted.status, 200, `${label}: ${accepted.text}`)
}
