import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { crc32, inflateRawSync } from 'node:zlib'
import sharp from 'sharp'
import {
  addPictureViaForm,
  buildMultipartForm,
  createSignedInClient,
  extractVisibleText,
  findPictureLinksInHtml,
  forEachEngine,
  generateAccountDetails,
  generateTestJpeg,
  hashTestPicture,
  listPictureFileNames,
  PHONE_PHOTO_DIMENSIONS,
  setUpSuiteSite,
  signUpUserForPictureTest,
  submitPictureForm,
  type TestCleanupScope,
  TestClient
} from '../helper.ts'

forEachEngine('item pictures', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })
  const folder = site.filesDir

  test('an upload is rotated, resized and stripped of metadata, and shown on the item, list and pictures pages', async t => {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    assert.doesNotMatch((await client.get('/carrinho/')).text, /class="ph"/)
    const sent = await generateTestJpeg(PHONE_PHOTO_DIMENSIONS)
    const before = await sharp(sent).metadata()
    assert.equal(before.orientation, 6)
    assert.ok(before.exif?.includes('Telefone'))
    await addPictureViaForm(client, id, sent)

    const [path] = findPictureLinksInHtml((await client.get(page)).text)
    assert.ok(path)
    const large = await client.get(path)
    assert.equal(large.status, 200)
    const after = await sharp(large.body).metadata()
    assert.deepEqual([after.format, after.width, after.height], ['jpeg', 1200, 1600])
    assert.deepEqual(
      [after.exif, after.icc, after.xmp, after.orientation],
      [undefined, undefined, undefined, undefined]
    )
    const small = await sharp((await client.get(`${path}/pequena`)).body).metadata()
    assert.deepEqual([small.format, small.width, small.height, small.exif], ['jpeg', 240, 240, undefined])

    assert.match((await client.get(`/carrinho/artigo/${id}`)).text, new RegExp(`${path}/pequena`))
    assert.match((await client.get('/carrinho/')).text, /class="ph"/)
    // The file's name is the hash of its content.
    const hash = path.slice(-64)
    assert.equal(hashTestPicture(large.body), hash)
    assert.equal(hashTestPicture(await readFile(join(folder, hash.slice(0, 2), hash))), hash)
  })

  test('the history describes the undo and redo of an upload as picture changes', async t => {
    const { client, id } = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    for (const version of ['2', '3']) await client.post('/carrinho/anular', { version })
    const history = extractVisibleText((await client.get('/carrinho/historico')).text)
    assert.equal(history.match(/Adicionou uma fotografia a «iogurte»/g)?.length, 3, history)
  })

  test('uploading a picture that the item already has is reported as a duplicate in JSON', async t => {
    const { client, id } = await signUpUserForPictureTest(t, site.server)
    const file = await generateTestJpeg()
    await addPictureViaForm(client, id, file)
    const duplicate = await submitPictureForm(client, id, file, { headers: { accept: 'application/json' } })
    assert.equal((duplicate.json() as { message: string }).message, 'Essa fotografia já lá estava.')
  })

  test('adding and deleting a picture are changes that appear in the history and can be undone', async t => {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    await client.get('/carrinho/')
    await addPictureViaForm(client, id, await generateTestJpeg())
    const paths = findPictureLinksInHtml((await client.get(page)).text)
    assert.equal(paths.length, 2)
    assert.match(
      extractVisibleText((await client.get('/carrinho/historico')).text),
      /Adicionou uma fotografia a «iogurte»/
    )
    assert.equal((await client.post('/carrinho/anular', { version: '3' })).status, 303)
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), paths.slice(0, 1))

    const hash = paths[0]?.slice(-64) ?? ''
    const removed = await client.post(`${page}/apagar`, { hash, operation: client.hidden('operation') ?? '' })
    assert.equal(removed.status, 303)
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [])
    assert.match(
      extractVisibleText((await client.get('/carrinho/historico')).text),
      /Apagou uma fotografia de «iogurte»/
    )
    await client.post('/carrinho/anular', { version: '5' })
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), paths.slice(0, 1))

    // Pictures disappear with their item, and return when its deletion is undone.
    await client.get('/carrinho/')
    await client.post('/apagar_artigo', { id: String(id) })
    assert.equal((await client.get(page)).status, 404)
    await client.post('/carrinho/anular', { version: '7' })
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), paths.slice(0, 1))
  })

  test('a past version shows thumbnails, also of a deleted item, and notes pictures that are no longer stored', async t => {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    await addPictureViaForm(client, id, await generateTestJpeg())
    const paths = findPictureLinksInHtml((await client.get(page)).text)
    const hashes = paths.map(path => path.slice(-64))
    await client.get(page)
    await client.post(`${page}/apagar`, { hash: hashes[0] ?? '', operation: client.hidden('operation') ?? '' })
    await client.post('/apagar_artigo', { id: String(id) })
    const getPicturesAt = async (version: number) => {
      const { status, text } = await client.get(`/carrinho/historico/${version}`)
      assert.equal(status, 200)
      return {
        photos: findPictureLinksInHtml(text),
        lost: /fotografias? que tinha/.exec(extractVisibleText(text))?.[0]
      }
    }
    assert.deepEqual(await getPicturesAt(1), { photos: [], lost: undefined })
    assert.deepEqual(await getPicturesAt(2), { photos: paths.slice(0, 1), lost: undefined })
    assert.deepEqual(await getPicturesAt(3), { photos: paths, lost: undefined })
    assert.deepEqual(await getPicturesAt(4), { photos: paths.slice(1), lost: undefined })
    assert.deepEqual(await getPicturesAt(5), { photos: [], lost: undefined })
    for (const path of paths) assert.equal((await client.get(`${path}/pequena`)).status, 200)

    // Simulate the sweep, which deletes a picture once no item has referenced it for a month.
    await site.database.query(`delete from pictures where hash = '${hashes[0]}'`)
    assert.deepEqual(await getPicturesAt(3), { photos: paths.slice(1), lost: 'fotografia que tinha' })
    await site.database.query(`delete from pictures where hash = '${hashes[1]}'`)
    assert.deepEqual(await getPicturesAt(3), { photos: [], lost: 'fotografias que tinha' })
    assert.match(
      extractVisibleText((await client.get('/carrinho/historico/3')).text),
      /2 fotografias que tinha já não estão guardadas/
    )
  })

  test('copying an item merges its pictures into those of the matching item, up to three', async t => {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    await addPictureViaForm(client, id, await generateTestJpeg())
    await client.get('/listas/')
    await client.post('/listas/', { name: 'Outra', operation: client.hidden('operation') ?? '' })
    const other = /\/listas\/(\d+)\//.exec((await client.get('/listas/')).text)?.[1] ?? ''
    const copyItem = async () => {
      await client.get(`/carrinho/mover?artigo=${id}`)
      const operation = client.hidden('operation') ?? ''
      return client.post('/carrinho/mover', { id: String(id), to: other, do: 'copiar', operation })
    }
    const getHashes = async (path: string) =>
      findPictureLinksInHtml((await client.get(path)).text).map(url => url.slice(-64))
    const hashes = await getHashes(page)
    assert.equal((await copyItem()).status, 303)
    const copiedId = /\/artigo\/(\d+)/.exec((await client.get(`/listas/${other}/`)).text)?.[1] ?? ''
    const copiedPage = `/listas/${other}/artigo/${copiedId}/fotografias`
    assert.deepEqual(await getHashes(copiedPage), hashes)
    // Delete a different picture on each list, and add a new one to the source.
    await client.get(copiedPage)
    await client.post(`${copiedPage}/apagar`, { hash: hashes[0] ?? '', operation: client.hidden('operation') ?? '' })
    await client.get(page)
    await client.post(`${page}/apagar`, { hash: hashes[1] ?? '', operation: client.hidden('operation') ?? '' })
    await addPictureViaForm(client, id, await generateTestJpeg())
    const [first = '', third = ''] = await getHashes(page)
    assert.equal(first, hashes[0])
    assert.equal((await copyItem()).status, 303)
    assert.deepEqual(await getHashes(copiedPage), [hashes[1], first, third])
    for (const path of findPictureLinksInHtml((await client.get(copiedPage)).text)) {
      assert.equal((await client.get(path)).status, 200)
    }
  })

  test('uploads are deduplicated by idempotency key and by content', async t => {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    const picture = await generateTestJpeg()
    await client.get(page)
    const fields = { csrf_token: client.csrf() ?? '', operation: client.hidden('operation') ?? '' }
    const send = (bytes: Buffer) => {
      const { type, body } = buildMultipartForm(fields, [{ bytes }])
      return client.send('POST', page, { headers: { 'content-type': type, accept: 'application/json' }, body })
    }
    const [first, second] = await Promise.all([send(picture), send(picture)])
    assert.deepEqual([first.status, second.status], [200, 200], first.text + second.text)
    assert.equal((first.json() as { version: number }).version, (second.json() as { version: number }).version)
    assert.equal((await send(await generateTestJpeg())).status, 409, 'the key was used for another picture')
    const count = (await listPictureFileNames(folder)).length
    await addPictureViaForm(client, id, picture)
    assert.equal(findPictureLinksInHtml((await client.get(page)).text).length, 1)
    // Another account's upload of the same picture shares the files.
    const other = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(other.client, other.id, picture)
    assert.equal((await listPictureFileNames(folder)).length, count)
    const [row] = await site.database.query(
      `select count(*) as n from pictures where hash = '${findPictureLinksInHtml((await client.get(page)).text)[0]?.slice(-64)}'`
    )
    assert.equal(Number(row?.n), 2)
  })

  test('picture routes reject other accounts, anonymous clients, forged forms and invalid hashes', async t => {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    const [path = ''] = findPictureLinksInHtml((await client.get(page)).text)
    const otherUser = await signUpUserForPictureTest(t, site.server)
    // The other account has its own list and pictures.
    await addPictureViaForm(otherUser.client, otherUser.id, await generateTestJpeg())
    for (const url of [path, `${path}/pequena`, page, path.replace('/carrinho', '/listas/1')]) {
      assert.equal((await otherUser.client.get(url)).status, 404, url)
    }
    assert.equal((await submitPictureForm(otherUser.client, id, await generateTestJpeg())).status, 404)
    const removal = await otherUser.client.post(`${page}/apagar`, { hash: path.slice(-64) })
    assert.equal(removal.status, 404)
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [path])

    const anonymous = new TestClient(t, site.server)
    assert.equal((await anonymous.get(path)).status, 302)
    const { type, body } = buildMultipartForm({}, [{ bytes: await generateTestJpeg() }])
    const signedOut = await anonymous.send('POST', page, { headers: { 'content-type': type }, body })
    assert.equal(signedOut.status, 302)
    // Without a CSRF token, or cross-site.
    assert.equal((await client.send('POST', page, { headers: { 'content-type': type }, body })).status, 403)
    await client.get(page)
    const forged = buildMultipartForm({ csrf_token: client.csrf() ?? '' }, [{ bytes: await generateTestJpeg() }])
    for (const [name, value] of [
      ['origin', 'https://example.org'],
      ['sec-fetch-site', 'cross-site']
    ] as const) {
      const response = await client.send('POST', page, {
        headers: { 'content-type': forged.type, [name]: value },
        body: forged.body
      })
      assert.equal(response.status, 403)
    }
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [path])
    for (const invalidHash of [
      '../../etc/passwd',
      '%2e%2e%2f%2e%2e%2fetc%2fpasswd',
      `${'A'.repeat(64)}`,
      '0'.repeat(64),
      'x'
    ]) {
      assert.equal((await client.get(`/carrinho/fotografia/${invalidHash}`)).status, 404, invalidHash)
    }
  })

  /** Uploads a picture, and returns its path and the response to a plain GET. */
  async function addAndGetPicture(t: TestCleanupScope) {
    const { client, id, page } = await signUpUserForPictureTest(t, site.server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    const [path = ''] = findPictureLinksInHtml((await client.get(page)).text)
    const full = await client.get(path)
    return { client, path, full, tag: full.headers.etag ?? '' }
  }

  test('a picture is served as a private image/jpeg, with nosniff and a sandbox CSP', async t => {
    const { headers } = (await addAndGetPicture(t)).full
    assert.equal(headers['content-type'], 'image/jpeg')
    assert.equal(headers['x-content-type-options'], 'nosniff')
    assert.equal(
      headers['content-security-policy'],
      "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; sandbox"
    )
    assert.match(headers['cache-control'] ?? '', /private/)
  })

  test('a picture request with a matching If-None-Match gets 304', async t => {
    const { client, path, tag } = await addAndGetPicture(t)
    const conditional = await client.get(path, { 'if-none-match': tag })
    assert.deepEqual([conditional.status, conditional.bytes], [304, 0])
  })

  test('a picture request with a single Range gets that part, unless If-Range differs', async t => {
    const { client, path, full, tag } = await addAndGetPicture(t)
    assert.equal(full.headers['accept-ranges'], 'bytes')
    const size = full.bytes
    for (const [range, from, to] of [
      ['bytes=0-9', 0, 9],
      ['bytes=10-', 10, size - 1],
      ['bytes=-5', size - 5, size - 1],
      [`bytes=5-${size * 2}`, 5, size - 1]
    ] as const) {
      const part = await client.get(path, { range, 'if-range': tag })
      assert.equal(part.status, 206, range)
      assert.equal(part.headers['content-range'], `bytes ${from}-${to}/${size}`)
      assert.deepEqual(part.body, full.body.subarray(from, to + 1))
    }
    assert.equal((await client.get(path, { range: `bytes=${size}-` })).status, 416)
    assert.equal((await client.get(path, { range: 'bytes=0-9', 'if-range': '"other"' })).status, 200)
    assert.equal((await client.get(path, { range: 'bytes=0-1,3-4' })).status, 200)
  })

  test('pictures are included in the data export, and deleted with the account', async t => {
    const account = generateAccountDetails()
    const client = new TestClient(t, site.server)
    await client.signup(account)
    await client.addItem({ tipo: 'iogurte' })
    const [item] = await client.items()
    await addPictureViaForm(client, Number(item?.id), await generateTestJpeg())
    const exported = JSON.parse((await client.get('/conta/copia.json')).text)
    assert.equal(exported.pictures.length, 1)
    assert.equal(exported.items[0].pictures, exported.pictures[0].hash)
    const { hash } = exported.pictures[0]
    assert.match((await client.get('/conta')).text, /href="\/conta\/fotografias\.zip"/)
    // The images come in a separate ZIP file, named by the hashes in the JSON export.
    const archive = await client.get('/conta/fotografias.zip')
    assert.equal(archive.headers['content-type'], 'application/zip')
    const stored = (await client.get(`/carrinho/fotografia/${hash}`)).body
    assert.deepEqual(readZipEntries(archive.body), [{ name: `${hash}.jpg`, hash: hashTestPicture(stored) }])
    const otherUser = await createSignedInClient(t, site.server)
    assert.deepEqual(readZipEntries((await otherUser.get('/conta/fotografias.zip')).body), [])
    assert.equal((await client.get(`/carrinho/fotografia/${hash}`)).status, 200)
    await client.get('/conta/apagar')
    assert.equal((await client.post('/conta/apagar', { password: account.password })).status, 303)
    assert.deepEqual(await site.database.query(`select hash from pictures where hash = '${hash}'`), [])
  })
})

/** Lists the entries in a ZIP file's central directory, and verifies their checksums. */
function readZipEntries(archive: Buffer): { name: string; hash: string }[] {
  const end = archive.length - 22
  assert.equal(archive.readUInt32LE(end), 0x06054b50)
  const entries = []
  let offset = archive.readUInt32LE(end + 16)
  for (let n = archive.readUInt16LE(end + 10); n > 0; n--) {
    assert.equal(archive.readUInt32LE(offset), 0x02014b50)
    const nameLength = archive.readUInt16LE(offset + 28)
    const name = archive.toString('latin1', offset + 46, offset + 46 + nameLength)
    const local = archive.readUInt32LE(offset + 42)
    assert.equal(archive.readUInt32LE(local), 0x04034b50)
    const start = local + 30 + archive.readUInt16LE(local + 26)
    const content = inflateRawSync(archive.subarray(start, start + archive.readUInt32LE(offset + 20)))
    assert.equal(crc32(content), archive.readUInt32LE(offset + 16))
    entries.push({ name, hash: hashTestPicture(content) })
    offset += 46 + nameLength
  }
  assert.equal(offset, end)
  return entries
}
