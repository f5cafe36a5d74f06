import { isAscii } from 'node:buffer'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { badRequestError, invalidUtf8Error, unsupportedMediaTypeError } from '../../shared/errors.ts'
import type { AnyForm, RawForm } from '../../shared/form-schema.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The form that is sent here. */
    form?: AnyForm
    /** It is sent with a file, which no page can hold for another try. */
    hasFileUpload?: boolean
    /** The page that it is on; what is `:list` in it is that of the route. */
    page?: string
  }
}

/** Names that would reach an object's prototype, were the fields ever copied into an ordinary one. */
const FORBIDDEN_FIELD_NAMES = new Set(['__proto__', 'constructor', 'prototype'])
const MAX_FIELDS = 50

/** The limit for every body except uploads. */
export const MAX_BODY_BYTES = 64 * 1024

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** @throws AppError not_utf8 */
export function decodeUtf8(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes)
  } catch {
    throw invalidUtf8Error()
  }
}

/** `+` and `%C3%A9` as what they stand for; a `%` that escapes nothing stands for itself. @throws AppError not_utf8 */
function decodeEscapes(text: string): string {
  const spaced = text.replaceAll('+', ' ')
  if (!spaced.includes('%')) return spaced
  try {
    return decodeURIComponent(spaced.replace(/%(?![\da-f]{2})/gi, '%25'))
  } catch {
    throw invalidUtf8Error()
  }
}

/**
 * Names and values of a form's body or a URL's query, in an object without a prototype. A field sent twice becomes a
 * list, as which of the two was meant cannot be known. No library that is quicker refuses what is not UTF-8: they keep
 * it escaped, or put U+FFFD in its place.
 * @throws AppError not_utf8
 */
function parseFields(text: string): RawForm {
  const fields: RawForm = Object.create(null)
  for (const pair of text.split('&')) {
    if (pair === '') continue
    const separator = pair.indexOf('=')
    const name = decodeEscapes(separator < 0 ? pair : pair.slice(0, separator))
    const value = separator < 0 ? '' : decodeEscapes(pair.slice(separator + 1))
    const existing = fields[name]
    if (existing === undefined) fields[name] = value
    else if (Array.isArray(existing)) existing.push(value)
    else fields[name] = [existing, value]
  }
  return fields
}

/** @throws AppError bad_request, not_utf8 */
function parseForm(body: Uint8Array): RawForm {
  const form = parseFields(decodeUtf8(body))
  let count = 0
  for (const name in form) if (FORBIDDEN_FIELD_NAMES.has(name) || ++count > MAX_FIELDS) throw badRequestError()
  return form
}

/** A text that a JSON escape left half a character in, as `"\ud83e"`, is no more UTF-8 than a stray byte. */
const isWellFormedText = (value: unknown) => typeof value !== 'string' || !/\p{Cs}/u.test(value)

/** Bodies and queries: UTF-8 or refused, whatever way it is said in; stored wrongly is worse than not stored. */
export function registerBodyParsers(app: FastifyInstance): void {
  app.removeContentTypeParser(['text/plain', 'application/json'])
  app.addContentTypeParser(
    'application/x-www-form-urlencoded',
    { parseAs: 'buffer' },
    async (request: FastifyRequest, body: Buffer) => {
      assertUtf8Charset(request, body)
      return parseForm(body)
    }
  )
  const parseJson = app.getDefaultJsonParser('error', 'error')
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    try {
      assertUtf8Charset(request, body as Buffer)
      parseJson(request, decodeUtf8(body as Buffer), done)
    } catch (error) {
      done(error as Error)
    }
  })

  registerBodyHeaderChecks(app)

  // Not where Fastify parses it: an error there would reach no page.
  app.addHook('preValidation', (request, _reply, done) => {
    try {
      request.query = parseQuery(request)
      done()
    } catch (error) {
      done(error as Error)
    }
  })
}

/** The fields of a URL's query. @throws AppError not_utf8 */
export function parseQuery({ url }: FastifyRequest): RawForm {
  const separator = url.indexOf('?')
  const query = separator < 0 ? '' : url.slice(separator + 1)
  // Bytes that were not escaped arrive as one character each, in no encoding that anybody named.
  if (/[^\x20-\x7e]/.test(query)) throw invalidUtf8Error()
  return parseFields(query)
}

const isCompressed = ({ headers }: FastifyRequest): boolean =>
  (headers['content-length'] !== undefined || headers['transfer-encoding'] !== undefined) &&
  !/^(identity)?$/i.test(headers['content-encoding']?.trim() ?? '')

/**
 * Rewrites a content type with the two parameters that are read here, correctly quoted. Fastify refuses loose spellings such as
 * `charset=`, which programs may rely on.
 */
function normalizeContentType(contentType: string): string {
  const [type, ...parameters] = contentType.split(';')
  const recognised = parameters.flatMap(parameter => {
    const [, name, value] = /^(charset|boundary)\s*=(.*)/i.exec(parameter.trim()) ?? []
    return value ? `${name}="${value.trim().replace(/^'(.*)'$|"/g, '$1')}"` : []
  })
  return [type, ...recognised].join('; ')
}

/** Mends a loosely written content type, and refuses compressed bodies: nothing here unpacks them. */
export function registerBodyHeaderChecks(app: FastifyInstance): void {
  app.addHook('preParsing', async (request, reply, payload) => {
    const { headers } = request.raw
    if (headers['content-type']) headers['content-type'] = normalizeContentType(headers['content-type'])
    if (!isCompressed(request)) return payload
    reply.header('accept-encoding', 'identity')
    throw unsupportedMediaTypeError()
  })
}

/** Encodings in which plain ASCII is what it is in UTF-8. */
const ASCII_COMPATIBLE = /^(latin-?1|iso-?8859-?\d{1,2}|(windows|cp)-?125\d)$/i
const isAsciiOnly = (body: Buffer): boolean => isAscii(body) && !/%[89a-f][\da-f]/i.test(body.toString())

/** A body that names another encoding than UTF-8 would be read as something that nobody wrote, unless both read it alike. */
export function assertUtf8Charset(request: FastifyRequest, body: Buffer): void {
  const [, charset = 'utf-8'] = /;\s*charset\s*=\s*["']?([^\s"';]+)/i.exec(request.headers['content-type'] ?? '') ?? []
  if (/^(utf-?8|us-ascii)$/i.test(charset) || (ASCII_COMPATIBLE.test(charset) && isAsciiOnly(body))) return
  throw invalidUtf8Error()
}

/** The fields of a form or of a JSON object. @throws AppError bad_request for JSON or hidden fields of another shape */
export function getFormBody(request: FastifyRequest): RawForm {
  const body = request.body ?? {}
  if (typeof body !== 'object' || Array.isArray(body)) throw badRequestError()
  const form = body as RawForm
  for (const value of Object.values(form)) if (!isWellFormedText(value)) throw invalidUtf8Error()
  // Fields that people see are refused where they stand; in these nobody could mend it.
  for (const name of request.routeOptions.config.form?.hidden ?? []) {
    const type = typeof form[name]
    if (type !== 'undefined' && type !== 'string' && type !== 'number') throw badRequestError('bad_field')
  }
  return form
}
