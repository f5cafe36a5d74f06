import type { ServerResponse } from 'node:http'
import { Busboy } from '@fastify/busboy'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { badRequestError, crossSiteRequestError, serverBusyError, tooLargeError } from '../../shared/errors.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'
import { isCrossSite } from '../auth/csrf.ts'
import { sendLoginRequired } from '../auth/require-login.ts'
import { MAX_REQUEST_BODY_BYTES } from './body-parser.ts'

/**
 * An uploaded file: its bytes, or the reason why they were discarded. `name` comes from the client. Never use it as a
 * path.
 */
export interface ReceivedUpload {
  bytes?: Buffer
  name?: string
  refused?: 'tooLarge' | 'busy'
}

interface UploadLimits {
  maxFileBytes: number
  /** The maximum total size of the uploads held in memory at once. */
  maxTotalBytes: number
  /** The maximum number of concurrent uploads per account. */
  maxPerAccount: number
  /** The part of `maxTotalBytes` that one account may hold. */
  maxAccountBytes?: number
}

/** Limits the memory used by uploads in progress, across all routes that share it. */
export type UploadLimiter = ReturnType<typeof createUploadLimiter>

export function createUploadLimiter({
  maxFileBytes,
  maxTotalBytes,
  maxPerAccount,
  maxAccountBytes = maxTotalBytes
}: UploadLimits) {
  let reservedBytes = 0
  const uploadsByAccount = new Map<number, { count: number; bytes: number }>()
  return {
    maxFileBytes,

    /**
     * Reserves memory for one upload until its response closes. Returns false if the total or per-account limit is
     * reached.
     */
    tryReserve(accountId: number, bodyBytes: number, response: ServerResponse): boolean {
      const own = uploadsByAccount.get(accountId) ?? { count: 0, bytes: 0 }
      const size = Math.min(bodyBytes, maxFileBytes)
      if (reservedBytes + size > maxTotalBytes) return false
      if (own.count >= maxPerAccount || own.bytes + size > maxAccountBytes) return false
      reservedBytes += size
      own.count += 1
      own.bytes += size
      uploadsByAccount.set(accountId, own)
      response.once('close', () => {
        reservedBytes -= size
        own.count -= 1
        own.bytes -= size
        if (own.count === 0) uploadsByAccount.delete(accountId)
      })
      return true
    }
  }
}

/**
 * The maximum number of text fields in a multipart form: enough for the hidden fields, such as idempotency keys and
 * tokens.
 */
const MAX_FIELDS = 10
const MAX_FIELD_BYTES = 500
/** The size allowed for a multipart form, apart from its file. */
const MAX_FORM_BYTES = 32 * 1024

/**
 * The maximum number of chunks in which an upload may arrive. Each chunk has a memory overhead, so a file sent byte by
 * byte would take gigabytes. 32 MB is about 25,000 packets.
 */
const MAX_CHUNKS = 200_000

/** Creates a function that is called with each chunk of a body, and returns true once the body is too large. */
function createSizeCheck(maxBytes: number): (chunk: Buffer) => boolean {
  let [bytes, chunks] = [0, 0]
  return chunk => {
    bytes += chunk.length
    chunks += 1
    return bytes > maxBytes || chunks > MAX_CHUNKS
  }
}

export const isReceivedUpload = (value: unknown): value is ReceivedUpload =>
  typeof value === 'object' && value !== null && ('bytes' in value || 'refused' in value)

/** Checks whether the user chose a file. Browsers send an empty one if none was chosen. */
export const isNonEmptyUpload = (value: unknown): value is ReceivedUpload & { bytes: Buffer } =>
  isReceivedUpload(value) && value.bytes !== undefined && value.bytes.length > 0

/** The query parameter that signals to an upload page that the submitted file was lost and must be chosen again. */
export const UPLOAD_LOST_QUERY_PARAM = 'escolher'

/**
 * Accepts multipart forms with one file on this scope's routes. Anonymous and cross-site requests are rejected before
 * the body is read, and CSRF tokens are checked as usual before the handler. An oversized form fails with `too_large`,
 * by its `Content-Length` if possible, or else as soon as it exceeds the limit. `maxTextBytes` allows a text of that
 * size instead of the file; such a form fails with `busy` if no memory can be reserved.
 */
export function registerMultipartUploads(
  app: FastifyInstance,
  uploadLimiter: UploadLimiter,
  { maxTextBytes = 0 }: { maxTextBytes?: number } = {}
): void {
  app.addHook('onRequest', async (request, reply) => {
    if (request.method !== 'POST') return
    if (isCrossSite(request)) throw crossSiteRequestError()
    // A body within the ordinary form limit is read, so that its text is carried through the login like any other
    // form's.
    if (maxTextBytes > 0 && getContentLength(request) <= MAX_REQUEST_BODY_BYTES) return
    // During an outage the session is unknown. The error page follows once the form is read.
    if (!request.account && !request.outage) return sendLoginRequired(request, reply)
  })

  const tryReserve = createReserver(app, uploadLimiter)
  app.addContentTypeParser(
    'multipart/form-data',
    (request, payload, done: (error: Error | null, body?: RawFormValues) => void) => {
      const maxBytes = Math.max(uploadLimiter.maxFileBytes, maxTextBytes) + MAX_FORM_BYTES
      if (getContentLength(request) > maxBytes) return done(tooLargeError())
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
      const form: RawFormValues = Object.create(null)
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
        // Free the memory now: the client may continue sending for a while, which keeps this closure alive.
        chunks.length = 0
        for (const name in form) delete form[name]
        done(error)
      }
      payload.on('data', (chunk: Buffer) => {
        if (exceedsLimit(chunk)) finish(tooLargeError())
      })
      payload.once('error', () => finish(badRequestError()))
      busboy.on('field', (name: string, value: string, isNameTruncated: boolean, isValueTruncated: boolean) => {
        if (isValueTruncated && maxTextBytes > 0) finish(tooLargeError())
        else if (isNameTruncated || isValueTruncated || name in form || name === '__proto__')
          finish(badRequestError('bad_field'))
        else form[name] = value
      })
      busboy.on('file', (name, file, fileName) => {
        // Without a listener, a form that is truncated inside its file would crash the process.
        file.on('error', () => finish(badRequestError()))
        if (name === undefined || name in form) {
          file.resume()
          return finish(badRequestError('bad_field'))
        }
        const upload: ReceivedUpload = { name: fileName }
        form[name] = upload
        if (!reservesEarly && !tryReserve(request)) {
          upload.refused = 'busy'
          file.resume()
          return
        }
        file.on('data', (chunk: Buffer) => chunks.push(chunk))
        file.on('limit', () => finish(tooLargeError()))
        file.on('end', () => {
          upload.bytes = Buffer.concat(chunks)
          chunks.length = 0
        })
      })
      for (const event of ['filesLimit', 'fieldsLimit', 'partsLimit'] as const) {
        busboy.on(event, () => finish(badRequestError('bad_field')))
      }
      // The form is truncated or malformed.
      busboy.on('error', () => finish(badRequestError()))
      busboy.on('finish', () => finish(null))
      payload.pipe(busboy)
    }
  )
}

/**
 * Accepts a single file as the whole request body on this scope's routes, and no other kind of body. `contentTypes`
 * matches the declared type; the handler must check the actual format.
 */
export function registerRawUploads(app: FastifyInstance, uploadLimiter: UploadLimiter, contentTypes: RegExp): void {
  const tryReserve = createReserver(app, uploadLimiter)
  app.removeAllContentTypeParsers()
  app.addContentTypeParser(
    contentTypes,
    (request, payload, done: (error: Error | null, body?: ReceivedUpload) => void) => {
      if (getContentLength(request) > uploadLimiter.maxFileBytes) return done(null, { refused: 'tooLarge' })
      if (!tryReserve(request)) return done(null, { refused: 'busy' })
      const chunks: Buffer[] = []
      let isFinished = false
      const exceedsLimit = createSizeCheck(uploadLimiter.maxFileBytes)
      const finish = (error: Error | null, upload?: ReceivedUpload) => {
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
    }
  )
}

/** Returns the body size that the client declared, or NaN if it declared none. */
const getContentLength = ({ headers }: FastifyRequest): number => Number(headers['content-length'])

/** Creates a function that reserves memory for a request's upload until its response closes. */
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
