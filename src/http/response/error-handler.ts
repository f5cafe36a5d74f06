import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import {
  AppError,
  badRequestError,
  itemNotFoundError,
  listNotAccessibleError,
  methodNotAllowedError,
  notFoundError,
  ownListNotFoundError,
  unsupportedMediaTypeError
} from '../../shared/errors.ts'
import { type FormField, type RawForm, rawValue } from '../../shared/form-schema.ts'
import { isCrossSite } from '../auth/csrf.ts'
import { listExists } from '../auth/list-access.ts'
import type { LogThrottle } from '../logging/log-throttle.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'
import { findFormPagePath, toSafeLocalPath } from '../request/local-path.ts'
import { isNonEmptyUpload } from '../request/uploads.ts'

/** Whatever went wrong, as an error meant for the person at the other end. */
export function toAppError(error: unknown): AppError {
  if (error instanceof AppError) return error
  const { statusCode = 500 } = error as Partial<FastifyError>
  if (statusCode === 413) return new AppError('too_large', 413, 'tooLarge')
  if (statusCode === 415) return unsupportedMediaTypeError()
  if (statusCode === 404) return notFoundError()
  if (statusCode >= 400 && statusCode < 500) return badRequestError()
  return new AppError('internal', 500, 'internal', { cause: error })
}

/** Logs the server's own failures. Those of an outage are counted instead of logged one by one. */
export function createFailureLogger(logThrottled: LogThrottle): (raw: unknown, request: FastifyRequest) => AppError {
  return (raw, request) => {
    const error = toAppError(raw)
    request.errorCode = error.code
    const write = () => request.log.error({ err: error.cause ?? raw, code: error.code }, 'request failed')
    if (error.statusCode === 503 || error.statusCode === 504) {
      // Without a cause nothing failed: there was too much to do.
      if (error.cause !== undefined) logThrottled(error.code, write)
    } else if (error.statusCode >= 500) write()
    return error
  }
}

export function registerErrorPages(app: FastifyInstance, { logThrottled }: { logThrottled: LogThrottle }): void {
  const logFailure = createFailureLogger(logThrottled)
  app.setErrorHandler(async (raw, request, reply) => {
    const error = logFailure(raw, request)
    const isMissing = error.page === 'notFound' || error.page === 'itemGone'
    return sendError(isMissing && isListRoute(request) ? await explainNotFound(request) : error, request, reply)
  })

  app.setNotFoundHandler(async (request, reply) => {
    const allowed = getAllowedMethods(app, request)
    if (allowed.length === 0) return sendError(notFoundError(), request, reply)
    reply.header('allow', allowed.join(', '))
    return sendError(methodNotAllowedError(), request, reply)
  })
}

const isListRoute = ({ routeOptions }: FastifyRequest) => /^\/(listas\/:list|carrinho)/.test(routeOptions.url ?? '')

/** Says what is missing. That may be the list itself, deleted or no longer shared while a tab had it open. */
async function explainNotFound(request: FastifyRequest): Promise<AppError> {
  // `list` is not set if the URL names none.
  const { list }: Partial<FastifyRequest> = request
  if (!list || list.isForeign) return listNotAccessibleError()
  // The status is right even if this query fails.
  const exists = await listExists(request).catch(() => true)
  if (!exists) return list.role === 'owner' ? ownListNotFoundError() : listNotAccessibleError()
  return request.routeOptions.url?.includes('/artigo/:item') ? itemNotFoundError() : notFoundError()
}

const METHODS = ['GET', 'HEAD', 'POST'] as const

function getAllowedMethods(app: FastifyInstance, request: FastifyRequest): string[] {
  const path = request.url.split('?', 1)[0] ?? '/'
  return METHODS.filter(method => app.hasRoute({ method, url: path }))
}

async function sendError(error: AppError, request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const t = getRequestTranslator(request)
  reply.status(error.statusCode).headers(error.headers)
  // An asset that is not there comes here from outside the site, where there are no pages.
  if (typeof reply.page !== 'function') return sendPlainError(error, request, reply)
  if (error.retryAfterSeconds !== undefined) reply.header('retry-after', error.retryAfterSeconds)
  if (wantsJson(request)) {
    reply.header('cache-control', 'no-store')
    // Scripts send again with a fresh token, as people do with the page below.
    const freshToken = error.code === 'csrf' && !isCrossSite(request) ? { csrfToken: reply.formToken() } : {}
    return reply.send({ error: error.code, message: t(error.text, error.params), requestId: request.id, ...freshToken })
  }
  const page = {
    status: error.statusCode,
    heading: t(error.title),
    text: t(error.text, error.params),
    requestId: request.id,
    retryAfterSeconds: error.retryAfterSeconds ?? null
  }
  const form = request.method === 'POST' ? buildResendForm(error, request) : undefined
  if (form !== undefined) {
    const canAutoResend = error.code !== 'csrf' && !form?.fields.some(field => field.isSecret)
    return reply.page('errors/resend', {
      ...page,
      form,
      retryAfterSeconds: canAutoResend ? page.retryAfterSeconds : null
    })
  }
  return reply.page('errors/error', {
    ...page,
    retryAfterSeconds: request.method === 'GET' ? page.retryAfterSeconds : null,
    backTo: ['listGone', 'listClosed', 'itemGone'].includes(error.page)
      ? '/listas/'
      : (findUploadPage(error, request) ?? '/')
  })
}

/** No page can hold a file for another try: it has to be chosen again, where that was done. */
const findUploadPage = ({ statusCode }: AppError, request: FastifyRequest): string | undefined =>
  request.routeOptions.config.hasFileUpload && statusCode !== 404 && !isCrossSite(request)
    ? findFormPagePath(request)
    : undefined

/** Where there is nothing to make a page with: the same words, and a way back. */
export function sendPlainError(error: AppError, request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const t = getRequestTranslator(request)
  // An asset that is not there may be there once this server is of the release whose page names it.
  reply.code(error.statusCode).headers(error.headers).header('cache-control', 'no-store')
  if (!request.headers.accept?.includes('text/html')) {
    return reply.send({ error: error.code, message: t(error.text), requestId: request.id })
  }
  reply.type('text/html; charset=utf-8')
  const title = t(error.title)
  return reply.send(
    `<!doctype html><html lang="${t('html.lang')}"><meta charset="utf-8"><title>${title}</title><h1>${title}</h1><p>${t(error.text)}</p><p><a href="/">${t('error.home')}</a></p></html>`
  )
}

interface ResendForm {
  action: string
  /** How it is encoded, as the route reads it. */
  enctype: string
  fields: FormField[]
  /** Of the form's fields, by their names. */
  values: Record<string, string>
  /** What the page had filled in by itself. */
  hidden: { name: string; value: string }[]
}

/**
 * What was typed, to be sent again with one press: after an expired form, at a rate limit, or while the database is away. Null
 * where another site may have written it, undefined where sending again is no answer.
 */
function buildResendForm(error: AppError, request: FastifyRequest): ResendForm | null | undefined {
  if (error.code !== 'csrf' && ![429, 503, 504].includes(error.statusCode)) return undefined
  const { form, hasFileUpload } = request.routeOptions.config
  // What was typed in the place of a file can be held, the file cannot.
  if (hasFileUpload && !(form && request.body && !Object.values(request.body).some(isNonEmptyUpload))) return undefined
  if (isCrossSite(request)) return null
  if (typeof request.body !== 'object' || request.body === null) return null
  const body = request.body as RawForm
  const fields = Object.values(form?.fields ?? {}).filter(({ name }) => typeof body[name] === 'string')
  const visibleFields = fields.filter(({ isSecret }) => !isSecret)
  return {
    action: toSafeLocalPath(request.url.split('?', 1)[0]) ?? '/',
    enctype: hasFileUpload ? 'multipart/form-data' : 'application/x-www-form-urlencoded',
    fields,
    values: Object.fromEntries(visibleFields.map(({ name }) => [name, rawValue(body, name)])),
    hidden: [...(form?.hidden ?? []), ...(form?.repeated ?? [])].flatMap(name =>
      [body[name]]
        .flat()
        .filter(value => typeof value === 'string')
        .map(value => ({ name, value }))
    )
  }
}
