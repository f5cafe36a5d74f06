import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import sharp from 'sharp'
import {
  addPictureViaForm,
  buildMultipartForm,
  extractVisibleText,
  findHtmlTagAttributes,
  findPictureLinksInHtml,
  forEachEngine,
  generateTestJpeg,
  hashTestPicture,
  listPictureFileNames,
  PHONE_PHOTO_DIMENSIONS,
  setUpSuiteSite,
  signUpUserForPictureTest,
  submitPictureForm
} from '../helper.ts'

forEachEngine(
  'invalid picture uploads through the form',
  engine => {
    const site = setUpSuiteSite(engine, { pictures: true })
    const folder = site.filesDir
    const svg = Buffer.from(
      '<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script>alert(1)</script></svg>'
    )
    const hugeImage = () => sharp({ create: { width: 9000, height: 6000, channels: 3, background: '#888' } })
    const cases: [string, () => Promise<Buffer>, RegExp, number?][] = [
      ['nothing', async () => Buffer.alloc(0), /Escolha uma fotografia/],
      ['SVG named as a JPEG', async () => svg, /Use JPEG, PNG ou WebP/],
      ['AVIF', async () => Buffer.from('\0\0\0\x1cftypavif\0\0\0\0avifmif1', 'latin1'), /Use JPEG, PNG ou WebP/],
      ['HEIC', async () => Buffer.from('\0\0\0\x18ftypheic\0\0\0\0mif1heic', 'latin1'), /HEIC/],
      [
        'a truncated picture',
        async () => (await generateTestJpeg(PHONE_PHOTO_DIMENSIONS)).subarray(0, 9000),
        /estragada/
      ],
      [
        'a JPEG signature followed by SVG',
        async () => Buffer.concat([Buffer.from('\xff\xd8\xff', 'latin1'), svg]),
        /estragada/
      ],
      ['54 million pixels in 200 KB', async () => hugeImage().png().toBuffer(), /50 milhões/],
      ['a header that declares a million by a million pixels', buildPixelBomb, /50 milhões|estragada/],
      [
        'more than 32 MB',
        async () => Buffer.concat([await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), Buffer.alloc(32 << 20)]),
        /mais de 32 MB/,
        413
      ]
    ]
    for (const [title, buildBytes, message, status = 400] of cases) {
      test(`${title}: is rejected with a field error, and nothing is stored`, async t => {
        const { client, id, page } = await signUpUserForPictureTest(t, site.server)
        const reply = await submitPictureForm(client, id, {
          bytes: await buildBytes(),
          name: 'foto.jpg',
          type: 'image/jpeg'
        })
        assert.equal(reply.status, status)
        assert.match(reply.text, message)
        assert.match(reply.text, /aria-invalid="true"/)
        // The hint appears at the field, because browsers never refill a file input.
        const hintParts = reply.text.split(
          '<span class="choose-again">O navegador não guardou a fotografia: escolha-a outra vez.'
        )
        assert.equal(hintParts.length - 1, title === 'nothing' ? 0 : 1)
        assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [])
        assert.deepEqual(await listPictureFileNames(folder), [])
      })
    }
  },
  { only: ['sqlite'] }
)

forEachEngine(
  'edge cases of picture uploads',
  engine => {
    const site = setUpSuiteSite(engine, { pictures: true })
    const folder = site.filesDir

    test('a polyglot file is stored as the picture only', async t => {
      const { client, id, page } = await signUpUserForPictureTest(t, site.server)
      const tail = Buffer.from('<script>alert(document.cookie)</script>')
      await addPictureViaForm(client, id, {
        bytes: Buffer.concat([await generateTestJpeg(), tail]),
        name: 'x.html',
        type: 'text/html'
      })
      const [path = ''] = findPictureLinksInHtml((await client.get(page)).text)
      const stored = await client.get(path)
      assert.equal(stored.headers['content-type'], 'image/jpeg')
      assert.ok(!stored.body.includes('<script>'))
    })

    test('a corrupted file returns 404 until it is uploaded again, and other pictures are unaffected', async t => {
      const { client, id, page } = await signUpUserForPictureTest(t, site.server)
      const jpegs = [await generateTestJpeg(), await generateTestJpeg()] as const
      for (const jpeg of jpegs) await addPictureViaForm(client, id, jpeg)
      const [bad = '', good = ''] = findPictureLinksInHtml((await client.get(page)).text)
      const hash = bad.slice(-64)
      await writeFile(join(folder, hash.slice(0, 2), hash), 'something else')
      assert.equal((await client.get(bad)).status, 404)
      assert.equal((await client.get(good)).status, 200)
      await addPictureViaForm(client, id, jpegs[0])
      assert.equal(hashTestPicture((await client.get(bad)).body), hash)
    })

    test('after an expired form or a logout, the user returns to the page and is prompted to choose the file again', async t => {
      const { client, page } = await signUpUserForPictureTest(t, site.server)
      const { type, body } = buildMultipartForm({ csrf_token: 'old', operation: 'k' }, [
        { bytes: await generateTestJpeg() }
      ])
      const send = () => client.send('POST', page, { headers: { 'content-type': type }, body })
      const expired = await send()
      assert.equal(expired.status, 403)
      assert.ok(
        findHtmlTagAttributes(expired.text, 'a').some(({ href }) => href === `${page}?escolher=1`),
        extractVisibleText(expired.text)
      )
      const message = /O navegador não guardou a fotografia: escolha-a outra vez/
      assert.match(extractVisibleText((await client.get(`${page}?escolher=1`)).text), message)
      assert.doesNotMatch(extractVisibleText((await client.get(page)).text), message)
      await client.logout()
      const { location } = (await send()).headers
      const next = new URL(String(location), site.server.url).searchParams.get('next')
      assert.equal(next, `${page}?escolher=1`)
    })

    test("the client's file name is never used as a path", async t => {
      const { client, id, page } = await signUpUserForPictureTest(t, site.server)
      for (const name of ['../../../../tmp/owned.jpg', '/etc/cron.d/x', 'C:\\x', 'a\0b', '']) {
        const reply = await submitPictureForm(client, id, { bytes: await generateTestJpeg(), name })
        assert.ok([303, 400].includes(reply.status), `${name}: ${reply.status}`)
        for (const path of findPictureLinksInHtml((await client.get(page)).text)) {
          await client.post(`${page}/apagar`, { hash: path.slice(-64), operation: name })
        }
      }
      for (const name of await listPictureFileNames(folder)) assert.match(name, /^[0-9a-f]{64}$/)
    })

    test('a multipart form that is truncated or has two files, extra fields or no boundary is rejected', async t => {
      const { client, page } = await signUpUserForPictureTest(t, site.server)
      await client.get(page)
      const fields = { csrf_token: client.csrf() ?? '', operation: 'k' }
      const bytes = await generateTestJpeg()
      const validForm = buildMultipartForm(fields, [{ bytes }])
      const before = await listPictureFileNames(folder)
      const extraFields = Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`x${n}`, 'y']))
      const send = ({ type, body }: { type: string; body: Buffer }) =>
        client.send('POST', page, { headers: { 'content-type': type }, body })
      for (const form of [
        { ...validForm, body: validForm.body.subarray(0, validForm.body.length - 60) },
        { ...validForm, body: validForm.body.subarray(0, 300) },
        { ...validForm, type: 'multipart/form-data' },
        { ...validForm, type: 'multipart/form-data; boundary=other' },
        buildMultipartForm(fields, [{ bytes }, { bytes, field: 'outra' }]),
        buildMultipartForm({ ...fields, ...extraFields }, [{ bytes }]),
        buildMultipartForm({ ...fields, x: 'y'.repeat(5000) }, [{ bytes }])
      ]) {
        const reply = await send(form)
        assert.ok(reply.status === 400 || reply.status === 403, `${form.type}: ${reply.status}`)
      }
      assert.equal(
        (
          await send({
            type: 'application/x-www-form-urlencoded',
            body: Buffer.from(new URLSearchParams(fields).toString())
          })
        ).status,
        400
      )
      assert.deepEqual(await listPictureFileNames(folder), before)
      assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [])
    })

    test('no other route accepts a multipart form', async t => {
      const { client } = await signUpUserForPictureTest(t, site.server)
      await client.get('/carrinho/')
      const { type, body } = buildMultipartForm({ csrf_token: client.csrf() ?? '', product_type: 'x' }, [
        { bytes: await generateTestJpeg() }
      ])
      for (const path of ['/carrinho/', '/login', '/apagar_artigo', '/conta/apagar']) {
        const reply = await client.send('POST', path, { headers: { 'content-type': type }, body })
        assert.ok([413, 415].includes(reply.status), `${path}: ${reply.status}`)
      }
    })

    test('a fourth picture for an item is rejected with 409', async t => {
      const { client, id, page } = await signUpUserForPictureTest(t, site.server)
      for (let n = 0; n < 3; n++) await addPictureViaForm(client, id, await generateTestJpeg())
      assert.doesNotMatch((await client.get(page)).text, /type="file"/)
      const reply = await submitPictureForm(client, id, await generateTestJpeg())
      assert.equal(reply.status, 409)
      assert.match(reply.text, /já tem 3 fotografias/)
      assert.equal(findPictureLinksInHtml((await client.get(page)).text).length, 3)
    })

    test("an account's 501st picture is rejected with 409", async t => {
      const { client, id } = await signUpUserForPictureTest(t, site.server)
      await addPictureViaForm(client, id, await generateTestJpeg())
      const [row] = await site.database.query('select max(account_id) as id from pictures')
      for (let n = 1; n < 500; n++) {
        const hash = n.toString(16).padStart(64, '0')
        await site.database.query(
          `insert into pictures (account_id, hash, small_hash, bytes, width, height, added_at) values (${row?.id}, '${hash}', '${hash}', 1, 1, 1, 1)`
        )
      }
      const reply = await submitPictureForm(client, id, await generateTestJpeg())
      assert.equal(reply.status, 409)
      assert.match(reply.text, /até 500 fotografias/)
    })
  },
  { only: ['sqlite'] }
)

/** Builds a tiny PNG whose header declares a million by a million pixels. */
async function buildPixelBomb(): Promise<Buffer> {
  const png = await sharp({ create: { width: 8, height: 8, channels: 3, background: '#888' } })
    .png()
    .toBuffer()
  png.writeUInt32BE(1_000_000, 16)
  png.writeUInt32BE(1_000_000, 20)
  return png
}
