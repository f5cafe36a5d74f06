import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  type ApiClient,
  assertProblem,
  createFilesDir,
  createPhoto,
  forEachEngine,
  parseAddedPicture,
  parseItemResponse,
  request,
  type Scope,
  sharedApiSite,
  stripApiPrefix,
  type TestResponse,
  uploadPictureViaApi
} from '../helper.ts'

/** An ETag as it comes back through proxies, and in the lists that RFC 9110 allows. Several of one name are several lines. */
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

/** Of the ways back one for each part that reads them. */
const sampleMatchingHeaders = (tag: string) => [`"x", W/${tag}`, `"${tag.slice(1, -1)}-gzip"`]

/** What names nothing that is there. */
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
  'an ETag',
  engine => {
    const { site, createUser } = sharedApiSite(engine, undefined, { FILES_DIR: createFilesDir(), FILES_MS: '60000' })

    const createItemWithPicture = async (t: Scope) => {
      const { client, apiClient } = await createUser(t)
      const { id } = parseItemResponse(await apiClient.post('/lists/first/items', { name: 'Iogurte', shop: 'Lidl' }))
      const path = `/lists/first/items/${id}`
      const picture = parseAddedPicture(await uploadPictureViaApi(apiClient, `${path}/pictures`, await createPhoto()))
      return { client, apiClient, path, picture }
    }

    test('comes back in many forms, and what it names is not sent again', async t => {
      const { client, apiClient, path, picture } = await createItemWithPicture(t)
      const token = { authorization: `Bearer ${apiClient.token}` }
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
          request(`${site.server.url}${url}`, {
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

    test('of a file packed here is not that of the file itself, which a cache may keep beside it', async t => {
      const { client } = await createUser(t)
      const stylesheetPath = /\/static\/main\.\w+\.css/.exec((await client.get('/carrinho/')).text)?.[0] ?? ''
      const get = (headers: Record<string, string>) => request(`${site.server.url}${stylesheetPath}`, { headers })
      const compressed = await get({ 'accept-encoding': 'gzip' })
      assert.equal(compressed.headers['content-encoding'], 'gzip')
      assert.equal((await get({ 'if-none-match': compressed.headers.etag ?? '' })).status, 200)
    })

    test('comes back in many forms as If-Match, and each write heeds it', async t => {
      const { apiClient, path, picture } = await createItemWithPicture(t)
      const list = (await apiClient.post('/lists', { name: 'Praia' })).json() as { id: string }
      let n = 0
      const writes: Record<string, [string, (options: object) => Promise<TestResponse>]> = {
        'an item': [path, options => apiClient.patch(path, { quantity: ++n }, options)],
        'a list': [
          `/lists/${list.id}`,
          options => apiClient.patch(`/lists/${list.id}`, { name: `Praia ${++n}` }, options)
        ],
        'the order of shops': ['/shops', options => apiClient.put('/shops', { shops: [`Loja ${++n}`] }, options)],
        'the order in a shop': [
          '/shops/items?shop=Lidl',
          options => apiClient.put('/shops/items?shop=Lidl', { items: [`Pão ${++n}`] }, options)
        ]
      }
      for (const [label, [etagPath, write]] of Object.entries(writes)) {
        const getCurrentEtag = async () => String((await apiClient.get(etagPath)).headers.etag)
        const [nonMatching, matching] =
          etagPath === path
            ? [nonMatchingHeaders(await getCurrentEtag()), matchingHeaders]
            : [['W/"x-gzip"'], sampleMatchingHeaders]
        for (const ifMatch of nonMatching) {
          assertProblem(await write({ headers: { 'if-match': ifMatch } }), 412, 'precondition_failed')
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
        await assertConditionalDelete(apiClient, etagPath, deletePath, label)
    })

    test('in another form is the same request under the same key', async t => {
      const { apiClient, path } = await createItemWithPicture(t)
      const tag = String((await apiClient.get(path)).headers.etag)
      const key = { 'idempotency-key': 'once' }
      const first = await apiClient.patch(path, { quantity: 7 }, { headers: { ...key, 'if-match': tag } })
      const replay = await apiClient.patch(path, { quantity: 7 }, { headers: { ...key, 'if-match': `W/${tag}` } })
      assert.deepEqual([replay.status, replay.headers['idempotency-replayed']], [200, 'true'])
      assert.deepEqual(replay.json(), first.json())
    })
  },
  ['sqlite']
)

/** Refused by what was never there, done by what a proxy made of the ETag. */
async function assertConditionalDelete(
  apiClient: ApiClient,
  etagPath: string,
  deletePath: string,
  label: string
): Promise<void> {
  const tag = String((await apiClient.get(etagPath)).headers.etag)
  const rejected = await apiClient.delete(deletePath, { headers: { 'if-match': 'W/"0-gzip"' } })
  assertProblem(rejected, 412, 'precondition_failed')
  const accepted = await apiClient.delete(deletePath, {
    headers: { 'if-match': `"0", W/${tag.replace(/"$/, '-gzip"')}` }
  })
  assert.equal(accepted.status, 200, `${label}: ${accepted.text}`)
}
