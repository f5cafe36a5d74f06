import Type, { type Static } from 'typebox'
import type { ListId } from '../../../lists/access.ts'
import { parsePictureHashes } from '../../../model/items/picture-hashes.ts'
import { MAX_PICTURES_PER_ITEM } from '../../../model/limits.ts'
import { API_PREFIX } from '../plugin.ts'
import { createSchemaRef } from '../response-schemas.ts'

const EXAMPLE_HASH = '3b8f0c52d6f14c0f7c1f0f3a9a1e5a2d6f0b9a7c4d2e1f8a5b6c7d8e9f001122'

const fields = {
  id: Type.String({ description: 'The SHA-256 of the stored JPEG, in hexadecimal.' }),
  type: Type.String({ const: 'image/jpeg', description: 'The stored format, whatever format was uploaded.' }),
  url: Type.String({
    format: 'uri-reference',
    description: 'The path of the picture: upright, at most 1,600 pixels on each side.'
  }),
  thumbnailUrl: Type.String({ format: 'uri-reference', description: 'The path of a square thumbnail of 240 pixels.' })
}
const EXAMPLE_PICTURE = {
  id: EXAMPLE_HASH,
  type: 'image/jpeg',
  url: `${API_PREFIX}/lists/7/items/17/pictures/${EXAMPLE_HASH}`,
  thumbnailUrl: `${API_PREFIX}/lists/7/items/17/pictures/${EXAMPLE_HASH}/thumbnail`
}

const pictureSchema = Type.Object(fields, {
  $id: 'Picture',
  description: 'A picture of an item.',
  examples: [EXAMPLE_PICTURE]
})
type PictureJson = Static<typeof pictureSchema>

/** The schema of the `pictures` member of an API response. */
export const picturesFieldSchema = Type.Array(Type.Unsafe<PictureJson>(createSchemaRef('Picture')), {
  maxItems: MAX_PICTURES_PER_ITEM,
  description: 'The pictures of the item, oldest first.'
})

const picturesSchema = Type.Object(
  { version: Type.Integer({ description: 'The `version` of the item.' }), pictures: picturesFieldSchema },
  { $id: 'Pictures', description: 'The pictures of an item.', examples: [{ version: 12, pictures: [EXAMPLE_PICTURE] }] }
)

const addedPictureSchema = Type.Object(
  {
    ...fields,
    list: Type.String({ description: 'The id of the list.' }),
    version: Type.Integer({ description: 'The version of the change, which can be used to undo it.' })
  },
  {
    $id: 'AddedPicture',
    description: 'A picture that was just added.',
    examples: [{ ...EXAMPLE_PICTURE, list: '7', version: 12 }]
  }
)

/** The picture schemas to register as shared components of the OpenAPI document. */
export const openApiPictureSchemas = [pictureSchema, picturesSchema, addedPictureSchema]

/** Converts a picture's hash to its API representation, with the URLs of the picture and its thumbnail. */
export function toPictureJson(hash: string, list: ListId, itemId: string): PictureJson {
  const url = `${API_PREFIX}/lists/${list}/items/${itemId}/pictures/${hash}`
  return { id: hash, type: 'image/jpeg', url, thumbnailUrl: `${url}/thumbnail` }
}

export const toPictureJsonArray = (pictures: string | null, list: ListId, itemId: string): PictureJson[] =>
  parsePictureHashes(pictures).map(hash => toPictureJson(hash, list, itemId))
