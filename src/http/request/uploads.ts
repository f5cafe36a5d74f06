import type { ServerResponse } from 'node:http'
import { Busboy } from '@fastify/busboy'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { AppError, badRequest, foreignOrigin, tooBusy } from '../../shared/errors.ts'
import type { RawForm } from '../../shared/form-schema.ts'
import { isForeign } from '../auth/csrf.ts'
import { sendToLogin } from '../auth/require-login.ts'
import { MAX_BODY_BYTES } from './body-parser.ts'

/** A file in a form; its bytes, or why they were not kept. Its name is what somebody says, and names no file here. */
export interface Upload {
  bytes?: Buffer
  name?: string
  refused?: 'tooLarge' | 'busy'
}

interface UploadLimits {
  /** Of one file. */
  bytes: number
  /** Of all files that are held in memory at a time. */
  heldBytes: number
  /** Files of one account at a time. */
  ofAccount: number
}

/** Room in memory for files that arrive, whichever way they come. */
export type UploadRoom = ReturnType<typeof uploadRoom>

export function uploadRoom({ bytes, heldBytes, ofAccount }: UploadLimits) {
  let held = 0
  const heldBy = new Map<number, number>()
  return {
    /** Of one file. */
    bytes,

    /** Room for one more file in a body of so many bytes, until this answer is sent; false where there is none. */
    hold(accountId: number, bodyBytes: number, answer: ServerResponse): boolean {
      const own = heldBy.get(accountId) ?? 0
      const size = Math.min(bodyBytes, bytes)
      if (held + size > heldBytes || own >= ofAccount) return false
      held += size
      heldBy.set(accountId, own + 1)
      answer.once('close', () => {
        held -= size
        const left = (heldBy.get(accountId) ?? 1) - 1
        if (left > 0) heldBy.set(accountId, left)
        else heldBy.delete(accountId)
      })
      return true
    }
  }
}

/** Hidden fields: keys and tokens. */
const MAX_FIELDS = 10
const MAX_FIELD_BYTES = 500
/** Of a form, all but the file. */
const MAX_FORM_BYTES = 32 * 1024

/** Each chunk costs memory beside its bytes, so a file sent byte by byte would take gigabytes. 32 MB are about 25,000 packets. */
const MAX_CHUNKS = 200_000

/** Returns a function that is given each chunk of a body, and says whether the body has become too large. */
function sizeLimit(mostBytes: number): (chunk: Buffer) => boolean {
  let [bytes, chunks] = [0, 0]
  return chunk => {
    bytes += chunk.length
    chunks += 1
    return bytes > mostBytes || chunks > MAX_CHUNKS
  }
}

export const isUpload = (value: unknown): value is Upload =>
  typeof value === 'object' && value !== null && ('bytes' in value || 'refused' in value)

/** Whether a file was chosen: browsers send an empty one where none was. */
export const isFile = (value: unknown): value is Upload & { bytes: Buffer } =>
  isUpload(value) && value.bytes !== undefined && value.bytes.length > 0

/** In the address of the page of such a form: what was sent from there did not come along. */
export const NOT_KEPT = 'escolher'

/**
 * Forms with one file, on the routes of this scope alone. Who may not send one is refused before it is read: strangers, and
 * other sites' pages. Form tokens are looked at as everywhere, with nothing done before. A form that is too large fails with
 * `too_large`: by its `Content-Length` before it is read, otherwise as soon as it is. `textBytes`: so long may a text be that comes
 * in place of the file; where there is no room for the form it fails with `busy`.
 */
export function uploads(app: FastifyInstance, room: UploadRoom, { textBytes = 0 }: { textBytes?: number } = {}): void {
  app.addHook('onRequest', async (request, reply) => {
    if (request.method !== 'POST') return
    if (isForeign(request)) throw foreignOrigin()
    // A text that is as short as those of other forms is read, and goes along to the login as they do.
    if (textBytes > 0 && saidBytes(request) <= MAX_BODY_BYTES) return
    // During an outage the session is unknown: the error page follows once the form is read.
    if (!request.account && !request.outage) return sendToLogin(request, reply)
  })

  const hold = holding(app, room)
  app.addContentTypeParser(
    'multipart/form-data',
    (request, payload, done: (error: Error | null, body?: RawForm) => void) => {
      const mostBytes = Math.max(room.bytes, textBytes) + MAX_FORM_BYTES
      if (saidBytes(request) > mostBytes) return done(tooLarge())
      const isHeld = textBytes > 0
      if (isHeld && !hold(request)) return done(tooBusy())
      let busboy: InstanceType<typeof Busboy>
      try {
        busboy = new Busboy({
          headers: { 'content-type': String(request.headers['content-type']) },
          limits: {
            fileSize: room.bytes,
            files: 1,
            fields: MAX_FIELDS,
            fieldSize: Math.max(MAX_FIELD_BYTES, textBytes),
            fieldNameSize: 50,
            headerPairs: 10,
            headerSize: 2000
          }
        })
      } catch {
        return done(badRequest())
      }
      const form: RawForm = Object.create(null)
      const chunks: Buffer[] = []
      let isOver = false
      const exceeds = sizeLimit(mostBytes)
      const end = (error: Error | null) => {
        if (isOver) return
        isOver = true
        payload.unpipe(busboy)
        payload.resume()
        request.db.renew()
        if (!error) return done(null, form)
        // The client may go on sending for a while, and this is kept as long.
        chunks.length = 0
        for (const name in form) delete form[name]
        done(error)
      }
      payload.on('data', (chunk: Buffer) => {
        if (exceeds(chunk)) end(tooLarge())
      })
      payload.once('error', () => end(badRequest()))
      busboy.on('field', (name: string, value: string, isNameCut: boolean, isCut: boolean) => {
        if (isCut && textBytes > 0) end(tooLarge())
        else if (isNameCut || isCut || name in form || name === '__proto__') end(badRequest('bad_field'))
        else form[name] = value
      })
      busboy.on('file', (name, file, fileName) => {
        // Without a listener a form that is cut off in its file would end the process.
        file.on('error', () => end(badRequest()))
        if (name === undefined || name in form) {
          file.resume()
          return end(badRequest('bad_field'))
        }
        const upload: Upload = { name: fileName }
        form[name] = upload
        if (!isHeld && !hold(request)) {
          upload.refused = 'busy'
          file.resume()
          return
        }
        file.on('data', (chunk: Buffer) => chunks.push(chunk))
        file.on('limit', () => end(tooLarge()))
        file.on('end', () => {
          upload.bytes = Buffer.concat(chunks)
          chunks.length = 0
        })
      })
      for (const event of ['filesLimit', 'fieldsLimit', 'partsLimit'] as const) {
        busboy.on(event, () => end(badRequest('bad_field')))
      }
      // Cut off half-way, or no form at all.
      busboy.on('error', () => end(badRequest()))
      busboy.on('finish', () => end(null))
      payload.pipe(busboy)
    }
  )
}

/**
 * Bodies that are one file and nothing else, on the routes of this scope alone, which take no others. `types`: what they may be said
 * to be; what they are is looked at by who takes them.
 */
export function rawUploads(app: FastifyInstance, room: UploadRoom, types: RegExp): void {
  const hold = holding(app, room)
  app.removeAllContentTypeParsers()
  app.addContentTypeParser(types, (request, payload, done: (error: Error | null, body?: Upload) => void) => {
    if (saidBytes(request) > room.bytes) return done(null, { refused: 'tooLarge' })
    if (!hold(request)) return done(null, { refused: 'busy' })
    const chunks: Buffer[] = []
    let isOver = false
    const exceeds = sizeLimit(room.bytes)
    const end = (error: Error | null, upload?: Upload) => {
      if (isOver) return
      isOver = true
      chunks.length = 0
      request.db.renew()
      done(error, upload)
    }
    payload.on('data', (chunk: Buffer) => {
      if (isOver) return
      if (exceeds(chunk)) end(null, { refused: 'tooLarge' })
      else chunks.push(chunk)
    })
    payload.once('error', () => end(badRequest()))
    payload.once('end', () => end(null, { bytes: Buffer.concat(chunks) }))
  })
}

/** How long the body is, as the client says beforehand; NaN where it does not. */
const saidBytes = ({ headers }: FastifyRequest): number => Number(headers['content-length'])

const tooLarge = () => new AppError('too_large', 413, 'tooLarge')

/** Room for a request's file, until it is answered. */
function holding(app: FastifyInstance, room: UploadRoom): (request: FastifyRequest) => boolean {
  const answers = new WeakMap<FastifyRequest, ServerResponse>()
  app.addHook('preParsing', (request, reply, payload, done) => {
    answers.set(request, reply.raw)
    done(null, payload)
  })
  return request => {
    const answer = answers.get(request)
    const bytes = saidBytes(request) || room.bytes
    return answer !== undefined && room.hold(request.account?.id ?? 0, bytes, answer)
  }
}
