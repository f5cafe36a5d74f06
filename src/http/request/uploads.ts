import type { ServerResponse } from 'node:http'
import { Busboy } from '@fastify/busboy'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { AppError, badRequestError, crossSiteRequestError, serverBusyError } from '../../shared/errors.ts'
import type { RawForm } from '../../shared/form-schema.ts'
import { isCrossSite } from '../auth/csrf.ts'
import { sendLoginRequired } from '../auth/require-login.ts'
import { MAX_BODY_BYTES } from './body-parser.ts'

/** A file in a form; its bytes, or why they were not kept. Its name is what somebody says, and names no file here. */
export interface Upload {
  bytes?: Buffer
  name?: string
  refused?: 'tooLarge' | 'busy'
}

interface UploadLimits {
  /** Of one file. */
  maxFileBytes: number
  /** Of all files that are held in memory at a time. */
  maxTotalBytes: number
  /** Files of one account at a time. */
  maxPerAccount: number
}

/** Room in memory for files that arrive, whichever way they come. */
export type UploadLimiter = ReturnType<typeof createUploadLimiter>

export function createUploadLimiter({ maxFileBytes, maxTotalBytes, maxPerAccount }: UploadLimits) {
  let reservedBytes = 0
  const uploadsByAccount = new Map<number, number>()
  return {
    /** Of one file. */
    maxFileBytes,

    /** Room for one more file in a body of so many bytes, until this answer is sent; false where there is none. */
    tryReserve(accountId: number, bodyBytes: number, response: ServerResponse): boolean {
      const activeUploads = uploadsByAccount.get(accountId) ?? 0
      const size = Math.min(bodyBytes, maxFileBytes)
      if (reservedBytes + size > maxTotalBytes || activeUploads >= maxPerAccount) return false
      reservedBytes += size
      uploadsByAccount.set(accountId, activeUploads + 1)
      response.once('close', () => {
        reservedBytes -= size
        const remaining = (uploadsByAccount.get(accountId) ?? 1) - 1
        if (remaining > 0) uploadsByAccount.set(accountId, remaining)
        else uploadsByAccount.delete(accountId)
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
function createSizeCheck(maxBytes: number): (chunk: Buffer) => boolean {
  let [bytes, chunks] = [0, 0]
  return chunk => {
    bytes += chunk.length
    chunks += 1
    return bytes > maxBytes || chunks > MAX_CHUNKS
  }
}

export const isUpload = (value: unknown): value is Upload =>
  typeof value === 'object' && value !== null && ('bytes' in value || 'refused' in value)

/** Whether a file was chosen: browsers send an empty one where none was. */
export const isNonEmptyUpload = (value: unknown): value is Upload & { bytes: Buffer } =>
  isUpload(value) && value.bytes !== undefined && value.bytes.length > 0

/** In the address of the page of such a form: what was sent from there did not come along. */
export const UPLOAD_LOST_PARAM = 'escolher'

/**
 * Forms with one file, on the routes of this scope alone. Who may not send one is refused before it is read: strangers, and
 * other sites' pages. Form tokens are looked at as everywhere, with nothing done before. A form that is too large fails with
 * `too_large`: by its `Content-Length` before it is read, otherwise as soon as it is. `textBytes`: so long may a text be that comes
 * in place of the file; where there is no room for the form it fails with `busy`.
 */
export function registerMultipartUploads(
  app: FastifyInstance,
  uploadLimiter: UploadLimiter,
  { maxTextBytes = 0 }: { maxTextBytes?: number } = {}
): void {
  app.addHook('onRequest', async (request, reply) => {
    if (request.method !== 'POST') return
    if (isCrossSite(request)) throw crossSiteRequestError()
    // A text that is as short as those of other forms is read, and goes along to the login as they do.
    if (maxTextBytes > 0 && getContentLength(request) <= MAX_BODY_BYTES) return
    // During an outage the session is unknown: the error page follows once the form is read.
    if (!request.account && !request.outage) return sendLoginRequired(request, reply)
  })

  const tryReserve = createReserver(app, uploadLimiter)
  app.addContentTypeParser(
    'multipart/form-data',
    (request, payload, done: (error: Error | null, body?: RawForm) => void) => {
      const maxBytes = Math.max(uploadLimiter.maxFileBytes, maxTextBytes) + MAX_FORM_BYTES
      if (getContentLength(request) > maxBytes) return done(tooLarge())
      const reservesEarly = maxTextBytes > 0
      if (reservesEarly && !tryReserve(request)) return done(serverBusyError())
      let busboy: InstanceType<typeof Busboy>
      try {
        busboy = new Busboy({
          headers: { 'content-type': String(request.headers['content-type']) },
          limits: {
            fileSize: uploadLimiter.maxFileBytes,
            files: 1,
            fields: MAX_FIELDS,
            fieldSize: Math.max(MAX_FIELD_BYTES, maxTextBytes),
            fieldNameSize: 50,
            headerPairs: 10,
            headerSize: 2000
          }
        })
      } catch {
        return done(badRequestError())
      }
      const form: RawForm = Object.create(null)
      const chunks: Buffer[] = []
      let isFinished = false
      const exceedsLimit = createSizeCheck(maxBytes)
      const finish = (error: Error | null) => {
        if (isFinished) return
        isFinished = true
        payload.unpipe(busboy)
        payload.resume()
        request.db.resetDeadline()
        if (!error) return done(null, form)
        // The client may go on sending for a while, and this is kept as long.
        chunks.length = 0
        for (const name in form) delete form[name]
        done(error)
      }
      payload.on('data', (chunk: Buffer) => {
        if (exceedsLimit(chunk)) finish(tooLarge())
      })
      payload.once('error', () => finish(badRequestError()))
      busboy.on('field', (name: string, value: string, isNameTruncated: boolean, isValueTruncated: boolean) => {
        if (isValueTruncated && maxTextBytes > 0) finish(tooLarge())
        else if (isNameTruncated || isValueTruncated || name in form || name === '__proto__')
          finish(badRequestError('bad_field'))
        else form[name] = value
      })
      busboy.on('file', (name, file, fileName) => {
        // Without a listener a form that is cut off in its file would end the process.
        file.on('error', () => finish(badRequestError()))
        if (name === undefined || name in form) {
          file.resume()
          return finish(badRequestError('bad_field'))
        }
        const upload: Upload = { name: fileName }
        form[name] = upload
        if (!reservesEarly && !tryReserve(request)) {
          upload.refused = 'busy'
          file.resume()
          return
        }
        file.on('data', (chunk: Buffer) => chunks.push(chunk))
        file.on('limit', () => finish(tooLarge()))
        file.on('end', () => {
          upload.bytes = Buffer.concat(chunks)
          chunks.length = 0
        })
      })
      for (const event of ['filesLimit', 'fieldsLimit', 'partsLimit'] as const) {
        busboy.on(event, () => finish(badRequestError('bad_field')))
      }
      // Cut off half-way, or no form at all.
      busboy.on('error', () => finish(badRequestError()))
      busboy.on('finish', () => finish(null))
      payload.pipe(busboy)
    }
  )
}

/**
 * Bodies that are one file and nothing else, on the routes of this scope alone, which take no others. `types`: what they may be said
 * to be; what they are is looked at by who takes them.
 */
export function registerRawUploads(app: FastifyInstance, uploadLimiter: UploadLimiter, contentTypes: RegExp): void {
  const tryReserve = createReserver(app, uploadLimiter)
  app.removeAllContentTypeParsers()
  app.addContentTypeParser(contentTypes, (request, payload, done: (error: Error | null, body?: Upload) => void) => {
    if (getContentLength(request) > uploadLimiter.maxFileBytes) return done(null, { refused: 'tooLarge' })
    if (!tryReserve(request)) return done(null, { refused: 'busy' })
    const chunks: Buffer[] = []
    let isFinished = false
    const exceedsLimit = createSizeCheck(uploadLimiter.maxFileBytes)
    const finish = (error: Error | null, upload?: Upload) => {
      if (isFinished) return
      isFinished = true
      chunks.length = 0
      request.db.resetDeadline()
      done(error, upload)
    }
    payload.on('data', (chunk: Buffer) => {
      if (isFinished) return
      if (exceedsLimit(chunk)) finish(null, { refused: 'tooLarge' })
      else chunks.push(chunk)
    })
    payload.once('error', () => finish(badRequestError()))
    payload.once('end', () => finish(null, { bytes: Buffer.concat(chunks) }))
  })
}

/** How long the body is, as the client says beforehand; NaN where it does not. */
const getContentLength = ({ headers }: FastifyRequest): number => Number(headers['content-length'])

const tooLarge = () => new AppError('too_large', 413, 'tooLarge')

/** Room for a request's file, until it is answered. */
function createReserver(app: FastifyInstance, uploadLimiter: UploadLimiter): (request: FastifyRequest) => boolean {
  const responses = new WeakMap<FastifyRequest, ServerResponse>()
  app.addHook('preParsing', (request, reply, payload, done) => {
    responses.set(request, reply.raw)
    done(null, payload)
  })
  return request => {
    const response = responses.get(request)
    const bytes = getContentLength(request) || uploadLimiter.maxFileBytes
    return response !== undefined && uploadLimiter.tryReserve(request.account?.id ?? 0, bytes, response)
  }
}
