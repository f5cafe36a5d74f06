import type { MessageKey, MessageParams } from '../i18n/index.ts'

/** What an error's page says: catalogue keys `<page>.title` and `<page>.text`. */
type ErrorPage =
  | 'csrf.expired'
  | 'csrf.origin'
  | 'csrf.cookies'
  | 'unavailable'
  | 'busy'
  | 'tooManyRequests'
  | 'tooManyWrites'
  | 'picturesAway'
  | 'full'
  | 'historyFull'
  | 'readOnly'
  | 'notFound'
  | 'listGone'
  | 'listClosed'
  | 'itemGone'
  | 'nothingToUndo'
  | 'notAllowed'
  | 'linkReads'
  | 'linkClosed'
  | 'methodNotAllowed'
  | 'tooLarge'
  | 'unsupportedMedia'
  | 'badRequest'
  | 'notUtf8'
  | 'internal'

/** An error meant for the person at the other end: a stable code for programs, a catalogue key for people. */
export class AppError extends Error {
  readonly code: string
  readonly statusCode: number
  readonly page: ErrorPage
  /** Whole seconds after which trying again makes sense. */
  readonly retryAfterSeconds: number | undefined
  /** Extra headers of the response. */
  readonly headers: Readonly<Record<string, string>>
  /** Values for the placeholders in its page's text. */
  readonly params: MessageParams

  constructor(
    code: string,
    statusCode: number,
    page: ErrorPage,
    options: ErrorOptions & {
      retryAfterSeconds?: number
      headers?: Record<string, string>
      params?: MessageParams
    } = {}
  ) {
    super(code, options)
    this.name = 'AppError'
    this.code = code
    this.statusCode = statusCode
    this.page = page
    this.retryAfterSeconds = options.retryAfterSeconds
    this.headers = options.headers ?? {}
    this.params = options.params ?? {}
  }

  get title(): MessageKey {
    return `${this.page}.title`
  }

  get text(): MessageKey {
    return `${this.page}.text`
  }
}

/** The database did not answer within the request's deadline. Nothing that was acknowledged is affected. */
export const databaseUnavailableError = (cause?: unknown) =>
  new AppError('database_unavailable', 503, 'unavailable', { cause, retryAfterSeconds: 2 })

/** No database node has room for what was to be written. What was acknowledged is there, and can be read. */
export const storageFullError = (cause?: unknown) =>
  new AppError('storage_full', 503, 'full', { cause, retryAfterSeconds: 10 })

/** The account has written as much history as it may in a day. Nothing was done, and the request may be repeated. */
export const historyLimitError = (retryAfterSeconds: number) =>
  new AppError('history_limit', 429, 'historyFull', {
    retryAfterSeconds,
    params: { count: Math.ceil(retryAfterSeconds / 3600) }
  })

/** No database node takes writes. What was acknowledged is there, and can be read. */
export const databaseReadOnlyError = (cause?: unknown) =>
  new AppError('database_read_only', 503, 'readOnly', { cause, retryAfterSeconds: 5 })

/**
 * This server has lost the database and a sibling has not, so the balancer should repeat the request there. The status is 504 because a
 * balancer that repeated every 503 would also do so when all servers have lost the database.
 */
export const retryOnPeerError = (server: string) =>
  new AppError('database_elsewhere', 504, 'unavailable', {
    retryAfterSeconds: 1,
    headers: { 'x-carrinho-elsewhere': server }
  })

/** Whoever asked has hung up: nobody reads this. */
export const clientDisconnectedError = () => new AppError('client_left', 499, 'badRequest')

/** The folder of pictures does not answer, or is not there. Nothing else waits for it. */
export const picturesUnavailableError = (cause?: unknown) =>
  new AppError('pictures_away', 503, 'picturesAway', { cause, retryAfterSeconds: 5 })

/** This site keeps no pictures. */
export const picturesDisabledError = () =>
  new AppError('pictures_off', 503, 'picturesAway', { retryAfterSeconds: 3600 })

/** More password checks are waiting than the deadline lets us finish. */
export const serverBusyError = () => new AppError('busy', 503, 'busy', { retryAfterSeconds: 5 })

export const csrfExpiredError = () => new AppError('csrf', 403, 'csrf.expired')
/** No cookie came at all: the browser keeps none, or has forgotten them since the form was made. One request does not tell which. */
export const cookiesRequiredError = () => new AppError('csrf', 403, 'csrf.cookies')
export const crossSiteRequestError = () => new AppError('csrf', 403, 'csrf.origin')
export const badRequestError = (code = 'bad_request') => new AppError(code, 400, 'badRequest')
export const unsupportedMediaTypeError = () => new AppError('unsupported_media_type', 415, 'unsupportedMedia')
/** What was sent is text in another encoding, or none at all. */
export const invalidUtf8Error = () => new AppError('not_utf8', 400, 'notUtf8')
export const notFoundError = () => new AppError('not_found', 404, 'notFound')
/** For the owner of a list, who can restore it if it was deleted. */
export const ownListNotFoundError = () => new AppError('not_found', 404, 'listGone')
/** For everybody else. It does not reveal whether the list exists. */
export const listNotAccessibleError = () => new AppError('not_found', 404, 'listClosed')
export const itemNotFoundError = () => new AppError('not_found', 404, 'itemGone')
export const nothingToUndoError = () => new AppError('not_found', 404, 'nothingToUndo')
/** A member's role does not allow this. The page names the list's `owner`, who can change that. */
export const insufficientRoleError = (owner: string) =>
  new AppError('not_allowed', 403, 'notAllowed', { params: { owner } })
/** The same to a guest, who is told nobody's name. */
export const guestLinkReadOnlyError = () => new AppError('not_allowed', 403, 'linkReads')
/** A guest's link that was revoked, or is past its end. */
export const guestLinkExpiredError = () => new AppError('link_closed', 410, 'linkClosed')
export const methodNotAllowedError = () => new AppError('method_not_allowed', 405, 'methodNotAllowed')

/** All that is wrong with the configuration, a line a mistake. */
export class ConfigError extends Error {
  readonly problems: string[]

  constructor(problems: string[]) {
    super(problems.join('\n'))
    this.name = 'ConfigError'
    this.problems = problems
  }
}

/** A command's refusal with its exit code: 1 for what did not work, 2 for what was asked wrongly. */
export class CliError extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}
