import type { FastifyInstance, FastifyRequest } from 'fastify'
import {
  ApiProblem,
  type ApiProblemCode,
  buildProblemResponse,
  getApiLanguage,
  toApiProblem
} from '../../http/api/problem.ts'
import { createRequestErrorLogger } from '../../http/response/error-handler.ts'
import { getTranslatorForLanguage, type MessageKey } from '../../i18n/index.ts'
import { escapeXml, formatDocumentStart, formatElement, formatHref, XML_CONTENT_TYPE } from './xml.ts'

/** The preconditions of RFC 4791, 4918 and 6578 that a request can fail, each with its status and message. */
const CONDITIONS = {
  'c:valid-calendar-data': [403, 'caldav.error.invalidTodo'],
  'c:valid-calendar-object-resource': [403, 'caldav.error.invalidTodo'],
  'c:supported-calendar-component': [403, 'caldav.error.invalidTodo'],
  'c:max-resource-size': [403, 'caldav.error.tooLarge'],
  'c:no-uid-conflict': [409, 'caldav.error.uidConflict'],
  'c:valid-filter': [403, 'caldav.error.unsupported'],
  'c:supported-filter': [403, 'caldav.error.unsupported'],
  'c:supported-collation': [403, 'caldav.error.unsupported'],
  'd:supported-report': [403, 'caldav.error.unsupported'],
  'd:propfind-finite-depth': [403, 'caldav.error.unsupported'],
  'd:number-of-matches-within-limits': [507, 'caldav.error.unsupported'],
  'd:valid-sync-token': [403, 'caldav.error.syncToken']
} as const satisfies Record<string, [number, MessageKey]>

/** A failed precondition. Every other error is one of the API's. */
export class DavConditionError extends Error {
  readonly condition: keyof typeof CONDITIONS
  /** The XML inside the condition's element. */
  readonly content: string

  constructor(condition: keyof typeof CONDITIONS, content = '') {
    super(condition)
    this.condition = condition
    this.content = content
  }
}

export const malformedRequestError = (): ApiProblem => new ApiProblem('bad_request', { text: 'caldav.error.malformed' })

/** Replacements for the API's messages that speak of JSON. */
const MESSAGES: Partial<Record<ApiProblemCode, MessageKey>> = {
  too_large: 'caldav.error.tooLarge',
  unsupported_media_type: 'caldav.error.malformed',
  precondition_failed: 'caldav.error.changed'
}

interface ErrorResponse {
  code: string
  status: number
  message: string
  condition: string
  headers?: Record<string, string>
}

/** DAVx5 takes any other 403 for a failure of the whole sync. */
const formatNeedPrivileges = ({ url }: FastifyRequest): string =>
  formatElement(
    'd:need-privileges',
    formatElement('d:resource', formatHref(url) + formatElement('d:privilege', '<d:write/>'))
  )

function toErrorResponse(raw: unknown, request: FastifyRequest): ErrorResponse {
  const t = getTranslatorForLanguage(request.caller?.language ?? getApiLanguage(request))
  if (raw instanceof DavConditionError) {
    const { condition, content } = raw
    const [status, key] = CONDITIONS[condition]
    return { code: condition.slice(2), status, message: t(key), condition: formatElement(condition, content) }
  }
  const { body, headers } = buildProblemResponse(toApiProblem(raw), request, request.caller?.language)
  const { code, status, detail } = body
  const key = MESSAGES[code as ApiProblemCode]
  const response = { code, status, headers, message: key ? t(key) : detail, condition: '' }
  // RFC 4331. To an app, the API's 409 would mean a conflict with another edit.
  if (code === 'list_full') return { ...response, status: 507, condition: '<d:quota-not-exceeded/>' }
  return status === 403 ? { ...response, condition: formatNeedPrivileges(request) } : response
}

export function registerDavErrorHandler(scope: FastifyInstance): void {
  const logFailure = createRequestErrorLogger(scope.logThrottled)
  scope.setErrorHandler((raw, request, reply) => {
    if (!(raw instanceof ApiProblem || raw instanceof DavConditionError)) logFailure(raw, request)
    const { code, status, headers = {}, message, condition } = toErrorResponse(raw, request)
    request.errorCode = code
    const content = condition + formatElement('{urn:carrinho}message', escapeXml(message))
    return reply
      .status(status)
      .headers(headers)
      .type(XML_CONTENT_TYPE)
      .send(`${formatDocumentStart('d:error')}${content}</d:error>`)
  })
}
