import type { FastifyInstance, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import { getApiCaller } from '../../http/api/bearer.ts'
import {
  apiWriteHeadersSchema,
  getIdempotencyKey,
  setHeaderIfReplayed
} from '../../http/api/etag-and-idempotency-headers.ts'
import { ApiProblem, createInvalidFieldsProblem, getApiLanguage } from '../../http/api/problem.ts'
import { listPathParamsSchema } from '../../http/api/resources/item.ts'
import { toListJson } from '../../http/api/resources/list.ts'
import { createSchemaRef, responseSchemas, WRITE_ERROR_STATUSES } from '../../http/api/response-schemas.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { type ReceivedUpload, registerRawUploads, type UploadLimiter } from '../../http/request/uploads.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { getTranslatorForLanguage } from '../../i18n/index.ts'
import { createOwnerListAccess } from '../../lists/access.ts'
import { decodeImportFileToText } from '../../lists/import-export/parsers/decode.ts'
import { parseImportTextQueued } from '../../lists/import-export/parsers/queue.ts'
import { getImportedListVersion, type ImportService, withGuessedAisles } from '../../lists/import-export/service.ts'
import type {
  DecimalSeparator,
  ImportLineWarning,
  ImportParseOptions,
  ListData,
  ParsedFile
} from '../../lists/import-export/types.ts'
import type { ExportFormat } from '../../lists/import-export/writers/write.ts'
import { toListExportJson } from '../../lists/import-export/writers/write.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { MAX_IMPORT_MB, MAX_ITEMS_PER_LIST } from '../../lists/limits.ts'
import { listNameForm } from '../../lists/schema.ts'
import type { ListService } from '../../lists/service.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { exportQuerySchema, IMPORT_API_DESCRIPTION, importOpenApiSchemas, importQuerySchema } from './api-schema.ts'
import { EXPORT_CONTENT_TYPES, loadAllListsForExport, loadListForExport, sendListsAsFile } from './list-files.ts'

/** The accepted Content-Types. The file's format is detected from its content. */
const ACCEPTED_TYPE = /^\s*(?:text\/[\w.+-]+|application\/[\w.+-]+)\s*(?:;|$)/i
const DOCUMENTED_TYPES = ['text/plain', 'text/csv', 'application/json', 'application/octet-stream']

interface ImportExportApiDeps {
  itemService: ItemService
  listService: ListService
  importService: ImportService
  shopService: Pick<ShopService, 'findKnownNames'>
  importUploadLimiter: UploadLimiter
}

const invalidBodyProblem = (error: FieldError): ApiProblem =>
  createInvalidFieldsProblem({ field: 'body', in: 'body', pointer: '', error })

/** Registers the API routes that export lists as files and import them. */
export function registerImportExportApiRoutes(
  api: FastifyInstance,
  { itemService, listService, importService, shopService, importUploadLimiter }: ImportExportApiDeps
): void {
  for (const schema of importOpenApiSchemas) api.addSchema(schema)
  const fileSchema = Type.Unsafe<unknown>({ type: 'string', format: 'binary', description: 'The file.' })
  const types = Object.values(EXPORT_CONTENT_TYPES).map(type => type.split(';')[0] as string)
  const fileResponse = { description: 'The file.', body: fileSchema, type: types }
  const getFormat = ({ query }: FastifyRequest) =>
    (query as Static<typeof exportQuerySchema>).format as ExportFormat | undefined

  api.get(
    '/lists/:list/export',
    {
      schema: {
        tags: ['files'],
        operationId: 'exportList',
        summary: 'A list as a file',
        params: listPathParamsSchema,
        querystring: exportQuerySchema,
        response: responseSchemas(fileResponse, 404)
      }
    },
    async (request, reply) => {
      const list = await loadListForExport(request, itemService, request.list)
      return sendListsAsFile(reply, list.name, [list], getFormat(request) ?? 'json')
    }
  )

  api.get(
    '/export',
    {
      schema: {
        tags: ['files'],
        operationId: 'exportLists',
        summary: 'All lists as one file',
        description: `Of up to ${MAX_ITEMS_PER_LIST} items in all; more are a 409 \`list_full\`.`,
        querystring: exportQuerySchema,
        response: responseSchemas(fileResponse, 409)
      }
    },
    async (request, reply) => {
      const all = await loadAllListsForExport(request, { itemService, listService }, getApiCaller(request).account.id)
      if (!all) throw problemForReason('full')
      return sendListsAsFile(reply, 'carrinho', all, getFormat(request) ?? 'json')
    }
  )

  api.register(async uploadScope => {
    registerRawUploads(uploadScope, importUploadLimiter, ACCEPTED_TYPE)

    uploadScope.post<{ Body: ReceivedUpload | undefined }>(
      '/import',
      {
        schema: {
          tags: ['files'],
          operationId: 'importLists',
          summary: 'Import lists from a file',
          description: IMPORT_API_DESCRIPTION,
          querystring: importQuerySchema,
          headers: apiWriteHeadersSchema,
          body: { content: Object.fromEntries(DOCUMENTED_TYPES.map(type => [type, { schema: fileSchema }])) },
          response: responseSchemas(
            [
              { description: 'With `preview`: what would be made.', body: createSchemaRef('ListsInFile') },
              { status: 201, description: 'The lists.', body: createSchemaRef('ImportedLists') }
            ],
            ...WRITE_ERROR_STATUSES
          )
        }
      },
      async (request, reply) => {
        const { preview, name = '', decimal } = request.query as Static<typeof importQuerySchema>
        const knownShops = await shopService.findKnownNames(request.db, getApiCaller(request).account.id)
        const parsed = await parseUpload(request.body, {
          ...(decimal && { decimal: decimal as DecimalSeparator }),
          shops: knownShops
        })
        request.db.resetDeadline()
        const t = getTranslatorForLanguage(getApiLanguage(request))
        const toRemarksJson = (all: readonly ImportLineWarning[]) =>
          all.map(({ line, text, why }) => ({
            line: line ?? null,
            text,
            detail: t(why.key, why.params)
          }))
        const remarks = { unread: toRemarksJson(parsed.unread), doubts: toRemarksJson(parsed.doubts) }
        const language = getRequestLanguage(request)
        if (preview === 'true') {
          const lists = await withGuessedAisles(parsed.lists, language)
          return reply.send({ lists: lists.map(toListExportJson), ...remarks })
        }

        const checkedName = listNameForm.check({ name: name || t('lists.new') })
        if (!checkedName.ok)
          throw createInvalidFieldsProblem({ field: 'name', in: 'query', error: checkedName.errors.name as FieldError })
        if (parsed.lists.length === 0) throw invalidBodyProblem({ key: 'import.nothing' })
        const namedLists = parsed.lists.map(list => ({ ...list, name: list.name || checkedName.value.name }))
        const { id: accountId } = getApiCaller(request).account
        const outcome = await importService.importLists(
          request.db,
          accountId,
          namedLists,
          getIdempotencyKey(request),
          language
        )
        if (!('lists' in outcome)) throw problemForReason(outcome.status)
        const createdLists = []
        for (const [index, listId] of outcome.lists.entries()) {
          const version = getImportedListVersion(namedLists[index] as ListData)
          const created = await listService.findAtVersion(request.db, createOwnerListAccess(accountId, listId), {
            listId,
            version
          })
          if (created) createdLists.push(toListJson(request, created))
        }
        return setHeaderIfReplayed(reply, outcome.status)
          .status(201)
          .send({ lists: createdLists, ...remarks })
      }
    )
  })
}

const busyProblem = (): ApiProblem => new ApiProblem('busy', { headers: { 'retry-after': '5' } })

/**
 * Decodes and parses an uploaded file.
 * @throws ApiProblem if it is empty, too large or unreadable, or the server is busy
 */
async function parseUpload(
  { bytes, refused: rejection }: ReceivedUpload = {},
  options: ImportParseOptions = {}
): Promise<ParsedFile> {
  if (rejection === 'busy') throw busyProblem()
  if (rejection === 'tooLarge') {
    const error: FieldError = { key: 'file.tooLarge', params: { max: MAX_IMPORT_MB } }
    throw new ApiProblem('too_large', { fields: [{ field: 'body', in: 'body', pointer: '', error }] })
  }
  if (!bytes || bytes.length === 0) throw invalidBodyProblem({ key: 'import.nothing' })
  const decoded = await decodeImportFileToText(bytes)
  if ('why' in decoded) throw invalidBodyProblem(decoded.why)
  const parsed = await parseImportTextQueued(decoded.text, options)
  if (parsed === 'busy') throw busyProblem()
  if ('why' in parsed) throw invalidBodyProblem(parsed.why)
  return parsed
}
