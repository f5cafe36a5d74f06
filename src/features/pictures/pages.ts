import { Readable } from 'node:stream'
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { FilesError } from '../../files/errors.ts'
import { findList } from '../../http/auth/list-access.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { translateFor } from '../../http/request/language.ts'
import { isUpload, NOT_KEPT, type Upload, type UploadRoom, uploads } from '../../http/request/uploads.ts'
import { isKnown } from '../../http/response/etags.ts'
import { pageKey, refuseButton, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { sendJpeg, sendKnown, tagOf } from '../../http/response/send-picture.ts'
import { suffices } from '../../lists/access.ts'
import { parseId } from '../../lists/ids.ts'
import type { Carts, Item } from '../../lists/items/service.ts'
import { MAX_OF_ITEM, MAX_SENT_MB } from '../../lists/pictures/hashes.ts'
import { problemText } from '../../lists/pictures/problems.ts'
import type { Pictures } from '../../lists/pictures/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { itemGone, notFound, picturesAway } from '../../shared/errors.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'
import { type ZipEntry, zip } from './zip.ts'

const FIELD = 'fotografia'

interface Parts {
  carts: Carts
  pictures: Pictures
  room: UploadRoom
}

/** The pictures of an item: to look at, add and take away. And each of them as a file. */
export async function picturesPage(pages: FastifyInstance, { carts, pictures, room }: Parts): Promise<void> {
  const { files } = pictures
  const idIn = ({ params }: FastifyRequest) => parseId((params as { item: string }).item)
  /** @throws AppError not_found */
  const find = async (request: FastifyRequest): Promise<Item> => {
    const id = idIn(request)
    const item = id === undefined ? undefined : await carts.find(request.db, request.list, id)
    if (!item) throw itemGone()
    return item
  }

  const show = async (reply: FastifyReply, item: Item, wrong: Wrong, mustChoose = false) => {
    const hashes = pictures.hashesOf(item)
    const { problem } = files
    return reply.page('items/pictures', {
      base: reply.request.list.base,
      item: { id: item.id, type: item.type },
      hashes,
      mayWrite: suffices(reply.request.list.role, 'writer'),
      hasRoom: hashes.length < MAX_OF_ITEM,
      most: MAX_OF_ITEM,
      mostMegabytes: MAX_SENT_MB,
      problem: problem === undefined ? null : problemText(problem),
      operation: newKey(),
      field: FIELD,
      mustChoose,
      ...wrong
    })
  }

  /** @throws AppError while the folder is away; not found where the file was lost */
  const read = async (file: string) => {
    const content = await files.read(file).catch(error => {
      throw error instanceof FilesError ? picturesAway(error) : error
    })
    if (!content) throw notFound()
    return content
  }

  pages.get<{ Querystring: RawForm }>('/artigo/:item/fotografias', async (request, reply) => {
    const item = await find(request)
    return show(reply, item, nothingWrong, request.query[NOT_KEPT] !== undefined)
  })

  pages.post(
    '/artigo/:item/fotografias/apagar',
    { config: { form: { fields: {}, hidden: ['operation', 'hash'] }, page: `${pages.prefix}/` } },
    async (request, reply) => {
      const { db, list } = request
      const id = idIn(request)
      const fields = fieldsOf(request)
      const hash = typed(fields, 'hash')
      if (id === undefined) throw notFound()
      const result = await pictures.remove(db, list, id, hash, pageKey(fields, 'no picture', id, hash))
      const goTo = `${list.base}/artigo/${id}/fotografias`
      if (!('listId' in result)) return refuseButton(request, reply, result.status, { goTo })
      const { status, version, found } = result
      return respond(request, reply, {
        goTo,
        flash: found
          ? { kind: 'success', key: 'flash.pictureRemoved', undo: { path: `${list.base}/anular`, version } }
          : { kind: 'info', key: 'flash.pictureGone' },
        json: { status, version, removed: found }
      })
    }
  )

  for (const [size, isSmall] of [
    ['', false],
    ['/pequena', true]
  ] as const) {
    pages.get<{ Params: { hash: string } }>(`/fotografia/:hash${size}`, { compress: false }, async (request, reply) => {
      const file = await pictures.fileOf(request.db, request.list, request.params.hash, isSmall)
      if (file === undefined) throw notFound()
      if (isKnown(request, tagOf(file))) return sendKnown(reply, file)
      return sendJpeg(request, reply, file, await read(file))
    })
  }

  /** Shows the page again, with the reason why the file was not kept. */
  const refuseFile = async (reply: FastifyReply, status: number, error: string, why: FieldError) => {
    const item = await find(reply.request)
    return respond(reply.request, reply, {
      status,
      error,
      errors: { [FIELD]: why },
      page: wrong => show(reply, item, wrong)
    })
  }
  const idempotencyKey = (request: FastifyRequest) => pageKey(fieldsOf(request), 'picture', idIn(request) ?? 0)

  await pages.register(async senders => {
    uploads(senders, room)
    const options = {
      config: { page: `${pages.prefix}/artigo/:item/fotografias?${NOT_KEPT}=1`, holdsFile: true, idempotencyKey }
    }

    senders.post('/artigo/:item/fotografias', { ...options, errorHandler: refuseTooLarge }, async (request, reply) => {
      const { db, list } = request
      // The item is not looked up here, as a retry must be confirmed even if the item is gone by now.
      const id = idIn(request)
      if (id === undefined) throw notFound()
      const sent = fieldsOf(request)[FIELD]
      const upload: Upload = isUpload(sent) ? sent : {}
      if (upload.refused === 'busy') return refuseFile(reply, 503, 'pictures_busy', { key: 'picture.busy' })
      if (!upload.bytes || upload.bytes.length === 0) return refuseFile(reply, 400, 'invalid', { key: 'picture.none' })
      let result: Awaited<ReturnType<Pictures['add']>>
      try {
        result = await pictures.add(db, list, id, upload.bytes, idempotencyKey(request))
      } catch (error) {
        if (!(error instanceof FilesError)) throw error
        reply.header('retry-after', 5)
        return refuseFile(reply, 503, `pictures_${error.problem}`, { key: problemText(error.problem) })
      }
      if (result.status === 'notTaken') {
        return refuseFile(reply, 400, 'invalid', {
          key: `picture.${result.why === 'empty' ? 'none' : result.why}`
        })
      }
      if (!('listId' in result)) {
        const item = await find(request)
        return refuseForm(request, reply, result.status, {
          field: FIELD,
          page: wrong => show(reply, item, wrong),
          ...(result.status === 'reused' && { key: 'picture.reused' })
        })
      }
      const { status, version, isNew } = result
      const key = isNew ? 'flash.pictureAdded' : 'flash.pictureThere'
      return respond(request, reply, {
        goTo: `${list.base}/artigo/${id}/fotografias`,
        flash: isNew ? { kind: 'success', key, undo: { path: `${list.base}/anular`, version } } : { kind: 'info', key },
        json: { status: isNew ? 'added' : status, version, message: translateFor(request)(key) }
      })
    })
  })

  /** A form that is too large is not read, nor is its CSRF token. None is needed, as this only shows the error. */
  async function refuseTooLarge(error: FastifyError, request: FastifyRequest, reply: FastifyReply) {
    if (error.code !== 'too_large') throw error
    if (request.outage) throw request.outage
    // The hook that sets `request.list` has not run, because reading the body failed.
    request.list = await findList(request)
    return refuseFile(reply, 413, error.code, { key: 'picture.tooLarge', params: { max: MAX_SENT_MB } })
  }
}

/** All pictures of an account, to take along. */
export function picturesCopy(members: FastifyInstance, { pictures }: { pictures: Pictures }): void {
  members.get('/conta/fotografias.zip', { compress: false }, async (request, reply) => {
    const all = pictures.allOf(request.db, getAccount(request).id)
    // The first picture is read before the headers are sent, so that a folder that is away is still a 503.
    const first = await all.next().catch(error => {
      throw error instanceof FilesError ? picturesAway(error) : error
    })
    logSecurity(request, 'data.copied')
    const name = `carrinho-fotografias-${new Date().toISOString().slice(0, 10)}.zip`
    reply.headers({ 'cache-control': 'no-store', 'content-disposition': `attachment; filename="${name}"` })
    reply.type('application/zip')
    return reply.send(Readable.from(zip(entriesOf(first, all))))
  })
}

type Copied = Awaited<ReturnType<ReturnType<Pictures['allOf']>['next']>>

/** Names each file by its hash, as the account's JSON copy refers to it. */
async function* entriesOf(
  { value, done }: Copied,
  rest: ReturnType<Pictures['allOf']>
): AsyncGenerator<ZipEntry, void> {
  const entry = ({ hash, addedAt, content }: NonNullable<typeof value>): ZipEntry => ({
    name: `${hash}.jpg`,
    content,
    at: new Date(addedAt)
  })
  if (done) return
  yield entry(value)
  for await (const one of rest) yield entry(one)
}
