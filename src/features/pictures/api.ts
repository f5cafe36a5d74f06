import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import { FilesError } from '../../files/errors.ts'
import type { NotTaken } from '../../files/jobs.ts'
import { Problem, type ProblemCode } from '../../http/api/problem.ts'
import {
  etagOf,
  ifMatchHeaders,
  keyOf,
  noQuery,
  readHeaders,
  replayed,
  seenBy,
  sendVersion
} from '../../http/api/request.ts'
import {
  asChange,
  ITEM,
  itemAsJson,
  itemIdOf,
  itemOf,
  itemParams,
  LOCATION,
  notThere
} from '../../http/api/resources/item.ts'
import { pictureAsJson, pictureSchemas, picturesAsJson } from '../../http/api/resources/picture.ts'
import { answers, answersUnlessKnown, CONTENT_RANGE, OF_WRITES, ref } from '../../http/api/response-schemas.ts'
import { rawUploads, type Upload, type UploadRoom } from '../../http/request/uploads.ts'
import { paramsOf, refusal, refusals } from '../../http/response/error-map.ts'
import { isKnown } from '../../http/response/etags.ts'
import { sendJpeg, sendKnown, tagOf } from '../../http/response/send-picture.ts'
import type { History } from '../../lists/history/service.ts'
import type { Carts, Item } from '../../lists/items/service.ts'
import { MAX_OF_ACCOUNT, MAX_OF_ITEM, MAX_SENT_MB } from '../../lists/pictures/hashes.ts'
import { failureOf } from '../../lists/pictures/problems.ts'
import type { Pictures } from '../../lists/pictures/service.ts'
import type { FieldError } from '../../shared/field-error.ts'

const PICTURES = `${ITEM}/pictures`
const PICTURE = `${PICTURES}/:picture`

/** The accepted Content-Types. The picture's format is detected from its bytes. */
const ACCEPTED_TYPE = /^\s*(?:image\/[\w.+-]+|application\/octet-stream)\s*(?:;|$)/i
const DOCUMENTED_TYPES = ['image/jpeg', 'image/png', 'image/webp', 'application/octet-stream']
const JPEG = 'image/jpeg'

const bytes = (description: string) => Type.Unsafe<unknown>({ type: 'string', format: 'binary', description })

const ACCEPT_RANGES = { 'Accept-Ranges': { type: 'string', const: 'bytes' } }
const fileHeaders = Type.Object({
  ...readHeaders.properties,
  Range: Type.Optional(
    Type.String({
      description: 'The bytes that are wanted, as one range; several, or what is none, are answered with all.',
      examples: ['bytes=0-1023']
    })
  ),
  'If-Range': Type.Optional(
    Type.String({
      description: 'The ETag of what there is the rest of: of another file all is sent.',
      examples: [`"${'3b8f'.repeat(16)}"`]
    })
  )
})

const pictureParams = Type.Object({
  ...itemParams.properties,
  picture: Type.String({ description: 'The id of a picture of the item.' })
})

interface Parts {
  carts: Carts
  pictures: Pictures
  history: History
  room: UploadRoom
}

/** A problem that names the whole body as the wrong field. */
const refused = (code: ProblemCode, error: FieldError): Problem =>
  new Problem(code, { fields: [{ field: 'body', in: 'body', pointer: '', error }], params: paramsOf(code) })

/** Why the picture that was sent cannot be kept. */
function notTaken(why: NotTaken): Problem {
  switch (why) {
    case 'empty':
      return refused('invalid', { key: 'field.required' })
    case 'broken':
      return refused('invalid', { key: 'picture.broken' })
    case 'pixels':
      return refused('too_large', { key: 'picture.pixels' })
    default:
      return refused('not_a_picture', { key: `picture.${why}` })
  }
}

/** The pictures of an item. */
export function picturesApi(api: FastifyInstance, { carts, pictures, history, room }: Parts): void {
  for (const schema of pictureSchemas) api.addSchema(schema)
  const about = { tags: ['pictures'], querystring: noQuery }

  const find = async (request: FastifyRequest): Promise<Item> => {
    const found = await carts.find(request.db, request.list, itemOf(request))
    if (!found) throw await notThere(request, carts, [itemOf(request)])
    return found
  }

  const stale = (reply: FastifyReply, { id: list }: FastifyRequest['list'], item: Item): Problem => {
    reply.header('etag', etagOf(item.version))
    return refusal('stale', itemAsJson(item, list))
  }

  api.get(
    PICTURES,
    {
      schema: {
        ...about,
        operationId: 'listPictures',
        summary: 'The pictures of an item',
        params: itemParams,
        headers: readHeaders,
        response: answersUnlessKnown(
          { description: 'The pictures; the ETag is the item’s.', body: ref('Pictures') },
          404
        )
      }
    },
    async (request, reply) => {
      const item = await find(request)
      const { id: list } = request.list
      const shown = picturesAsJson(item.pictures, list, itemIdOf(item))
      return sendVersion(request, reply, item.version, { version: item.version, pictures: shown })
    }
  )

  for (const [path, operationId, summary, isSmall] of [
    [PICTURE, 'getPicture', 'A picture, as a JPEG', false],
    [`${PICTURE}/thumbnail`, 'getThumbnail', 'A small square of a picture, as a JPEG', true]
  ] as const) {
    api.get(
      path,
      {
        schema: {
          ...about,
          operationId,
          summary,
          params: pictureParams,
          headers: fileHeaders,
          response: answersUnlessKnown(
            [
              { description: 'The file.', body: bytes('A JPEG.'), type: JPEG, headers: ACCEPT_RANGES },
              {
                status: 206,
                description: 'The part of it that was asked for.',
                body: bytes('A part of a JPEG.'),
                type: JPEG,
                headers: { ...ACCEPT_RANGES, ...CONTENT_RANGE }
              }
            ],
            404,
            416
          )
        }
      },
      async (request, reply) => {
        const { picture } = request.params as Static<typeof pictureParams>
        const item = await find(request)
        if (!pictures.hashesOf(item).includes(picture)) throw new Problem('not_found')
        const file = await pictures.fileOf(request.db, request.list, picture, isSmall)
        if (file === undefined) throw new Problem('not_found')
        if (isKnown(request, tagOf(file))) return sendKnown(reply, file)
        const content = await pictures.files.read(file).catch(error => {
          throw error instanceof FilesError ? failureOf(error) : error
        })
        if (!content) throw new Problem('not_found')
        return sendJpeg(request, reply, file, content, contentRange => {
          throw new Problem('range_not_satisfiable', { headers: { 'content-range': contentRange } })
        })
      }
    )
  }

  api.delete(
    PICTURE,
    {
      schema: {
        ...about,
        operationId: 'removePicture',
        summary: 'Take a picture off an item',
        params: pictureParams,
        headers: ifMatchHeaders,
        response: answers(
          { description: 'It is off the item, whose ETag this is.', body: ref('Change'), hasEtag: true },
          ...OF_WRITES,
          404,
          412
        )
      }
    },
    async (request, reply) => {
      const { picture } = request.params as Static<typeof pictureParams>
      const asked = { ...seenBy(request), strict: true }
      const outcome = await pictures.remove(request.db, request.list, itemOf(request), picture, keyOf(request), asked)
      if (outcome.status === 'stale') throw stale(reply, request.list, outcome.item)
      if (outcome.status === 'notThere' || outcome.status === 'noList') {
        throw await notThere(request, carts, [itemOf(request)])
      }
      if (!('listId' in outcome)) throw refusal(outcome.status)
      reply.header('etag', etagOf(outcome.version))
      return replayed(reply, outcome.status).send(asChange(outcome))
    }
  )

  api.register(async senders => {
    rawUploads(senders, room, ACCEPTED_TYPE)

    senders.post<{ Body: Upload | undefined }>(
      PICTURES,
      {
        schema: {
          ...about,
          operationId: 'addPicture',
          summary: 'Add a picture to an item',
          description: `The body is the picture itself: JPEG, PNG or WebP of up to ${MAX_SENT_MB} MB and 50 million pixels. What it is is decided by what is in it. Kept is a JPEG made of it: upright, at most 1,600 pixels on each side, without place and time. The same picture again is there once. An item has up to ${MAX_OF_ITEM}, an account up to ${MAX_OF_ACCOUNT}.`,
          params: itemParams,
          headers: ifMatchHeaders,
          body: {
            content: Object.fromEntries(DOCUMENTED_TYPES.map(type => [type, { schema: bytes('The picture.') }]))
          },
          response: answers(
            [
              {
                status: 200,
                description: 'The item had this very picture; the ETag is the item’s.',
                body: ref('AddedPicture'),
                hasEtag: true,
                headers: LOCATION
              },
              {
                status: 201,
                description: 'The picture, as it was added; the ETag is the item’s.',
                body: ref('AddedPicture'),
                hasEtag: true,
                headers: LOCATION
              }
            ],
            ...OF_WRITES,
            404,
            412
          )
        }
      },
      async (request, reply) => {
        const { bytes: sent, refused: why } = request.body ?? {}
        if (why === 'tooLarge') {
          throw refused('too_large', { key: 'picture.tooLarge', params: { max: MAX_SENT_MB } })
        }
        if (why === 'busy') throw failureOf(new FilesError('busy'))
        if (!sent || sent.length === 0) throw refused('invalid', { key: 'field.required' })
        const seen = seenBy(request)
        const outcome = await pictures
          .add(request.db, request.list, itemOf(request), sent, keyOf(request), seen)
          .catch(error => {
            throw error instanceof FilesError ? failureOf(error) : error
          })
        switch (outcome.status) {
          case 'notThere':
          case 'noList':
            throw await notThere(request, carts, [itemOf(request)])
          case 'stale':
            throw stale(reply, request.list, outcome.item)
          case 'reused':
            throw refusal(outcome.status)
          case 'notTaken':
            throw notTaken(outcome.why)
          case 'tooManyPictures':
          case 'ownerFull':
          case 'accountFull': {
            const { problem, key, params } = refusals[outcome.status]
            throw refused(problem, { key, params })
          }
        }
        const { id, hash, isNew } = outcome
        const of = { ...outcome, accountId: request.list.ownerId }
        const item = (await history.itemsAfter(request.db, of, [id])).get(id)
        if (!item) throw new Problem('not_found')
        const added = { ...pictureAsJson(hash, request.list.id, itemIdOf(item)), ...asChange(outcome) }
        reply.header('etag', etagOf(item.version)).header('location', added.url)
        return replayed(reply, outcome.status)
          .status(isNew ? 201 : 200)
          .send(added)
      }
    )
  })
}
