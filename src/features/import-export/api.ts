import type { FastifyInstance, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import { TOO_LARGE_FAILURE } from '../../formats/parsers/own-exports.ts'
import { readImportQueued } from '../../formats/parsers/worker/queue.ts'
import type { DecimalSeparator, ImportParseOptions, ListData, ParsedFile } from '../../formats/types.ts'
import { type ExportFormat, toListExportJson } from '../../formats/writers/write.ts'
import { getApiCaller } from '../../http/api/bearer.ts'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem, getApiLanguage } from '../../http/api/problem.ts'
import { toListJson } from '../../http/api/resources/list.ts'
import { toRemarkListJson } from '../../http/api/resources/remark.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { checkListAccess, parseListId } from '../../http/auth/list-access.ts'
import { getInputLanguage, getRequestCurrency } from '../../http/request/language.ts'
import { type ReceivedUpload, registerRawUploads, type UploadLimiter } from '../../http/request/uploads.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { getTranslatorForLanguage } from '../../i18n/index.ts'
import { createOwnerListAccess, type ListAccess } from '../../lists/access.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { computeImportTextDigest } from '../../lists/import-export/replay.ts'
import { type ImportService, withGuessedAisles } from '../../lists/import-export/service.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { listNameForm } from '../../lists/schema.ts'
import type { ListService } from '../../lists/service.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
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

type ImportQuery = Static<typeof importQuerySchema>
type UploadRequest = FastifyRequest<{ Body: ReceivedUpload | undefined }>

/** The existing list that receives the items. */
interface TargetList {
  access: ListAccess
  currency: string
}

const invalidBodyProblem = (error: FieldError): ApiProblem => {
  const field = { field: 'body', in: 'body', pointer: '', error } as const
  return error.key === 'file.tooLarge'
    ? new ApiProblem('too_large', { fields: [field] })
    : createInvalidFieldsProblem(field)
}

/** Registers the API routes that export lists as files and import them. */
export function registerImportExportApiRoutes(
  api: FastifyInstance,
  { itemService, listService, importService, shopService, importUploadLimiter }: ImportExportApiDeps
): void {
  for (const schema of importOpenApiSchemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'files')
  const fileSchema = Type.Unsafe<unknown>({ type: 'string', format: 'binary', description: 'The file.' })
  const types = Object.values(EXPORT_CONTENT_TYPES).map(type => type.split(';')[0] as string)
  const fileResponse = { description: 'The file.', body: fileSchema, type: types }
  const getFormat = ({ query }: FastifyRequest) =>
    (query as Static<typeof exportQuerySchema>).format as ExportFormat | undefined

  operations.get(
    '/lists/:list/export',
    {
      operationId: 'exportList',
      summary: 'A list as a file',
      querystring: exportQuerySchema,
      success: fileResponse
    },
    async (request, reply) => {
      const list = await loadListForExport(request, itemService, request.list)
      return sendListsAsFile(reply, list.name, [list], getFormat(request) ?? 'json')
    }
  )

  operations.get(
    '/export',
    {
      operationId: 'exportLists',
      summary: 'All lists as one file',
      description: `Of up to ${MAX_ITEMS_PER_LIST} items in all; more are a 409 \`list_full\`.`,
      querystring: exportQuerySchema,
      success: fileResponse,
      errors: [409]
    },
    async (request, reply) => {
      const all = await loadAllListsForExport(request, { itemService, listService }, getApiCaller(request).account.id)
      if (!all) throw problemForReason('full')
      return sendListsAsFile(reply, 'carrinho', all, getFormat(request) ?? 'json')
    }
  )

  api.register(async uploadScope => {
    registerRawUploads(uploadScope, importUploadLimiter, ACCEPTED_TYPE)
    const uploads = createOperationGroup(uploadScope, 'files')

    uploads.post<{ Body: ReceivedUpload | undefined }>(
      '/import',
      {
        operationId: 'importLists',
        summary: 'Import lists from a file',
        description: IMPORT_API_DESCRIPTION,
        querystring: importQuerySchema,
        body: { content: Object.fromEntries(DOCUMENTED_TYPES.map(type => [type, { schema: fileSchema }])) },
        success: [
          { description: 'With `preview`: what would be imported.', body: createSchemaRef('ListsInFile') },
          { status: 201, description: 'The lists.', body: createSchemaRef('ImportedLists') }
        ],
        errors: [404]
      },
      async (request, reply) => {
        const { preview, to } = request.query as ImportQuery
        const target = to === undefined ? undefined : await loadTarget(request, to)
        if (preview === 'true') {
          const parsed = await parseRequest(request, target)
          const lists = await withGuessedAisles(parsed.lists, getInputLanguage(request))
          return reply.send({ lists: lists.map(toListExportJson), ...toRemarksJson(request, parsed) })
        }

        const textDigest = computeRequestDigest(request)
        const { status, lists, remarks } = await importFile(request, target, textDigest).catch(async error => {
          // The first request may have reached a release that read this file differently.
          const replay = error instanceof ApiProblem && (await findReplay(request, target, textDigest))
          if (!replay) throw error
          // Remarks are not stored, and those of another parse do not describe what was imported.
          return { status: 'replayed' as const, lists: replay, remarks: { unread: [], doubts: [] } }
        })
        return setHeaderIfReplayed(reply, status)
          .status(201)
          .send({ lists: lists.flatMap(list => (list ? toListJson(request, list) : [])), ...remarks })
      }
    )
  })

  async function parseRequest(request: UploadRequest, target: TargetList | undefined): Promise<ParsedFile> {
    const { decimal } = request.query as ImportQuery
    const { id: accountId } = getApiCaller(request).account
    const knownShops = await shopService.findKnownNames(request.db, accountId)
    return parseUpload(accountId, request.body, {
      ...(decimal && { decimal: decimal as DecimalSeparator }),
      shops: knownShops,
      aisleNames: target && (await itemService.getAisleNames(request.db, target.access)),
      expectedCurrency: target?.currency || getRequestCurrency(request),
      language: getInputLanguage(request)
    }).finally(() => request.db.resetDeadline())
  }

  async function importFile(request: UploadRequest, target: TargetList | undefined, textDigest: string) {
    const parsed = await parseRequest(request, target)
    const result = target
      ? await addToList(request, target.access, parsed.lists, textDigest)
      : await createLists(request, parsed.lists, textDigest)
    return { ...result, remarks: toRemarksJson(request, parsed) }
  }

  /** Returns the lists as an earlier, identical request left them, or undefined if there was none. */
  async function findReplay(request: UploadRequest, target: TargetList | undefined, textDigest: string) {
    if (!request.body?.bytes?.length) return undefined
    const { db } = request
    const key = getIdempotencyKey(request)
    if (target) {
      const change = await importService.findReplayInList(db, target.access, { key, textDigest })
      return change && [await listService.findAtVersion(db, target.access, change)]
    }
    const { id: accountId } = getApiCaller(request).account
    const replay = await importService.findReplay(db, accountId, { key, textDigest })
    return replay && loadCreatedLists(request, replay.lists)
  }

  async function loadCreatedLists(request: FastifyRequest, listIds: readonly number[]) {
    const { db } = request
    const { id: accountId } = getApiCaller(request).account
    const created = []
    for (const [index, listId] of listIds.entries()) {
      const version = await importService.findImportedListVersion(db, accountId, getIdempotencyKey(request), index)
      created.push(await listService.findAtVersion(db, createOwnerListAccess(accountId, listId), { listId, version }))
    }
    return created
  }

  async function loadTarget(request: FastifyRequest, to: string): Promise<TargetList> {
    const id = parseListId(to)
    const access = id === undefined ? undefined : await checkListAccess(request, id)
    const list = access && (await listService.find(request.db, access))
    if (!access || !list) throw new ApiProblem('not_found')
    return { access, currency: list.currency }
  }

  async function addToList(
    request: FastifyRequest,
    access: ListAccess,
    lists: readonly ListData[],
    textDigest: string
  ) {
    if (lists.every(({ items }) => items.length === 0)) throw invalidBodyProblem({ key: 'file.nothing' })
    const key = getIdempotencyKey(request)
    const outcome = await importService.importIntoList(request.db, access, lists, { key, textDigest })
    if (outcome.status === 'tooLargeToAdd') throw invalidBodyProblem({ key: 'file.tooLargeToAdd' })
    if (!isSuccess(outcome)) throw problemForReason(outcome.status)
    return { status: outcome.status, lists: [await listService.findAtVersion(request.db, access, outcome)] }
  }

  async function createLists(request: FastifyRequest, lists: readonly ListData[], textDigest: string) {
    const name = (request.query as ImportQuery).name || getTranslatorForLanguage(getApiLanguage(request))('lists.new')
    const checkedName = listNameForm.check({ name })
    if (!checkedName.ok)
      throw createInvalidFieldsProblem({ field: 'name', in: 'query', error: checkedName.errors.name as FieldError })
    const namedLists = lists.map(list => ({ ...list, name: list.name || checkedName.value.name }))
    const { id: accountId } = getApiCaller(request).account
    const outcome = await importService.importLists(
      request.db,
      accountId,
      namedLists,
      getIdempotencyKey(request),
      getInputLanguage(request),
      getRequestCurrency(request),
      textDigest
    )
    if (!isSuccess(outcome)) throw problemForReason(outcome.status)
    return { status: outcome.status, lists: await loadCreatedLists(request, outcome.lists) }
  }
}

function computeRequestDigest({ body, query }: UploadRequest): string {
  const { to = '', name = '', decimal = '' } = query as ImportQuery
  return computeImportTextDigest(body?.bytes ?? '', to, name, decimal)
}

const toRemarksJson = (request: FastifyRequest, { unread, doubts }: ParsedFile) => ({
  unread: toRemarkListJson(request, unread),
  doubts: toRemarkListJson(request, doubts)
})

const busyProblem = (): ApiProblem => new ApiProblem('busy', { headers: { 'retry-after': '5' } })

/**
 * Decodes and parses an uploaded file.
 * @throws ApiProblem if it is empty, too large or unreadable, or the server is busy
 */
async function parseUpload(
  accountId: number,
  { bytes, refused: rejection }: ReceivedUpload = {},
  options: ImportParseOptions = {}
): Promise<ParsedFile> {
  if (rejection === 'busy') throw busyProblem()
  if (rejection === 'tooLarge') throw invalidBodyProblem(TOO_LARGE_FAILURE.why)
  if (!bytes || bytes.length === 0) throw invalidBodyProblem({ key: 'import.nothing' })
  const reading = await readImportQueued(accountId, { source: bytes, options })
  if (reading.status === 'busy') throw busyProblem()
  const { parsed } = reading
  if (parsed.status === 'rejected') throw invalidBodyProblem(parsed.why)
  return parsed
}
