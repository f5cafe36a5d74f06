import type { FastifyInstance, FastifyRequest } from 'fastify'
import { badRequestError, invalidUtf8Error, unsupportedMediaTypeError } from '../../shared/errors.ts'
import type { AnyFormDefinition, RawFormValues } from '../../shared/form-schema.ts'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The definition of the form that is submitted to this route. */
    form?: AnyFormDefinition
    /** The form includes a file, which the resend page cannot preserve. */
    hasFileUpload?: boolean
    /** The path of the page that shows the form. Parameters such as `:list` are filled in from the request. */
    page?: string
  }
}

/** Field names that would pollute the prototype if the fields were ever copied into an ordinary object. */
const FORBIDDEN_FIELD_NAMES = new Set(['__proto__', 'constructor', 'prototype'])
const MAX_FIELDS = 50

/** The size limit for every request body except uploads. */
export const MAX_REQUEST_BODY_BYTES = 64 * 1024

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/**
 * Decodes bytes as strict UTF-8.
 * @throws AppError not_utf8
 */
export function decodeUtf8(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes)
  } catch {
    throw invalidUtf8Error()
  }
}

/**
 * Decodes `+` and percent escapes. A `%` that starts no escape is taken literally.
 * @throws AppError not_utf8
 */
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
 * Parses a form body or query string into an object without a prototype. A repeated field becomes an array, because the
 * intended value cannot be known. Faster libraries do not reject invalid UTF-8: they leave it escaped or substitute
 * U+FFFD.
 * @throws AppError not_utf8
 */
function parseFields(text: string): RawFormValues {
  const fields: RawFormValues = Object.create(null)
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
function parseForm(body: Uint8Array): RawFormValues {
  const form = parseFields(decodeUtf8(body))
  let count = 0
  for (const name in form) if (FORBIDDEN_FIELD_NAMES.has(name) || ++count > MAX_FIELDS) throw badRequestError()
  return form
}

/** Rejects a lone surrogate from a JSON escape such as `"\ud83e"`, which is not valid in UTF-8. */
const isWellFormedText = (value: unknown) => typeof value !== 'string' || !/\p{Cs}/u.test(value)

/**
 * Registers the parsers for form bodies, JSON bodies and query strings. They ignore a declared charset and reject
 * invalid UTF-8, because storing garbled text is worse than storing none.
 */
export function registerBodyParsers(app: FastifyInstance): void {
  app.removeContentTypeParser(['text/plain', 'application/json'])
  app.addContentTypeParser(
    'application/x-www-form-urlencoded',
    { parseAs: 'buffer' },
    async (_request: FastifyRequest, body: Buffer) => parseForm(body)
  )
  const parseJson = app.getDefaultJsonParser('error', 'error')
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    try {
      parseJson(request, decodeUtf8(body as Buffer), done)
    } catch (error) {
      done(error as Error)
    }
  })

  registerContentEncodingCheck(app)

  // Parse the query in a hook: an error in Fastify's own query parser would not reach the error pages.
  app.addHook('preValidation', (request, _reply, done) => {
    try {
      request.query = parseQueryString(request)
      done()
    } catch (error) {
      done(error as Error)
    }
  })
}

/**
 * Parses the request's query string.
 * @throws AppError not_utf8
 */
export function parseQueryString({ url }: FastifyRequest): RawFormValues {
  const separator = url.indexOf('?')
  const query = separator < 0 ? '' : url.slice(separator + 1)
  // Unescaped non-ASCII bytes arrive as one character each, in an unknown encoding.
  if (/[^\x20-\x7e]/.test(query)) throw invalidUtf8Error()
  return parseFields(query)
}

const isCompressed = ({ headers }: FastifyRequest): boolean =>
  (headers['content-length'] !== undefined || headers['transfer-encoding'] !== undefined) &&
  !/^(identity)?$/i.test(headers['content-encoding']?.trim() ?? '')

/** Registers a hook that rejects compressed request bodies with 415. */
export function registerContentEncodingCheck(app: FastifyInstance): void {
  app.addHook('preParsing', async (request, reply, payload) => {
    if (!isCompressed(request)) return payload
    reply.header('accept-encoding', 'identity')
    throw unsupportedMediaTypeError()
  })
}

/**
 * Returns the fields of a form or JSON body.
 * @throws AppError bad_request if the body is not an object, not_utf8 if a value has a lone surrogate, bad_field if a
 * hidden field is not a string or number
 */
export function getFormBody(request: FastifyRequest): RawFormValues {
  const body = request.body ?? {}
  if (typeof body !== 'object' || Array.isArray(body)) throw badRequestError()
  const form = body as RawFormValues
  for (const value of Object.values(form)) if (!isWellFormedText(value)) throw invalidUtf8Error()
  // Users cannot correct a hidden field, so return 400 instead of a field error.
  for (const name of request.routeOptions.config.form?.hidden ?? []) {
    const type = typeof form[name]
    if (type !== 'undefined' && type !== 'string' && type !== 'number') throw badRequestError('bad_field')
  }
  return form
}
