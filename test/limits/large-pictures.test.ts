import assert from 'node:assert/strict'
import { test } from 'node:test'
import sharp from 'sharp'
import {
  createTestUser,
  extractVisibleText,
  findPictureLinksInHtml,
  forEachEngine,
  parseItemResponse,
  parsePictureUploadResponse,
  setUpSuiteSite,
  signUpUserForPictureTest,
  stripApiPrefix,
  submitPictureForm,
  uploadPictureViaApi
} from '../helper.ts'

/** The image size of a 50-megapixel camera. */
const LARGEST_SIZE = { width: 8192, height: 6144 }
const FILE_BYTES = 25 * 1024 * 1024

const cameraImage = () => sharp({ create: { ...LARGEST_SIZE, channels: 3, background: '#795' } })
const rotatedImage = () => cameraImage().withMetadata({ orientation: 6 })
/** Pads the file to the size of a detailed photograph. */
const padToFileSize = (file: Buffer) => Buffer.concat([file, Buffer.alloc(FILE_BYTES - file.length)])

forEachEngine(
  'photographs of 50 megapixels and 25 MB',
  engine => {
    const site = setUpSuiteSite(engine, { pictures: true })

    test('are accepted concurrently through the form and the API, and stored upright and scaled down', async t => {
      const progressive = padToFileSize(
        await rotatedImage().jpeg({ progressive: true, chromaSubsampling: '4:4:4' }).toBuffer()
      )
      const rotated = padToFileSize(await rotatedImage().jpeg().toBuffer())
      const png = padToFileSize(await cameraImage().png({ compressionLevel: 1 }).toBuffer())

      const uploadByForm = async (file: Buffer) => {
        const { client, id, page } = await signUpUserForPictureTest(t, site.server)
        const reply = await submitPictureForm(client, id, file)
        assert.equal(reply.status, 303, extractVisibleText(reply.text))
        const [path = ''] = findPictureLinksInHtml((await client.get(page)).text)
        return (await client.get(path)).body
      }
      const uploadByApi = async (file: Buffer) => {
        const { api } = await createTestUser(t, site)
        const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
        const { url } = parsePictureUploadResponse(
          await uploadPictureViaApi(api, `/lists/first/items/${id}/pictures`, file)
        )
        return (await api.get(stripApiPrefix(url))).body
      }
      const stored = await Promise.all([uploadByForm(progressive), uploadByApi(rotated), uploadByForm(png)])
      const sizes = await Promise.all(stored.map(file => sharp(file).metadata()))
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
  { only: ['sqlite'] }
)
