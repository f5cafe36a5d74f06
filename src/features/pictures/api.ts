import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import { FileStoreError } from '../../files/errors.ts'
import type { PictureRejectionReason } from '../../files/worker-messages.ts'
import {
  formatVersionEtag,
  getIdempotencyKey,
  parseIfMatch,
  sendWithEtag,
  setHeaderIfReplayed
} from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, type ApiProblemCode } from '../../http/api/problem.ts'
import {
  API_SINGLE_ITEM_ROUTE,
  createItemNotFoundProblem,
  getPublicItemId,
  LOCATION_HEADER_SCHEMA,
  parseItemPathParam,
  toItemJson,
  toListIdAndVersionJson
} from '../../http/api/resources/item.ts'
import { openApiPictureSchemas, toPictureJson, toPictureJsonArray } from '../../http/api/resources/picture.ts'
import { CONTENT_RANGE_HEADER_SCHEMA, createSchemaRef } from '../../http/api/response-schemas.ts'
import { type ReceivedUpload, registerRawUploads, type UploadLimiter } from '../../http/request/uploads.ts'
import { ERROR_MAP, getProblemMessageParams, problemForReason } from '../../http/response/error-map.ts'
import { matchesIfNoneMatch } from '../../http/response/etags.ts'
import { formatPictureEtag, sendJpeg, sendPictureNotModified } from '../../http/response/send-picture.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { HistoryService } from '../../lists/history/service.ts'
import type { Item, ItemService } from '../../lists/items/service.ts'
import type { PictureService } from '../../lists/pictures/service.ts'
import { toPictureStorageError } from '../../lists/pictures/storage-errors.ts'
import { MAX_PICTURES_PER_ACCOUNT, MAX_PICTURES_PER_ITEM, MAX_UPLOAD_MB } from '../../model/limits.ts'
import type { FieldError } from '../../shared/field-error.ts'

const PICTURES_PATH = `${API_SINGLE_ITEM_ROUTE}/pictures`
const PICTURE_PATH = `${PICTURES_PATH}/:picture`

/** The accepted Content-Types. The picture's format is detected from its bytes. */
const ACCEPTED_TYPE = /^\s*(?:image\/[\w.+-]+|application\/octet-stream)\s*(?:;|$)/i
const DOCUMENTED_TYPES = ['image/jpeg', 'image/png', 'image/webp', 'application/octet-stream']
const JPEG = 'image/jpeg'

const binarySchema = (description: string) => Type.Unsafe<unknown>({ type: 'string', format: 'binary', description })

const ACCEPT_RANGES = { 'Accept-Ranges': { type: 'string', const: 'bytes' } }
const rangeHeaders = Type.Object({
  Range: Type.Optional(
    Type.String({
      description: 'A single byte range. With several ranges or an invalid one, the whole file is sent.',
      examples: ['bytes=0-1023']
    })
  ),
  'If-Range': Type.Optional(
    Type.String({
      description: 'The ETag of the partly downloaded file. If it does not match, the whole file is sent.',
      examples: [`"${'3b8f'.repeat(16)}"`]
    })
  )
})

const pictureParams = Type.Object({
  picture: Type.String({ description: 'The id of a picture of the item.' })
})

interface PictureApiDeps {
  itemService: ItemService
  pictureService: PictureService
  historyService: HistoryService
  pictureUploadLimiter: UploadLimiter
}

/** Builds a problem that names the whole body as the invalid field. */
const bodyProblem = (code: ApiProblemCode, error: FieldError): ApiProblem =>
  new ApiProblem(code, {
    fields: [{ field: 'body', in: 'body', pointer: '', error }],
    params: getProblemMessageParams(code)
  })

/** Builds the problem that explains why an uploaded picture was rejected. */
function rejectedPictureProblem(reason: PictureRejectionReason): ApiProblem {
  switch (reason) {
    case 'empty':
      return bodyProblem('invalid', { key: 'field.required' })
    case 'broken':
      return bodyProblem('invalid', { key: 'picture.broken' })
    case 'pixels':
      return bodyProblem('too_large', { key: 'picture.pixels' })
    default:
      return bodyProblem('not_a_picture', { key: `picture.${reason}` })
  }
}

/** Registers the API routes that list, download, upload and remove the pictures of an item. */
export function registerPictureApiRoutes(
  api: FastifyInstance,
  { itemService, pictureService, historyService, pictureUploadLimiter }: PictureApiDeps
): void {
  for (const schema of openApiPictureSchemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'pictures')

  const getItem = async (request: FastifyRequest): Promise<Item> => {
    const item = await itemService.find(request.db, request.list, parseItemPathParam(request))
    if (!item) throw await createItemNotFoundProblem(request, itemService, [parseItemPathParam(request)])
    return item
  }

  const staleProblem = (reply: FastifyReply, { id: list }: FastifyRequest['list'], item: Item): ApiProblem => {
    reply.header('etag', formatVersionEtag(item.version))
    return problemForReason('stale', toItemJson(item, list))
  }

  operations.get(
    PICTURES_PATH,
    {
      operationId: 'listPictures',
      summary: 'The pictures of an item',
      ifNoneMatch: 'optional',
      success: { description: 'The pictures; the ETag is the item’s.', body: createSchemaRef('Pictures') }
    },
    async (request, reply) => {
      const item = await getItem(request)
      const { id: list } = request.list
      const picturesJson = toPictureJsonArray(item.pictures, list, getPublicItemId(item))
      return sendWithEtag(request, reply, item.version, { version: item.version, pictures: picturesJson })
    }
  )

  for (const [path, operationId, summary, isThumbnail] of [
    [PICTURE_PATH, 'getPicture', 'A picture, as a JPEG', false],
    [`${PICTURE_PATH}/thumbnail`, 'getThumbnail', 'A small square of a picture, as a JPEG', true]
  ] as const) {
    operations.get(
      path,
      {
        operationId,
        summary,
        params: pictureParams,
        headers: rangeHeaders,
        ifNoneMatch: 'optional',
        success: [
          { description: 'The file.', body: binarySchema('A JPEG.'), type: JPEG, headers: ACCEPT_RANGES },
          {
            status: 206,
            description: 'The requested range of the picture.',
            body: binarySchema('A part of a JPEG.'),
            type: JPEG,
            headers: { ...ACCEPT_RANGES, ...CONTENT_RANGE_HEADER_SCHEMA }
          }
        ],
        errors: [416]
      },
      async (request, reply) => {
        const { picture } = request.params as Static<typeof pictureParams>
        const item = await getItem(request)
        if (!pictureService.getHashes(item).includes(picture)) throw new ApiProblem('not_found')
        const file = await pictureService.findFileName(request.db, request.list, picture, isThumbnail)
        if (file === undefined) throw new ApiProblem('not_found')
        if (matchesIfNoneMatch(request, formatPictureEtag(file))) return sendPictureNotModified(reply, file)
        const content = await pictureService.files.read(file).catch(error => {
          throw error instanceof FileStoreError ? toPictureStorageError(error) : error
        })
        if (!content) throw new ApiProblem('not_found')
        return sendJpeg(request, reply, file, content, contentRange => {
          throw new ApiProblem('range_not_satisfiable', { headers: { 'content-range': contentRange } })
        })
      }
    )
  }

  operations.delete(
    PICTURE_PATH,
    {
      operationId: 'removePicture',
      summary: 'Take a picture off an item',
      params: pictureParams,
      ifMatch: 'optional',
      success: {
        description: 'It is off the item, whose ETag this is.',
        body: createSchemaRef('Change'),
        hasEtag: true
      }
    },
    async (request, reply) => {
      const { picture } = request.params as Static<typeof pictureParams>
      const removeOptions = { ...parseIfMatch(request), strict: true }
      const outcome = await pictureService.remove(
        request.db,
        request.list,
        parseItemPathParam(request),
        picture,
        getIdempotencyKey(request),
        removeOptions
      )
      if (outcome.status === 'stale') throw staleProblem(reply, request.list, outcome.item)
      if (outcome.status === 'notFound' || outcome.status === 'listNotFound') {
        throw await createItemNotFoundProblem(request, itemService, [parseItemPathParam(request)])
      }
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      reply.header('etag', formatVersionEtag(outcome.version))
      return setHeaderIfReplayed(reply, outcome.status).send(toListIdAndVersionJson(outcome))
    }
  )

  api.register(async uploadScope => {
    registerRawUploads(uploadScope, pictureUploadLimiter, ACCEPTED_TYPE)
    const uploads = createOperationGroup(uploadScope, 'pictures')
    const addedResponse = { body: createSchemaRef('AddedPicture'), hasEtag: true, headers: LOCATION_HEADER_SCHEMA }

    uploads.post<{ Body: ReceivedUpload | undefined }>(
      PICTURES_PATH,
      {
        operationId: 'addPicture',
        summary: 'Add a picture to an item',
        description: `The body is the picture itself: JPEG, PNG or WebP of up to ${MAX_UPLOAD_MB} MB and 50 million pixels. The format is detected from the content. It is stored as a JPEG: upright, at most 1,600 pixels on each side, without location and time. A repeated picture is stored once. An item has up to ${MAX_PICTURES_PER_ITEM}, an account up to ${MAX_PICTURES_PER_ACCOUNT}.`,
        ifMatch: 'optional',
        body: {
          content: Object.fromEntries(DOCUMENTED_TYPES.map(type => [type, { schema: binarySchema('The picture.') }]))
        },
        success: [
          { ...addedResponse, status: 200, description: 'The item had this very picture; the ETag is the item’s.' },
          { ...addedResponse, status: 201, description: 'The picture, as it was added; the ETag is the item’s.' }
        ]
      },
      async (request, reply) => {
        const { bytes: content, refused: reason } = request.body ?? {}
        if (reason === 'tooLarge') {
          throw bodyProblem('too_large', { key: 'picture.tooLarge', params: { max: MAX_UPLOAD_MB } })
        }
        if (reason === 'busy') throw toPictureStorageError(new FileStoreError('busy'))
        if (!content || content.length === 0) throw bodyProblem('invalid', { key: 'field.required' })
        const precondition = parseIfMatch(request)
        const outcome = await pictureService
          .add(request.db, request.list, parseItemPathParam(request), content, getIdempotencyKey(request), precondition)
          .catch(error => {
            throw error instanceof FileStoreError ? toPictureStorageError(error) : error
          })
        switch (outcome.status) {
          case 'notFound':
          case 'listNotFound':
            throw await createItemNotFoundProblem(request, itemService, [parseItemPathParam(request)])
          case 'stale':
            throw staleProblem(reply, request.list, outcome.item)
          case 'keyReused':
            throw problemForReason(outcome.status)
          case 'invalidPicture':
            throw rejectedPictureProblem(outcome.why)
          case 'tooManyPictures':
          case 'ownerFull':
          case 'accountFull': {
            const { problem, key, params } = ERROR_MAP[outcome.status]
            throw bodyProblem(problem, { key, params })
          }
        }
        const { id, hash, isNew } = outcome
        const change = { ...outcome, accountId: request.list.ownerId }
        const item = (await historyService.getItemsAtVersion(request.db, change, [id])).get(id)
        if (!item) throw new ApiProblem('not_found')
        const added = {
          ...toPictureJson(hash, request.list.id, getPublicItemId(item)),
          ...toListIdAndVersionJson(outcome)
        }
        reply.header('etag', formatVersionEtag(item.version)).header('location', added.url)
        return setHeaderIfReplayed(reply, outcome.status)
          .status(isNew ? 201 : 200)
          .send(added)
      }
    )
  })
}
