import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import http from 'node:http'
import { join } from 'node:path'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import sharp from 'sharp'
import {
  assertProblemResponse,
  createSignedInClient,
  createTestApiToken,
  createTestUser,
  fetchOpenApiDocument,
  forEachEngine,
  generateTestJpeg,
  listPictureFileNames,
  PHONE_PHOTO_DIMENSIONS,
  parseItemResponse,
  parsePictureUploadResponse,
  scaledTimeout,
  setUpSuiteSite,
  sleepMs,
  stripApiPrefix,
  type TestApi,
  TestClient,
  uploadPictureViaApi
} from '../helper.ts'

/** Starts a picture upload. The caller writes the body. */
const startUpload = ({ url }: { url: string }, { token }: TestApi, path: string, length: number) =>
  http.request(`${url}/api/v1${path}`, {
    method: 'POST',
    agent: false,
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'image/jpeg',
      'idempotency-key': randomUUID(),
      'content-length': length
    }
  })

async function awaitStatus(upload: http.ClientRequest): Promise<number | undefined> {
  const [response] = (await once(upload, 'response')) as [http.IncomingMessage]
  response.resume()
  return response.statusCode
}

forEachEngine(
  'invalid picture uploads to the API',
  engine => {
    const site = setUpSuiteSite(engine, { pictures: true })
    const folder = site.filesDir
    const latin1Body = (text: string) => async () => Buffer.from(text, 'latin1')
    const hugeImage = () => sharp({ create: { width: 9000, height: 6000, channels: 3, background: '#888' } })
    const oversized = async () =>
      Buffer.concat([await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), Buffer.alloc(32 << 20)])
    const cases: [string, () => Promise<Buffer | undefined>, number, string, RegExp][] = [
      ['no body', async () => undefined, 400, 'invalid', /./],
      ['an empty body', async () => Buffer.alloc(0), 400, 'invalid', /./],
      ['SVG', latin1Body('<svg xmlns="http://www.w3.org/2000/svg"/>'), 415, 'not_a_picture', /JPEG, PNG or WebP/],
      ['HEIC', latin1Body('\0\0\0\x18ftypheic\0\0\0\0mif1heic'), 415, 'not_a_picture', /HEIC/],
      [
        'a truncated picture',
        async () => (await generateTestJpeg(PHONE_PHOTO_DIMENSIONS)).subarray(0, 9000),
        400,
        'invalid',
        /damaged/
      ],
      ['54 million pixels', () => hugeImage().png().toBuffer(), 413, 'too_large', /50 million pixels/],
      ['more than 32 MB', oversized, 413, 'too_large', /32 MB/]
    ]
    for (const [title, buildBody, status, code, detail] of cases) {
      test(`${title}: is rejected with a reason, stores nothing and leaves the idempotency key unused`, async t => {
        const { api } = await createTestUser(t, site)
        const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
        const path = `/lists/first/items/${id}/pictures`
        const key = { headers: { 'idempotency-key': randomUUID() } }
        const before = await listPictureFileNames(folder)
        const { errors } = assertProblemResponse(
          await uploadPictureViaApi(api, path, await buildBody(), key),
          status,
          code
        )
        assert.deepEqual(
          errors?.map(({ field, in: location, pointer }) => [field, location, pointer]),
          [['body', 'body', '']]
        )
        assert.match(errors?.[0]?.detail ?? '', detail)
        assert.deepEqual(await listPictureFileNames(folder), before)
        assert.equal(
          (await uploadPictureViaApi(api, path, await generateTestJpeg({ width: 60, height: 40 }), key)).status,
          201
        )
      })
    }

    test('returns 415 for a non-image content type or a compressed body', async t => {
      const { api } = await createTestUser(t, site)
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
      const path = `/lists/first/items/${id}/pictures`
      const jpeg = await generateTestJpeg({ width: 60, height: 40 })
      const gzipHeaders = { 'content-type': 'image/jpeg', 'content-encoding': 'gzip' }
      for (const body of [jpeg, gzipSync(jpeg)]) {
        assertProblemResponse(
          await uploadPictureViaApi(api, path, body, { headers: gzipHeaders }),
          415,
          'unsupported_media_type'
        )
      }
      for (const type of [
        undefined,
        'application/json',
        'text/plain',
        'multipart/form-data; boundary=x',
        'application/x-www-form-urlencoded',
        'image',
        'image/',
        'ximage/jpeg',
        'application/octet-streams'
      ]) {
        const reply = await uploadPictureViaApi(api, path, jpeg, { headers: { 'content-type': type } })
        assertProblemResponse(reply, 415, 'unsupported_media_type')
      }
      // Other routes accept no picture, and keep their smaller body limit.
      for (const otherPath of ['/lists/first/items', `/lists/first/items/${id}/adjust`, '/lists']) {
        assertProblemResponse(await uploadPictureViaApi(api, otherPath, jpeg), 415, 'unsupported_media_type')
        const longBody = { raw: JSON.stringify({ name: 'x'.repeat(70_000) }) }
        assertProblemResponse(
          await api.post(otherPath, undefined, { ...longBody, headers: { 'content-type': 'application/json' } }),
          413,
          'too_large'
        )
      }
      assert.equal((await api.get(path)).text.includes('"pictures":[]'), true)
    })

    test('an aborted upload stores nothing', async t => {
      const { api } = await createTestUser(t, site)
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
      const path = `/lists/first/items/${id}/pictures`
      const jpeg = await generateTestJpeg()
      const before = await listPictureFileNames(folder)
      await new Promise<void>(resolve => {
        const upload = startUpload(site.server, api, path, jpeg.length)
        upload.once('error', () => resolve())
        upload.write(jpeg.subarray(0, jpeg.length >> 1), () => upload.destroy(new Error('cut')))
      })
      assert.equal(
        (await uploadPictureViaApi(api, path, await generateTestJpeg({ width: 60, height: 40 }))).status,
        201
      )
      assert.equal((await listPictureFileNames(folder)).length, before.length + 2)
    })

    test('a corrupted file returns 404 until it is uploaded again, and other pictures are unaffected', async t => {
      const { api } = await createTestUser(t, site)
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
      const path = `/lists/first/items/${id}/pictures`
      const jpeg = await generateTestJpeg()
      const bad = parsePictureUploadResponse(await uploadPictureViaApi(api, path, jpeg))
      const good = parsePictureUploadResponse(await uploadPictureViaApi(api, path, await generateTestJpeg()))
      await writeFile(join(folder, bad.id.slice(0, 2), bad.id), 'something else')
      assertProblemResponse(await api.get(stripApiPrefix(bad.url)), 404, 'not_found')
      assert.equal((await api.get(stripApiPrefix(good.url))).status, 200)
      assert.equal((await uploadPictureViaApi(api, path, jpeg)).status, 200)
      assert.equal((await api.get(stripApiPrefix(bad.url))).status, 200)
    })

    test("an account's third concurrent upload gets 503 while the other two complete", async t => {
      const { api } = await createTestUser(t, site)
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
      const path = `/lists/first/items/${id}/pictures`
      const photos = await Promise.all([generateTestJpeg(), generateTestJpeg(), generateTestJpeg()])
      const uploads = photos.map(jpeg => startUpload(site.server, api, path, jpeg.length))
      const statuses = uploads.map(awaitStatus)
      for (const [n, jpeg] of photos.entries()) uploads[n]?.write(jpeg.subarray(0, 100))
      assert.equal(await Promise.race(statuses), 503)
      for (const [n, jpeg] of photos.entries()) uploads[n]?.end(jpeg.subarray(100))
      assert.deepEqual((await Promise.all(statuses)).sort(), [201, 201, 503])
    })

    test('the OpenAPI document declares pictures as binary bodies with their media types', async () => {
      const { paths } = await fetchOpenApiDocument(site.server.url)
      const operation = paths['/api/v1/lists/{list}/items/{item}/pictures']?.post as unknown as {
        requestBody: { required: boolean; content: Record<string, { schema: { type: string; format: string } }> }
      }
      assert.equal(operation.requestBody.required, true)
      assert.deepEqual(Object.keys(operation.requestBody.content), [
        'image/jpeg',
        'image/png',
        'image/webp',
        'application/octet-stream'
      ])
      for (const { schema } of Object.values(operation.requestBody.content)) {
        assert.deepEqual([schema.type, schema.format], ['string', 'binary'])
      }
      const getOperation = paths['/api/v1/lists/{list}/items/{item}/pictures/{picture}']?.get
      assert.deepEqual(Object.keys(getOperation?.responses['200']?.content ?? {}), ['image/jpeg'])
    })
  },
  { only: ['sqlite'] }
)

forEachEngine(
  'a slow picture upload',
  engine => {
    const limitMs = Number(scaledTimeout(2000))
    const site = setUpSuiteSite(engine, { pictures: true, env: { DB_REQUEST_MS: String(limitMs) } })

    test('succeeds even if it takes longer than DB_REQUEST_MS', async t => {
      const { account } = await createSignedInClient(t, site.server)
      const api = new TestClient(t, site.server, await createTestApiToken(site, account.email, 'write')).api
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
      const jpeg = await generateTestJpeg()
      const upload = startUpload(site.server, api, `/lists/first/items/${id}/pictures`, jpeg.length)
      const status = awaitStatus(upload)
      upload.write(jpeg.subarray(0, 100))
      await sleepMs(limitMs + 500)
      upload.end(jpeg.subarray(100))
      assert.equal(await status, 201)
    })
  },
  { only: ['mariadb', 'postgres'] }
)
