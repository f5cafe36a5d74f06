import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import sharp from 'sharp'
import {
  assertProblemResponse,
  countTableRows,
  createTestApiToken,
  createTestUser,
  generateTestJpeg,
  hashTestPicture,
  IF_MATCH_ANY_OPTIONS,
  type ItemResponseBody,
  type ListChangesResponseBody,
  PHONE_PHOTO_DIMENSIONS,
  type PictureResponseBody,
  parseItemResponse,
  parseListResponse,
  parsePictureUploadResponse,
  setUpSuiteSite,
  stripApiPrefix,
  type TestApi,
  type TestCleanupScope,
  TestClient,
  type TestUser,
  testResponseCoverage,
  uploadPictureViaApi
} from '../../helper.ts'

describe('API: pictures', () => {
  const site = setUpSuiteSite('sqlite', { pictures: true })

  const createUserWithItem = async (t: TestCleanupScope, owner?: TestUser) => {
    const user = owner ?? (await createTestUser(t, site))
    const item = parseItemResponse(await user.api.post('/lists/first/items', { name: 'Iogurte', id: randomUUID() }))
    const path = `/lists/first/items/${item.id}`
    return { user, api: user.api, item, path, pictures: `${path}/pictures` }
  }
  const getPictureIds = async (api: TestApi, path: string) => {
    const { pictures } = parseItemResponse(await api.get(path))
    const response = await api.get(`${path}/pictures`)
    assert.deepEqual((response.json() as { pictures: PictureResponseBody[] }).pictures, pictures)
    return pictures.map(({ id }) => id)
  }

  test('pictures and thumbnails support Range and If-Range requests', async t => {
    const { api, pictures } = await createUserWithItem(t)
    const { url, thumbnailUrl } = parsePictureUploadResponse(
      await uploadPictureViaApi(api, pictures, await generateTestJpeg(PHONE_PHOTO_DIMENSIONS))
    )
    for (const path of [url, thumbnailUrl].map(stripApiPrefix)) {
      const full = await api.get(path)
      assert.equal(full.headers['accept-ranges'], 'bytes')
      const [tag, size] = [full.headers.etag as string, full.body.length]
      const getRange = (range: string, extraHeaders: object = {}) =>
        api.get(path, { headers: { range, ...extraHeaders } })
      for (const [range, from, to] of [
        ['bytes=0-99', 0, 99],
        ['bytes=100-', 100, size - 1],
        ['bytes=-7', size - 7, size - 1],
        [`bytes=5-${size * 2}`, 5, size - 1]
      ] as const) {
        const part = await getRange(range, { 'if-range': tag })
        assert.deepEqual(
          [part.status, part.headers['content-range'], part.headers.etag, part.headers['content-type']],
          [206, `bytes ${from}-${to}/${size}`, tag, 'image/jpeg'],
          range
        )
        assert.ok(part.body.equals(full.body.subarray(from, to + 1)))
      }
      const outOfRange = await getRange(`bytes=${size}-`)
      assertProblemResponse(outOfRange, 416, 'range_not_satisfiable')
      assert.equal(outOfRange.headers['content-range'], `bytes */${size}`)
      for (const [range, extraHeaders] of [
        ['bytes=0-9', { 'if-range': '"other"' }],
        ['bytes=0-1,3-4', {}],
        ['bytes=9-2', {}],
        ['lines=0-1', {}]
      ] as const) {
        const unranged = await getRange(range, extraHeaders)
        assert.deepEqual([unranged.status, unranged.body.length], [200, size], range)
      }
      assert.equal((await getRange('bytes=0-9', { 'if-none-match': tag })).status, 304)
    }
  })

  test('an uploaded picture is listed on its item, and served as a resized JPEG and as a thumbnail', async t => {
    const { api, path, pictures, item } = await createUserWithItem(t)
    assert.deepEqual(item.pictures, [])
    const image = await generateTestJpeg(PHONE_PHOTO_DIMENSIONS)
    const response = await uploadPictureViaApi(api, pictures, image)
    assert.equal(response.status, 201, response.text)
    const added = parsePictureUploadResponse(response)
    assert.equal(response.headers.location, added.url)
    const itemResponse = await api.get(path)
    assert.equal(response.headers.etag, itemResponse.headers.etag)
    assert.equal(added.version, parseItemResponse(itemResponse).version)
    const { id, type, url, thumbnailUrl } = added
    assert.deepEqual(parseItemResponse(itemResponse).pictures, [{ id, type, url, thumbnailUrl }])
    const list = await api.get('/lists/first/items')
    assert.deepEqual(
      (list.json() as { items: ItemResponseBody[] }).items[0]?.pictures.map(picture => picture.id),
      [id]
    )

    const full = await api.get(stripApiPrefix(url))
    assert.equal(hashTestPicture(full.body), id)
    const { format, width, height, exif } = await sharp(full.body).metadata()
    assert.deepEqual([format, width, height, exif], ['jpeg', 1200, 1600, undefined])
    assert.equal(full.headers['content-type'], 'image/jpeg')
    assert.equal(full.headers['x-content-type-options'], 'nosniff')
    assert.match(full.headers['cache-control'] ?? '', /private/)
    const small = await api.get(stripApiPrefix(thumbnailUrl))
    const metadata = await sharp(small.body).metadata()
    assert.deepEqual([metadata.width, metadata.height], [240, 240])
    for (const resource of [
      { path: stripApiPrefix(url), etag: full.headers.etag },
      { path: stripApiPrefix(thumbnailUrl), etag: small.headers.etag },
      { path: pictures, etag: itemResponse.headers.etag }
    ]) {
      const conditional = await api.get(resource.path, { headers: { 'if-none-match': resource.etag } })
      assert.deepEqual([conditional.status, conditional.bytes], [304, 0])
    }
    assert.equal((await api.call('HEAD', stripApiPrefix(url))).status, 200)
  })

  test('the image format (PNG, WebP, JPEG) is detected from the content, whatever the Content-Type', async t => {
    const { api, path, pictures } = await createUserWithItem(t)
    const jpeg = await generateTestJpeg({ width: 60, height: 40 })
    const png = await sharp(await generateTestJpeg({ width: 60, height: 40 }))
      .png()
      .toBuffer()
    const webp = await sharp(await generateTestJpeg({ width: 60, height: 40 }))
      .webp()
      .toBuffer()
    const ids: string[] = []
    for (const [type, bytes] of [
      ['application/octet-stream', png],
      ['image/heic', webp],
      ['IMAGE/PNG; charset=binary', jpeg]
    ] as const) {
      const response = await uploadPictureViaApi(api, pictures, bytes, { headers: { 'content-type': type } })
      assert.equal(response.status, 201, `${type}: ${response.text}`)
      ids.push(parsePictureUploadResponse(response).id)
    }
    assert.deepEqual(await getPictureIds(api, path), ids)
  })

  test('pictures appear in the history and the change feed, and follow undo, move, copy and merge', async t => {
    const { api, path, pictures, item } = await createUserWithItem(t)
    const first = parsePictureUploadResponse(await uploadPictureViaApi(api, pictures, await generateTestJpeg()))
    const second = parsePictureUploadResponse(await uploadPictureViaApi(api, pictures, await generateTestJpeg()))
    const { items } = await api.getChangesSince(first.version)
    assert.deepEqual(
      (items[0] as ListChangesResponseBody['items'][0]).pictures.map(({ id }) => id),
      [first.id, second.id]
    )
    const history = (await api.get('/lists/first/history')).json() as {
      changes: { kind: string; items: { before: object; after: object }[] }[]
    }
    assert.deepEqual(
      [history.changes[0]?.kind, history.changes[0]?.items[0]?.before, history.changes[0]?.items[0]?.after],
      ['picture', { pictures: [first.id] }, { pictures: [first.id, second.id] }]
    )
    const removed = await api.delete(stripApiPrefix(first.url))
    assert.equal(removed.status, 200, removed.text)
    assert.deepEqual(await getPictureIds(api, path), [second.id])
    assert.equal(removed.headers.etag, (await api.get(path)).headers.etag)
    for (const { url, thumbnailUrl } of [first]) {
      assertProblemResponse(await api.get(stripApiPrefix(url)), 404, 'not_found')
      assertProblemResponse(await api.get(stripApiPrefix(thumbnailUrl)), 404, 'not_found')
    }
    const { version } = removed.json() as { version: number }
    assert.equal((await api.post(`/lists/first/changes/${version}/undo`)).status, 200)
    assert.deepEqual(await getPictureIds(api, path), [first.id, second.id])

    const other = parseListResponse(await api.post('/lists', { name: 'Outra' }))
    const base = `/lists/${other.id}/items`
    // The other list has an item with the same name, which has its own picture.
    const existing = parseItemResponse(await api.post(base, { name: 'iogurte' }))
    const ownPicture = parsePictureUploadResponse(
      await uploadPictureViaApi(api, `${base}/${existing.id}/pictures`, await generateTestJpeg())
    )
    const copied = await api.post('/lists/first/copy', { items: [item.id], to: other.id, merge: true })
    const [merged] = (copied.json() as { items: ItemResponseBody[] }).items
    assert.deepEqual(
      merged?.pictures.map(({ id }) => id),
      [ownPicture.id, first.id, second.id]
    )
    assert.ok(merged?.pictures.every(({ url }) => url.startsWith(`/api/v1${base}/${existing.id}/`)))
    for (const { url } of merged?.pictures ?? []) assert.equal((await api.get(stripApiPrefix(url))).status, 200)
    await api.post('/lists/first/move', { items: [item.id], to: other.id })
    assert.deepEqual(await getPictureIds(api, `${base}/${item.id}`), [first.id, second.id])
    assertProblemResponse(await api.get(stripApiPrefix(first.url)), 404, 'not_found')
  })

  test('a retried upload or deletion gets the original response, whatever has changed since', async t => {
    const { api, path, pictures } = await createUserWithItem(t)
    const image = await generateTestJpeg()
    const addKey = { headers: { 'idempotency-key': randomUUID() } }
    const response = await uploadPictureViaApi(api, pictures, image, addKey)
    const picture = parsePictureUploadResponse(response)
    const duplicateKey = { headers: { 'idempotency-key': randomUUID() } }
    const duplicate = await uploadPictureViaApi(api, pictures, image, duplicateKey)
    assert.equal(duplicate.status, 200, duplicate.text)
    assert.deepEqual(
      [parsePictureUploadResponse(duplicate).id, duplicate.headers.etag],
      [picture.id, response.headers.etag]
    )
    assert.equal((await getPictureIds(api, path)).length, 1)
    const removeKey = { headers: { 'idempotency-key': randomUUID() } }
    const removed = await api.delete(stripApiPrefix(picture.url), removeKey)
    const assertReplayed = async (label: string) => {
      const before = await countTableRows(site.database, 'changes')
      for (const [first, replay] of [
        [response, await uploadPictureViaApi(api, pictures, image, addKey)],
        [duplicate, await uploadPictureViaApi(api, pictures, image, duplicateKey)],
        [removed, await api.delete(stripApiPrefix(picture.url), removeKey)]
      ] as const) {
        assert.deepEqual(
          [replay.status, replay.json(), replay.headers.etag, replay.headers['idempotency-replayed']],
          [first.status, first.json(), first.headers.etag, 'true'],
          label
        )
      }
      assertProblemResponse(
        await uploadPictureViaApi(api, pictures, await generateTestJpeg(), addKey),
        422,
        'key_reused'
      )
      assertProblemResponse(await api.post('/lists/first/items', { name: 'Pão' }, addKey), 422, 'key_reused')
      assert.equal(await countTableRows(site.database, 'changes'), before, label)
    }
    await assertReplayed('immediately')
    await uploadPictureViaApi(api, pictures, await generateTestJpeg())
    await assertReplayed('after adding another picture')
    await api.delete(path)
    await assertReplayed('after deleting the item')
    assertProblemResponse(await uploadPictureViaApi(api, pictures, image), 404, 'not_found')
    assertProblemResponse(await api.delete(stripApiPrefix(picture.url)), 404, 'not_found')
    for (const key of [undefined, '', 'two words']) {
      const headers = { 'idempotency-key': key }
      const code = key === undefined ? 'key_missing' : 'key_malformed'
      assertProblemResponse(await uploadPictureViaApi(api, pictures, image, { headers }), 400, code)
      assertProblemResponse(await api.delete(stripApiPrefix(picture.url), { headers }), 400, code)
    }
  })

  test('upload and deletion return 412 for a stale If-Match', async t => {
    const { api, path, pictures, item } = await createUserWithItem(t)
    const staleIfMatch = { headers: { 'if-match': `"${item.version}"` } }
    await api.patch(path, { quantity: 2 }, IF_MATCH_ANY_OPTIONS)
    const image = await generateTestJpeg()
    const stale = await uploadPictureViaApi(api, pictures, image, staleIfMatch)
    const { current } = assertProblemResponse(stale, 412, 'precondition_failed')
    assert.deepEqual(current, (await api.get(path)).json())
    const added = parsePictureUploadResponse(
      await uploadPictureViaApi(api, pictures, image, { headers: { 'if-match': stale.headers.etag } })
    )
    assertProblemResponse(await api.delete(stripApiPrefix(added.url), staleIfMatch), 412, 'precondition_failed')
    assertProblemResponse(
      await api.delete(stripApiPrefix(added.url), { headers: { 'if-match': '"x"' } }),
      412,
      'precondition_failed'
    )
    assert.equal((await api.delete(stripApiPrefix(added.url), IF_MATCH_ANY_OPTIONS)).status, 200)
  })

  test('picture routes return 404 for another account’s or item’s picture, and check the token and its scope', async t => {
    const owner = await createUserWithItem(t)
    const added = parsePictureUploadResponse(
      await uploadPictureViaApi(owner.api, owner.pictures, await generateTestJpeg())
    )
    const otherUser = await createUserWithItem(t)
    const ownPicture = parsePictureUploadResponse(
      await uploadPictureViaApi(otherUser.api, otherUser.pictures, await generateTestJpeg())
    )
    const second = await createUserWithItem(t, otherUser.user)
    const before = await countTableRows(site.database, 'changes')
    const withoutRequestId = ({ requestId: _, ...rest }: Record<string, unknown>) => rest
    const notFoundBody = withoutRequestId((await otherUser.api.get('/lists/first/items/404')).json() as never)
    const image = await generateTestJpeg()
    for (const [method, path, raw] of [
      ['GET', owner.pictures],
      ['POST', owner.pictures, image],
      ['GET', stripApiPrefix(added.url)],
      ['GET', stripApiPrefix(added.thumbnailUrl)],
      ['DELETE', stripApiPrefix(added.url)],
      // Another account's picture under the caller's item, a picture of a different item, and unknown pictures.
      ['GET', `${otherUser.pictures}/${added.id}`],
      ['DELETE', `${otherUser.pictures}/${added.id}`],
      ['GET', `${second.pictures}/${ownPicture.id}`],
      ['GET', `${second.pictures}/${ownPicture.id}/thumbnail`],
      ['DELETE', `${second.pictures}/${ownPicture.id}`],
      ['GET', `${otherUser.pictures}/${'0'.repeat(64)}`],
      ['GET', `${otherUser.pictures}/..%2f..%2fetc%2fpasswd`],
      ['GET', '/lists/404/items/1/pictures'],
      ['POST', '/lists/404/items/1/pictures', image],
      ['POST', '/lists/first/items/404/pictures', image]
    ] as const) {
      const response = raw
        ? await uploadPictureViaApi(otherUser.api, path, raw)
        : await otherUser.api.call(method, path)
      assertProblemResponse(response, 404, 'not_found')
      assert.deepEqual(withoutRequestId(response.json() as never), notFoundBody, `${method} ${path}`)
    }
    assert.equal(await countTableRows(site.database, 'changes'), before)
    assert.equal((await owner.api.get(stripApiPrefix(added.url))).status, 200)

    const reader = new TestClient(t, site.server, await createTestApiToken(site, owner.user.account.email, 'read')).api
    assert.equal((await reader.get(stripApiPrefix(added.url))).status, 200)
    assertProblemResponse(await uploadPictureViaApi(reader, owner.pictures, image), 403, 'wrong_scope')
    assertProblemResponse(await reader.delete(stripApiPrefix(added.url)), 403, 'wrong_scope')
    const anonymous = new TestClient(t, site.server).api
    for (const path of [stripApiPrefix(added.url), owner.pictures]) {
      assertProblemResponse(await anonymous.get(path), 401, 'token_missing')
    }
    assertProblemResponse(await uploadPictureViaApi(anonymous, owner.pictures, image), 401, 'token_missing')
  })

  test('an upload returns 409 beyond 3 pictures per item or 500 per account', async t => {
    const owner = await createUserWithItem(t)
    const { api, path, pictures, user: client } = owner
    for (let n = 0; n < 3; n++)
      await uploadPictureViaApi(api, pictures, await generateTestJpeg({ width: 60, height: 40 }))
    const fourth = assertProblemResponse(
      await uploadPictureViaApi(api, pictures, await generateTestJpeg()),
      409,
      'item_pictures_full'
    )
    assert.deepEqual(
      fourth.errors?.map(({ field, in: location }) => [field, location]),
      [['body', 'body']]
    )
    assert.equal((await getPictureIds(api, path)).length, 3)
    const [row] = await site.database.query(
      `select id_cliente as id from clientes where email = '${client.account.email}'`
    )
    const rows = Array.from({ length: 497 }, (_, n) => {
      const hash = n.toString(16).padStart(64, '0')
      return `(${row?.id}, '${hash}', '${hash}', 1, 1, 1, 1)`
    })
    await site.database.query(
      `insert into pictures (account_id, hash, small_hash, bytes, width, height, added_at) values ${rows.join()}`
    )
    const other = await createUserWithItem(t, owner.user)
    const quotaProblem = assertProblemResponse(
      await uploadPictureViaApi(api, other.pictures, await generateTestJpeg()),
      409,
      'account_pictures_full'
    )
    assert.equal(quotaProblem.errors?.length, 1)
    assert.deepEqual(await getPictureIds(api, other.path), [])
  })

  testResponseCoverage(site, 'pictures')
})
