import type { FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import {
  getTranslatorForLanguage,
  type I18nMessageParams,
  type Language,
  type MessageKey,
  negotiateLanguage
} from '../../i18n/index.ts'
import { AppError } from '../../shared/errors.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { toAppError } from '../response/error-handler.ts'

/** The HTTP status of each API error code. The message keys are `problem.<code>` and `problem.<code>.text`. */
export const HTTP_STATUS_BY_PROBLEM_CODE = {
  bad_request: 400,
  bad_json: 400,
  not_utf8: 400,
  invalid: 400,
  key_missing: 400,
  key_malformed: 400,
  invalid_link: 400,
  link_not_allowed: 400,
  token_missing: 401,
  token_mistyped: 401,
  token_unknown: 401,
  token_expired: 401,
  token_revoked: 401,
  wrong_scope: 403,
  not_allowed: 403,
  not_found: 404,
  method_not_allowed: 405,
  in_progress: 409,
  id_taken: 409,
  list_full: 409,
  item_pictures_full: 409,
  account_pictures_full: 409,
  lists_full: 409,
  deleted_lists_full: 409,
  joined_lists_full: 409,
  shops_full: 409,
  aisles_full: 409,
  aisle_orders_full: 409,
  aisle_name_taken: 409,
  built_in_aisle: 409,
  recipes_full: 409,
  recipe_link_taken: 409,
  first_list: 409,
  same_list: 409,
  invitation_closed: 409,
  invitations_full: 409,
  members_full: 409,
  subscriptions_full: 409,
  last_owner: 409,
  out_of_bounds: 409,
  other_currency: 409,
  nothing_to_undo: 409,
  undone: 409,
  too_old: 409,
  overtaken: 409,
  moved: 409,
  undo_limit: 409,
  precondition_failed: 412,
  too_large: 413,
  unsupported_media_type: 415,
  not_a_picture: 415,
  range_not_satisfiable: 416,
  key_reused: 422,
  no_recipe: 422,
  recipe_too_long: 422,
  precondition_required: 428,
  rate_limited: 429,
  history_limit: 429,
  recipe_limit: 429,
  internal: 500,
  site_refused: 502,
  page_not_found: 502,
  site_failed: 502,
  page_too_large: 502,
  database_unavailable: 503,
  database_read_only: 503,
  storage_full: 503,
  pictures_off: 503,
  pictures_away: 503,
  busy: 503,
  site_timeout: 504,
  database_elsewhere: 504
} as const

export type ApiProblemCode = keyof typeof HTTP_STATUS_BY_PROBLEM_CODE

const fieldProblemSchema = Type.Object({
  field: Type.String({ description: 'The name of the field, parameter or header.' }),
  in: Type.String({
    enum: ['body', 'query', 'path', 'header'],
    description: 'The part of the request that holds the field.'
  }),
  pointer: Type.Optional(Type.String({ description: 'For a body field: its location, as an RFC 6901 pointer.' })),
  detail: Type.String({ description: 'A human-readable explanation of the error.' })
})

export const problemSchema = Type.Object(
  {
    type: Type.String({
      format: 'uri-reference',
      description: 'Identifies the problem type and links to its documentation.'
    }),
    title: Type.String({
      description: 'A human-readable summary of the problem type, in the language of Accept-Language.'
    }),
    status: Type.Integer({ description: 'The HTTP status of the response.' }),
    detail: Type.String({ description: 'Human-readable advice on resolving the problem.' }),
    code: Type.String({
      enum: Object.keys(HTTP_STATUS_BY_PROBLEM_CODE),
      description: 'The machine-readable problem type. More codes may be added.'
    }),
    requestId: Type.String({ description: 'The id of the request in the server log.' }),
    errors: Type.Optional(
      Type.Array(fieldProblemSchema, {
        description:
          'The offending fields: for `invalid`, a rejected picture, an id that occurs twice in a request, and `not_found` when the body refers to something missing.'
      })
    ),
    current: Type.Optional(
      Type.Object(
        {},
        { additionalProperties: true, description: 'For `precondition_failed`: the current state of the resource.' }
      )
    )
  },
  {
    $id: 'Problem',
    description: 'The reason why a request was rejected or failed (RFC 9457).',
    examples: [
      {
        type: '/api#invalid',
        title: 'Some fields will not do',
        status: 400,
        detail: 'Each of them is in “errors”, with the reason.',
        code: 'invalid',
        requestId: '0b5c6a0e-6d7b-4f57-8d5c-3a3c4f4f0f0e',
        errors: [{ field: 'quantity', in: 'body', pointer: '/quantity', detail: 'The least is 0.001.' }]
      }
    ]
  }
)
type ProblemBody = Static<typeof problemSchema>

export interface InvalidApiField {
  field: string
  in: 'body' | 'query' | 'path' | 'header'
  /** The JSON pointer of a body field. Defaults to a top-level member named `field`. */
  pointer?: string
  error: FieldError
}

interface ProblemOptions {
  params?: I18nMessageParams
  /** The message key for `detail`, replacing the default for this problem code. */
  text?: MessageKey
  fields?: readonly InvalidApiField[]
  current?: object
  headers?: Record<string, string>
  cause?: unknown
}

/** An API error, which is sent to the client as an RFC 9457 problem response. */
export class ApiProblem extends Error {
  readonly code: ApiProblemCode
  readonly statusCode: number
  readonly options: ProblemOptions

  constructor(code: ApiProblemCode, options: ProblemOptions = {}) {
    super(code, { cause: options.cause })
    this.name = 'Problem'
    this.code = code
    this.statusCode = HTTP_STATUS_BY_PROBLEM_CODE[code]
    this.options = options
  }
}

export const createInvalidFieldsProblem = (...fields: InvalidApiField[]) => new ApiProblem('invalid', { fields })

const isProblemCode = (code: string): code is ApiProblemCode => Object.hasOwn(HTTP_STATUS_BY_PROBLEM_CODE, code)

/** Converts any thrown error to an `ApiProblem`. */
export function toApiProblem(raw: unknown): ApiProblem {
  if (raw instanceof ApiProblem) return raw
  const { code: fastifyCode } = raw as { code?: unknown }
  if (fastifyCode === 'FST_ERR_CTP_INVALID_JSON_BODY') return new ApiProblem('bad_json')
  const error = toAppError(raw)
  const code = isProblemCode(error.code) ? error.code : 'bad_request'
  const { retryAfterSeconds } = error
  const isClientError = error.statusCode < 500
  return new ApiProblem(isClientError || isProblemCode(error.code) ? code : 'internal', {
    params: error.params,
    cause: error.cause ?? (isClientError || raw instanceof AppError ? undefined : raw),
    headers: { ...error.headers, ...(retryAfterSeconds !== undefined && { 'retry-after': String(retryAfterSeconds) }) }
  })
}

/**
 * Returns the language for an API response. Defaults to English if `Accept-Language` is missing, empty or `*`, which
 * Node's `fetch` sends.
 */
export const getApiLanguage = (request: FastifyRequest): Language =>
  negotiateLanguage(request.headers['accept-language'], 'en')

/** Builds the translated body and the headers of a problem response. */
export function buildProblemResponse(
  { code, statusCode, options }: ApiProblem,
  request: FastifyRequest,
  language: Language = getApiLanguage(request)
): { body: ProblemBody; headers: Record<string, string> } {
  const t = getTranslatorForLanguage(language)
  const { params, text: detail, fields, current, headers } = options
  // `database_elsewhere` uses the same texts as any other database outage.
  const titleKey: MessageKey = `problem.${code === 'database_elsewhere' ? 'database_unavailable' : code}`
  return {
    body: {
      type: `/api#${code}`,
      title: t(titleKey, params),
      status: statusCode,
      detail: t(detail ?? `${titleKey}.text`, params),
      code,
      requestId: request.id,
      ...(fields && {
        errors: fields.map(({ field, in: location, pointer = `/${field}`, error }) => ({
          field,
          in: location,
          ...(location === 'body' ? { pointer } : {}),
          detail: t(error.key, error.params)
        }))
      }),
      ...(current && { current })
    },
    headers: { 'content-language': language, vary: 'accept-language', 'cache-control': 'no-store', ...headers }
  }
}
