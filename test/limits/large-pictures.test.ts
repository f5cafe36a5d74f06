import assert from 'node:assert/strict'
import { test } from 'node:test'
import sharp from 'sharp'
import {
  addedIn,
  apiSite,
  folderOfFiles,
  forEachEngine,
  itemIn,
  pathOf,
  photosOn,
  sendPhoto,
  sendPicture,
  visibleText,
  withItem
} from '../helper.ts'

/** What cameras of 50 megapixels take. */
const LARGEST = { width: 8192, height: 6144 }
const FILE_BYTES = 25 * 1024 * 1024

const taken = () => sharp({ create: { ...LARGEST, channels: 3, background: '#795' } })
const onItsSide = () => taken().withMetadata({ orientation: 6 })
/** As large as a file with details. */
const filled = (file: Buffer) => Buffer.concat([file, Buffer.alloc(FILE_BYTES - file.length)])

forEachEngine(
  'photographs of 50 megapixels and 25 MB',
  engine => {
    const { site, member } = apiSite(engine, undefined, { FILES_DIR: folderOfFiles(), FILES_MS: '60000' })

    test('are taken of several people at a time, without scripts and by the API, and kept upright', async t => {
      const progressive = filled(await onItsSide().jpeg({ progressive: true, chromaSubsampling: '4:4:4' }).toBuffer())
      const turned = filled(await onItsSide().jpeg().toBuffer())
      const png = filled(await taken().png({ compressionLevel: 1 }).toBuffer())

      const byForm = async (file: Buffer) => {
        const { client, id, page } = await withItem(t, site.server)
        const reply = await sendPhoto(client, id, file)
        assert.equal(reply.status, 303, visibleText(reply.text))
        const [path = ''] = photosOn((await client.get(page)).text)
        return (await client.get(path)).body
      }
      const byProgram = async (file: Buffer) => {
        const { program } = await member(t)
        const { id } = itemIn(await program.post('/lists/first/items', { name: 'Pão' }))
        const { url } = addedIn(await sendPicture(program, `/lists/first/items/${id}/pictures`, file))
        return (await program.get(pathOf(url))).body
      }
      const kept = await Promise.all([byForm(progressive), byProgram(turned), byForm(png)])
      const sizes = await Promise.all(kept.map(file => sharp(file).metadata()))
      assert.deepEqual(
        sizes.map(({ width, height }) => [width, height]),
        [
          [1200, 1600],
          [1200, 1600],
          [1600, 1200]
        ]
      )
    })
  },
  ['sqlite']
)
