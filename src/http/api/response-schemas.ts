import Type, { type TSchema } from 'typebox'

/** Refers to a shared OpenAPI schema that was registered with `addSchema` under this `$id`. */
export const createSchemaRef = (id: string) => Type.Unsafe<unknown>({ $ref: `${id}#` })

const stringHeader = (description: string) => ({ type: 'string', description })
const integerHeader = (description: string) => ({ type: 'integer', description })

const RATE_LIMIT_HEADERS = {
  'RateLimit-Limit': integerHeader('The requests per minute that this token may send to one web server.'),
  'RateLimit-Remaining': integerHeader('The requests remaining in the current window.'),
  'RateLimit-Reset': integerHeader('Seconds until the window resets.')
}
const REPLAYED_HEADER = {
  'Idempotency-Replayed': {
    type: 'string',
    const: 'true',
    description: 'The request was already applied, and this response is a replay.'
  }
}
const ETAG_HEADER = { ETag: stringHeader('The current version of the resource, for If-Match and If-None-Match.') }

export const CONTENT_RANGE_HEADER_SCHEMA = {
  'Content-Range': stringHeader('The byte range that was sent, and the total size (RFC 9110).')
}

export interface ErrorResponse {
  description: string
  headers?: Record<string, object>
}

const ERROR_RESPONSES = {
  400: { description: 'The request is invalid; `errors` lists each invalid field.' },
  401: {
    description: 'The token is missing, mistyped, unknown, expired or revoked; `code` says which.',
    headers: { 'WWW-Authenticate': stringHeader('RFC 6750.') }
  },
  403: { description: 'The token is read-only.', headers: { 'WWW-Authenticate': stringHeader('RFC 6750.') } },
  404: { description: 'The resource does not exist, or this account has no access to it.' },
  409: {
    description:
      'The request conflicts with the current state and nothing was changed, or the same write is still in progress (`in_progress`). `code` says which.',
    headers: { 'Retry-After': integerHeader('Seconds to wait, for `in_progress`.') }
  },
  412: {
    description: 'If-Match does not match. Nothing was changed; `current` holds the current state.',
    headers: ETAG_HEADER
  },
  413: {
    description:
      'The body is too large: the limit is 64 KiB, 5 MB for a file with lists (40 MB for an export), and 32 MB and 50 million pixels for a picture. On MariaDB, also a change that concerns more than 16 MB of items.'
  },
  415: {
    description: 'The Content-Type is not supported, or the upload is not a supported picture (`not_a_picture`).'
  },
  416: { description: 'The requested range is not satisfiable.', headers: CONTENT_RANGE_HEADER_SCHEMA },
  422: { description: 'The idempotency key was used for a different request. Nothing was changed.' },
  428: { description: 'If-Match is missing.' },
  429: {
    description: 'This token made too many requests, or its account too many changes in a day (`history_limit`).',
    headers: { ...RATE_LIMIT_HEADERS, 'Retry-After': integerHeader('Seconds to wait.') }
  },
  500: { description: 'An internal server error.' },
  503: {
    description:
      'The database is unavailable or full, the server is overloaded, or picture storage is unavailable (`pictures_away`) or not configured (`pictures_off`). The request may be retried with the same idempotency key.',
    headers: { 'Retry-After': integerHeader('Seconds to wait.') }
  },
  504: {
    description:
      'This web server cannot reach the database, but another one can. The request may be retried with the same idempotency key.',
    headers: { 'Retry-After': integerHeader('Seconds to wait.') }
  }
} satisfies Record<number, ErrorResponse>

export type ErrorStatus = keyof typeof ERROR_RESPONSES

const PROBLEM_CONTENT = { 'application/problem+json': { schema: { $ref: 'Problem#' } } }

/** Builds the response schemas of errors, by status. A custom error replaces the usual one with its status. */
export function buildErrorSchemas(
  statuses: readonly ErrorStatus[],
  customErrors: Record<number, ErrorResponse> = {}
): Record<string, object> {
  const responses: Record<string, object> = {}
  for (const status of statuses) responses[status] = { ...ERROR_RESPONSES[status], content: PROBLEM_CONTENT }
  for (const [status, error] of Object.entries(customErrors)) responses[status] = { ...error, content: PROBLEM_CONTENT }
  return responses
}

export interface SuccessResponse {
  status?: number
  description: string
  /** The schema of the body. Omitted if the response has no body. */
  body?: TSchema
  /** The media type of the body, or all possible ones. Defaults to JSON. */
  type?: string | readonly string[]
  hasEtag?: boolean
  headers?: Record<string, object>
}

/** Gives each response an ETag, and adds the 304. */
export const withNotModified = (successes: readonly SuccessResponse[]): SuccessResponse[] => [
  ...successes.map(success => ({ ...success, hasEtag: true })),
  { status: 304, description: 'The resource still matches one of the ETags in If-None-Match.', hasEtag: true }
]

/** Builds the response schemas of successes, by status. */
export function buildSuccessSchemas(
  successes: readonly SuccessResponse[],
  { hasIdempotencyKey }: { hasIdempotencyKey: boolean }
): Record<string, object> {
  const responses: Record<string, object> = {}
  for (const { status = 200, description, body, type = 'application/json', hasEtag, headers } of successes) {
    responses[status] = {
      description,
      headers: {
        ...RATE_LIMIT_HEADERS,
        ...(hasIdempotencyKey ? REPLAYED_HEADER : {}),
        ...(hasEtag ? ETAG_HEADER : {}),
        ...headers
      },
      ...(body
        ? { content: Object.fromEntries([type].flat().map(mediaType => [mediaType, { schema: body }])) }
        : { type: 'null' })
    }
  }
  return responses
}
