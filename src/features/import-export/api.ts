import type { FastifyInstance, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import { getCaller } from '../../http/api/bearer.ts'
import { apiLanguageOf, invalid, Problem } from '../../http/api/problem.ts'
import { keyOf, replayed, writeHeaders } from '../../http/api/request.ts'
import { listParams } from '../../http/api/resources/item.ts'
import { listAsJson } from '../../http/api/resources/list.ts'
import { answers, OF_WRITES, ref } from '../../http/api/response-schemas.ts'
import { rawUploads, type Upload, type UploadRoom } from '../../http/request/uploads.ts'
import { refusal } from '../../http/response/error-map.ts'
import { translator } from '../../i18n/index.ts'
import { ownList } from '../../lists/access.ts'
import { decodeFile } from '../../lists/import-export/parsers/decode.ts'
import { queueRead } from '../../lists/import-export/parsers/queue.ts'
import { firstVersion, type Importing } from '../../lists/import-export/service.ts'
import {
  type Decimal,
  type FileList,
  MAX_MB,
  type ReadFile,
  type ReadOptions,
  type Remark
} from '../../lists/import-export/types.ts'
import type { FileFormat } from '../../lists/import-export/writers/write.ts'
import { ONE } from '../../lists/items/quantity.ts'
import { type Carts, MAX_ITEMS } from '../../lists/items/service.ts'
import { listForm } from '../../lists/schema.ts'
import type { Lists } from '../../lists/service.ts'
import type { Shops } from '../../lists/shops/service.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { exportQuery, IMPORT_TEXT, importQuery, transferSchemas } from './api-schema.ts'
import { fileTypes, readAllForFile, readForFile, sendLists } from './list-files.ts'

/** The accepted Content-Types. The file's format is detected from its content. */
const ACCEPTED_TYPE = /^\s*(?:text\/[\w.+-]+|application\/[\w.+-]+)\s*(?:;|$)/i
const DOCUMENTED_TYPES = ['text/plain', 'text/csv', 'application/json', 'application/octet-stream']

interface Parts {
  carts: Carts
  lists: Lists
  importing: Importing
  shops: Pick<Shops, 'known'>
  room: UploadRoom
}

const refused = (error: FieldError): Problem => invalid({ field: 'body', in: 'body', pointer: '', error })

/** Exports lists as files, and imports them. */
export function transferApi(api: FastifyInstance, { carts, lists, importing, shops, room }: Parts): void {
  for (const schema of transferSchemas) api.addSchema(schema)
  const file = Type.Unsafe<unknown>({ type: 'string', format: 'binary', description: 'The file.' })
  const types = Object.values(fileTypes).map(type => type.split(';')[0] as string)
  const asFile = { description: 'The file.', body: file, type: types }
  const typeOf = ({ query }: FastifyRequest) => (query as Static<typeof exportQuery>).format as FileFormat | undefined

  api.get(
    '/lists/:list/export',
    {
      schema: {
        tags: ['files'],
        operationId: 'exportList',
        summary: 'A list as a file',
        params: listParams,
        querystring: exportQuery,
        response: answers(asFile, 404)
      }
    },
    async (request, reply) => {
      const list = await readForFile(request, carts, request.list)
      return sendLists(reply, list.name, [list], typeOf(request) ?? 'json')
    }
  )

  api.get(
    '/export',
    {
      schema: {
        tags: ['files'],
        operationId: 'exportLists',
        summary: 'All lists as one file',
        description: `Of up to ${MAX_ITEMS} items in all; more are a 409 \`list_full\`.`,
        querystring: exportQuery,
        response: answers(asFile, 409)
      }
    },
    async (request, reply) => {
      const all = await readAllForFile(request, { carts, lists }, getCaller(request).account.id)
      if (!all) throw refusal('full')
      return sendLists(reply, 'carrinho', all, typeOf(request) ?? 'json')
    }
  )

  api.register(async senders => {
    rawUploads(senders, room, ACCEPTED_TYPE)

    senders.post<{ Body: Upload | undefined }>(
      '/import',
      {
        schema: {
          tags: ['files'],
          operationId: 'importLists',
          summary: 'Make lists of a file',
          description: IMPORT_TEXT,
          querystring: importQuery,
          headers: writeHeaders,
          body: { content: Object.fromEntries(DOCUMENTED_TYPES.map(type => [type, { schema: file }])) },
          response: answers(
            [
              { description: 'With `preview`: what would be made.', body: ref('ListsInFile') },
              { status: 201, description: 'The lists.', body: ref('ImportedLists') }
            ],
            ...OF_WRITES
          )
        }
      },
      async (request, reply) => {
        const { preview, name = '', decimal } = request.query as Static<typeof importQuery>
        const known = await shops.known(request.db, getCaller(request).account.id)
        const read = await readBody(request.body, { ...(decimal && { decimal: decimal as Decimal }), shops: known })
        request.db.renew()
        const t = translator(apiLanguageOf(request))
        const remarksOf = (all: readonly Remark[]) =>
          all.map(({ line, text, why }) => ({
            ...{ line: line ?? null, text },
            detail: t(why.key, why.params)
          }))
        const remarks = { unread: remarksOf(read.unread), doubts: remarksOf(read.doubts) }
        if (preview === 'true') return reply.send({ lists: read.lists.map(asPreview), ...remarks })

        const named = listForm.check({ name: name || t('lists.new') })
        if (!named.ok) throw invalid({ field: 'name', in: 'query', error: named.errors.name as FieldError })
        if (read.lists.length === 0) throw refused({ key: 'import.nothing' })
        const given = read.lists.map(list => ({ ...list, name: list.name || named.value.name }))
        const { id: accountId } = getCaller(request).account
        const outcome = await importing.make(request.db, accountId, given, keyOf(request))
        if (!('lists' in outcome)) throw refusal(outcome.status)
        const made = []
        for (const [place, listId] of outcome.lists.entries()) {
          const version = firstVersion(given[place] as FileList)
          const then = await lists.after(request.db, ownList(accountId, listId), { listId, version })
          if (then) made.push(listAsJson(then))
        }
        return replayed(reply, outcome.status)
          .status(201)
          .send({ lists: made, ...remarks })
      }
    )
  })
}

const busy = (): Problem => new Problem('busy', { headers: { 'retry-after': '5' } })

/** @throws Problem where nothing can be made of it */
async function readBody({ bytes, refused: why }: Upload = {}, options: ReadOptions = {}): Promise<ReadFile> {
  if (why === 'busy') throw busy()
  if (why === 'tooLarge') {
    const error: FieldError = { key: 'file.tooLarge', params: { max: MAX_MB } }
    throw new Problem('too_large', { fields: [{ field: 'body', in: 'body', pointer: '', error }] })
  }
  if (!bytes || bytes.length === 0) throw refused({ key: 'import.nothing' })
  const decoded = await decodeFile(bytes)
  if ('why' in decoded) throw refused(decoded.why)
  const read = await queueRead(decoded.text, options)
  if (read === 'busy') throw busy()
  if ('why' in read) throw refused(read.why)
  return read
}

const asPreview = ({ name, isTemplate, items }: FileList) => ({
  ...{ name, isTemplate },
  items: items.map(({ type, thousandths, unit, shop, note, done }) => ({
    ...{ name: type, quantity: thousandths / ONE, unit, shop, note, done }
  }))
})
