import type { I18nMessageParams, MessageKey } from '../i18n/index.ts'

/** Selects the texts of an error page: the message keys `<page>.title` and `<page>.text`. */
type ErrorPage =
  | 'csrf.expired'
  | 'csrf.origin'
  | 'csrf.cookies'
  | 'unavailable'
  | 'busy'
  | 'tooManyRequests'
  | 'tooManyPages'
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

/** An error that is shown to the client: a stable code for API clients, and message keys for the error page. */
export class AppError extends Error {
  readonly code: string
  readonly statusCode: number
  readonly page: ErrorPage
  /** The value of the Retry-After header, in whole seconds. */
  readonly retryAfterSeconds: number | undefined
  /** Additional headers for the error response. */
  readonly headers: Readonly<Record<string, string>>
  /** Values for the placeholders in the error page's text. */
  readonly params: I18nMessageParams

  constructor(
    code: string,
    statusCode: number,
    page: ErrorPage,
    options: ErrorOptions & {
      retryAfterSeconds?: number
      headers?: Record<string, string>
      params?: I18nMessageParams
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

/**
 * Creates the 503 for a database that did not respond within the request's deadline. Acknowledged writes are
 * unaffected.
 */
export const databaseUnavailableError = (cause?: unknown) =>
  new AppError('database_unavailable', 503, 'unavailable', { cause, retryAfterSeconds: 2 })

/**
 * Creates the 503 for a write that no database node has disk space for. Acknowledged writes are intact and can be read.
 * The status is not 507, because proxies and clients know how to handle a 503.
 */
export const storageFullError = (cause?: unknown) =>
  new AppError('storage_full', 503, 'full', { cause, retryAfterSeconds: 10 })

/**
 * Creates the 429 for an account that has used up its daily history quota. Nothing was written, and the request may be
 * retried.
 */
export const dailyHistoryQuotaError = (retryAfterSeconds: number) =>
  new AppError('history_limit', 429, 'historyFull', {
    retryAfterSeconds,
    params: { count: Math.ceil(retryAfterSeconds / 3600) }
  })

/**
 * Creates the 503 for a write while all database nodes are read-only. Acknowledged writes are intact and can be read.
 */
export const databaseReadOnlyError = (cause?: unknown) =>
  new AppError('database_read_only', 503, 'readOnly', { cause, retryAfterSeconds: 5 })

/**
 * Creates the error for a server that cannot reach the database while a peer can, so that the load balancer retries the
 * request there. The status is 504 because a balancer that retried every 503 would also do so when no server reaches
 * the database.
 */
export const retryOnOtherServerError = (server: string) =>
  new AppError('database_elsewhere', 504, 'unavailable', {
    retryAfterSeconds: 1,
    headers: { 'x-carrinho-elsewhere': server }
  })

/** Creates the 499 for a client that has disconnected, and so never receives it. */
export const clientDisconnectedError = () => new AppError('client_left', 499, 'badRequest')

/**
 * Creates the 503 for a picture folder that is unresponsive or missing. Other features do not depend on that folder.
 */
export const pictureStorageUnavailableError = (cause?: unknown) =>
  new AppError('pictures_away', 503, 'picturesAway', { cause, retryAfterSeconds: 5 })

/** Creates the 503 for a site that has no picture folder configured. */
export const picturesDisabledError = () =>
  new AppError('pictures_off', 503, 'picturesAway', { retryAfterSeconds: 3600 })

/**
 * Creates the 503 for a server that has no capacity for the request, as when too many password checks or uploads are in
 * progress.
 */
export const serverBusyError = () => new AppError('busy', 503, 'busy', { retryAfterSeconds: 5 })

export const csrfExpiredError = () => new AppError('csrf', 403, 'csrf.expired')
/**
 * Creates the 403 for a form posted without any cookie. The browser either blocks cookies or has deleted them since the
 * form was rendered; a single request does not show which.
 */
export const cookiesRequiredError = () => new AppError('csrf', 403, 'csrf.cookies')
export const crossSiteRequestError = () => new AppError('csrf', 403, 'csrf.origin')
export const badRequestError = (code = 'bad_request') => new AppError(code, 400, 'badRequest')
export const tooLargeError = () => new AppError('too_large', 413, 'tooLarge')
export const unsupportedMediaTypeError = () => new AppError('unsupported_media_type', 415, 'unsupportedMedia')
/** Creates the 400 for a body that is in another encoding than UTF-8, or is not text. */
export const invalidUtf8Error = () => new AppError('not_utf8', 400, 'notUtf8')
export const notFoundError = () => new AppError('not_found', 404, 'notFound')
/** Creates the 404 shown to the owner of a missing list, who can restore it if it was deleted. */
export const ownListNotFoundError = () => new AppError('not_found', 404, 'listGone')
/**
 * Creates the 404 for a list that the user cannot access, or a missing one that the user does not own. It does not
 * reveal whether the list exists.
 */
export const listNotAccessibleError = () => new AppError('not_found', 404, 'listClosed')
export const itemNotFoundError = () => new AppError('not_found', 404, 'itemGone')
export const nothingToUndoError = () => new AppError('not_found', 404, 'nothingToUndo')
/**
 * Creates the 403 for an action that a member's role does not allow. The page names the list's `owner`, who can change
 * the role.
 */
export const insufficientRoleError = (owner: string) =>
  new AppError('not_allowed', 403, 'notAllowed', { params: { owner } })
/** Creates the 403 for a write through a read-only guest link. The page shows guests no names. */
export const guestLinkReadOnlyError = () => new AppError('not_allowed', 403, 'linkReads')
/** Creates the 410 for a guest link that was revoked or has expired. */
export const guestLinkExpiredOrRevokedError = () => new AppError('link_closed', 410, 'linkClosed')
export const methodNotAllowedError = () => new AppError('method_not_allowed', 405, 'methodNotAllowed')

/** Reports every problem in the configuration, one per line. */
export class ConfigError extends Error {
  readonly problems: string[]

  constructor(problems: string[]) {
    super(problems.join('\n'))
    this.name = 'ConfigError'
    this.problems = problems
  }
}

/** A command failure with its exit code: 1 if the operation failed, 2 for invalid usage. */
export class CliError extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}
