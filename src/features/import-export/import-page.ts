import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type from 'typebox'
import { getAccount } from '../../http/auth/require-login.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { languageOf, translateFor } from '../../http/request/language.ts'
import { isFile, NOT_KEPT, type UploadRoom, uploads } from '../../http/request/uploads.ts'
import { pageKey, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { parseVersion } from '../../lists/ids.ts'
import { decodeFile } from '../../lists/import-export/parsers/decode.ts'
import { queueRead } from '../../lists/import-export/parsers/queue.ts'
import type { Importing } from '../../lists/import-export/service.ts'
import { type Decimal, type FileList, MAX_FILE, MAX_MB, type ReadFile } from '../../lists/import-export/types.ts'
import { amountBeside } from '../../lists/items/quantity.ts'
import { listForm } from '../../lists/schema.ts'
import type { Shops } from '../../lists/shops/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { notFound } from '../../shared/errors.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { formOf, ownText, type RawForm, typed } from '../../shared/form-schema.ts'
import { withoutUnseen } from '../../shared/text.ts'

const PAGE = '/listas/importar'
const FILE = 'file'
const importForm = formOf(Type.Object({ text: ownText({ label: 'import.text', multiline: true }) }), {
  hidden: ['operation', 'do', 'name', 'decimal']
})
const TEXT = importForm.fields.text.name
/** The preview sends the text back, which may be longer than its file: it is UTF-8, and its lines end with CRLF. */
const MAX_TEXT_BYTES = 2 * MAX_FILE
/** The preview shows so many items of each list, and so many unread lines. It counts the rest. */
const SHOWN = 50

interface Parts {
  importing: Importing
  shops: Pick<Shops, 'known'>
  room: UploadRoom
}

/** What the form had, and what it was read as. */
interface Given {
  text: string
  /** The name for lists that have none in the file. */
  name: string
  read?: ReadFile
}

const nothingGiven: Given = { text: '', name: '' }

/** Lists that somebody has elsewhere: pasted or in a file, looked at first, and then made with one press. */
export async function importPage(members: FastifyInstance, { importing, shops, room }: Parts): Promise<void> {
  const show = (reply: FastifyReply, { text, name, read }: Given, wrong: Wrong, isLost = false) => {
    const lang = languageOf(reply.request)
    const countOf = (lists: readonly FileList[]) => lists.reduce((sum, { items }) => sum + items.length, 0)
    return reply.page('lists/import', {
      ...{ text, isLost, file: FILE, textField: TEXT, mostMegabytes: MAX_MB, operation: newKey() },
      ...{ fields: listForm.fields, form: { name } },
      read: read && {
        ...read,
        shown: SHOWN,
        count: countOf(read.lists),
        isNameless: read.lists.some(list => list.name === ''),
        lists: read.lists.map(list => ({
          ...list,
          items: list.items
            .slice(0, SHOWN)
            .map(item => ({ ...item, amount: amountBeside(item.thousandths, item.unit, lang) })),
          more: Math.max(0, list.items.length - SHOWN)
        }))
      },
      ...wrong
    })
  }

  // What was pasted before a login is in the query, if it was short enough for an address.
  members.get<{ Querystring: RawForm }>(PAGE, ({ query }, reply) => {
    const text = typed(query, TEXT)
    const isLost = query[NOT_KEPT] !== undefined && text === ''
    return show(reply, { ...nothingGiven, text }, nothingWrong, isLost)
  })

  await members.register(async senders => {
    uploads(senders, room, { textBytes: MAX_TEXT_BYTES })
    const options = {
      config: { form: importForm, page: `${PAGE}?${NOT_KEPT}=1`, holdsFile: true },
      errorHandler: refuseUnread
    }

    senders.post(PAGE, options, async (request, reply) => {
      const fields = fieldsOf(request)
      const given: Given = { text: typed(fields, TEXT).replaceAll('\r\n', '\n'), name: typed(fields, 'name') }
      const refuse = (field: string, why: FieldError) =>
        respond(request, reply, {
          ...{ status: 400, error: 'invalid', errors: { [field]: why } },
          page: wrong => show(reply, given, wrong)
        })
      const sent = fields[FILE]
      const hasFile = isFile(sent)
      if (hasFile) {
        const decoded = await decodeFile(sent.bytes)
        if ('why' in decoded) return refuse(FILE, decoded.why)
        given.text = decoded.text
        given.name = nameFrom(sent.name)
      }
      given.name ||= translateFor(request)('lists.new')
      if (given.text.trim() === '') return refuse(TEXT, { key: 'import.nothing' })
      const known = await shops.known(request.db, getAccount(request).id)
      const read = await queueRead(given.text, { ...decimalIn(fields), shops: known })
      request.db.renew()
      if (read === 'busy') {
        return respond(request, reply, {
          ...{ status: 503, error: 'busy', errors: { [TEXT]: { key: 'import.busy' } } },
          page: wrong => show(reply, given, wrong)
        })
      }
      if ('why' in read) return refuse(hasFile ? FILE : TEXT, read.why)
      given.read = read
      if (typed(fields, 'do') !== 'import') {
        return respond(request, reply, { json: () => read, page: () => show(reply, given, nothingWrong) })
      }
      if (read.lists.length === 0) return refuse(TEXT, { key: 'import.nothing' })
      const named = listForm.check({ name: given.name })
      if (!named.ok) return refuse('name', named.errors.name as FieldError)
      const lists = read.lists.map(list => ({ ...list, name: list.name || named.value.name }))
      const result = await importing.make(request.db, getAccount(request).id, lists, pageKey(fields, 'import'))
      if (!('lists' in result)) {
        return refuseForm(request, reply, result.status, { page: wrong => show(reply, given, wrong) })
      }
      const { status, listId, version } = result
      return respond(request, reply, {
        goTo: lists.length === 1 ? `/listas/${listId}/` : '/listas/',
        flash: {
          ...{ kind: 'success', key: 'flash.imported', params: { count: lists.length, name: lists[0]?.name ?? '' } },
          undo: { path: `${PAGE}/${listId}/anular`, version }
        },
        json: { status, lists: result.lists }
      })
    })
  })

  /** A form that is too large is not read, nor is its CSRF token. None is needed, as this only shows the error. */
  async function refuseUnread(error: FastifyError, request: FastifyRequest, reply: FastifyReply) {
    if (error.code !== 'too_large' && error.code !== 'busy') throw error
    if (request.outage) throw request.outage
    const why: FieldError =
      error.code === 'busy' ? { key: 'import.busy' } : { key: 'file.tooLarge', params: { max: MAX_MB } }
    return respond(request, reply, {
      ...{ status: error.statusCode ?? 400, error: error.code, errors: { [FILE]: why } },
      page: wrong => show(reply, nothingGiven, wrong)
    })
  }
}

/** Undoes an import: deletes all lists that it made. */
export function importUndo(pages: FastifyInstance, { importing }: { importing: Importing }): void {
  pages.post(
    `${PAGE}/:list/anular`,
    { config: { form: { fields: {}, hidden: ['operation', 'version'] }, page: '/listas/', needs: 'owner' } },
    async (request, reply) => {
      const fields = fieldsOf(request)
      const version = parseVersion(fields.version)
      const { actorId, id } = request.list
      if (version === undefined || typeof id !== 'number') throw notFound()
      const key = pageKey(fields, 'take back', id) ?? newKey()
      const lists = await importing.takeBack(request.db, actorId, { listId: id, version }, key)
      if (!lists) throw notFound()
      return respond(request, reply, {
        goTo: '/listas/',
        flash: { kind: 'success', key: 'flash.importUndone', params: { count: lists.length } },
        json: { status: 'done', lists }
      })
    }
  )
}

/** Makes a list's name of a file's name. */
const nameFrom = (file = ''): string =>
  withoutUnseen(file)
    .replace(/^.*[\\/]/, '')
    .replace(/\.\w{1,8}$/, '')
    .replaceAll('_', ' ')
    .trim()

/** The decimal sign that the preview used, or the other one if its button was pressed. */
function decimalIn(fields: RawForm): { decimal?: Decimal } {
  const { decimal } = fields
  if (decimal !== 'point' && decimal !== 'comma') return {}
  return { decimal: typed(fields, 'do') !== 'other' ? decimal : decimal === 'comma' ? 'point' : 'comma' }
}
