import Type, { type TSchema } from 'typebox'

/** A schema that the document names, added to the scope by `addSchema` with this `$id`. */
export const schemaRef = (id: string) => Type.Unsafe<unknown>({ $ref: `${id}#` })

const stringHeader = (description: string) => ({ type: 'string', description })
const integerHeader = (description: string) => ({ type: 'integer', description })

const RATE_LIMIT_HEADERS = {
  'RateLimit-Limit': integerHeader('Requests a minute that this token may make of one web server.'),
  'RateLimit-Remaining': integerHeader('How many of them are left.'),
  'RateLimit-Reset': integerHeader('Seconds until they are counted anew.')
}
const REPLAYED_HEADER = {
  'Idempotency-Replayed': { type: 'string', const: 'true', description: 'This very request was carried out before.' }
}
const ETAG_HEADER = { ETag: stringHeader('What this is now, for If-Match and If-None-Match.') }

export const CONTENT_RANGE_HEADER = {
  'Content-Range': stringHeader('Which bytes these are, and how many there are (RFC 9110).')
}

const ERROR_RESPONSES: Record<number, { description: string; headers?: Record<string, object> }> = {
  400: { description: 'Something that was sent will not do; `errors` names each field.' },
  401: {
    description: 'The token is missing, mistyped, unknown, expired or revoked; `code` says which.',
    headers: { 'WWW-Authenticate': stringHeader('RFC 6750.') }
  },
  403: { description: 'The token may only read.', headers: { 'WWW-Authenticate': stringHeader('RFC 6750.') } },
  404: { description: 'It does not exist, or is not of this account.' },
  409: {
    description:
      'What is there does not allow it, and nothing was done; or, of a write, the same request is still in progress (`in_progress`). `code` says which.',
    headers: { 'Retry-After': integerHeader('Seconds to wait, of `in_progress`.') }
  },
  412: {
    description: 'It is not as If-Match says. Nothing was done; `current` is how it is now.',
    headers: ETAG_HEADER
  },
  413: {
    description:
      'The body is too large: it may have 64 KiB, a file with lists 5 MB, a picture 32 MB and 50 million pixels.'
  },
  415: {
    description:
      'The Content-Type is none that is taken here, or what is sent as a picture is none that can be kept (`not_a_picture`).'
  },
  416: { description: 'It has none of these bytes.', headers: CONTENT_RANGE_HEADER },
  422: { description: 'The key was used for another request. Nothing was done.' },
  428: { description: 'If-Match is missing.' },
  429: {
    description: 'This token made too many requests, or its account too many changes in a day (`history_limit`).',
    headers: { ...RATE_LIMIT_HEADERS, 'Retry-After': integerHeader('Seconds to wait.') }
  },
  500: { description: 'A fault of the service.' },
  503: {
    description:
      'The database does not answer, or has no room; or there is too much to do; or the folder of pictures does not answer (`pictures_away`), or there is none (`pictures_off`). The request may be repeated with the same key.',
    headers: { 'Retry-After': integerHeader('Seconds to wait.') }
  },
  504: {
    description: 'This web server has no database, and another one has. The request may be repeated with the same key.',
    headers: { 'Retry-After': integerHeader('Seconds to wait.') }
  }
}

const COMMON_ERROR_STATUSES = [400, 401, 429, 500, 503, 504]
export const WRITE_ERROR_STATUSES = [403, 409, 413, 415, 422]

const PROBLEM_CONTENT = { 'application/problem+json': { schema: { $ref: 'Problem#' } } }

interface SuccessResponse {
  status?: number
  description: string
  /** Of its body; none where there is no body. */
  body?: TSchema
  /** Of the body, or those that it may have; by default JSON. */
  type?: string | readonly string[]
  hasEtag?: boolean
  headers?: Record<string, object>
}

/** Like `answers`, for a route that has an ETag and may answer 304. */
export const conditionalResponseSchemas = (
  successes: SuccessResponse | readonly SuccessResponse[],
  ...errorStatuses: readonly number[]
): Record<number, object> =>
  responseSchemas(
    [
      ...[successes].flat().map(success => ({ ...(success as SuccessResponse), hasEtag: true })),
      { status: 304, description: 'It still has one of the ETags of If-None-Match.', hasEtag: true }
    ],
    ...errorStatuses
  )

/** Everything that a route may answer: what is good, what every route has, and these other statuses. */
export function responseSchemas(
  successes: SuccessResponse | readonly SuccessResponse[],
  ...errorStatuses: readonly number[]
): Record<number, object> {
  const responses: Record<number, object> = {}
  const isWrite = errorStatuses.includes(422)
  for (const { status = 200, description, body, type = 'application/json', hasEtag, headers } of [
    successes
  ].flat() as SuccessResponse[]) {
    responses[status] = {
      description,
      headers: {
        ...RATE_LIMIT_HEADERS,
        ...(isWrite ? REPLAYED_HEADER : {}),
        ...(hasEtag ? ETAG_HEADER : {}),
        ...headers
      },
      ...(body
        ? { content: Object.fromEntries([type].flat().map(mediaType => [mediaType, { schema: body }])) }
        : { type: 'null' })
    }
  }
  for (const status of [...new Set([...COMMON_ERROR_STATUSES, ...errorStatuses])].sort((a, b) => a - b)) {
    responses[status] = { ...ERROR_RESPONSES[status], content: PROBLEM_CONTENT }
  }
  return responses
}
