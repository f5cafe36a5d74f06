import type { FastifyInstance, FastifyReply } from 'fastify'
import { loginForm } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { Config } from '../../config/config.ts'
import { addDeviceToken, getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectFailedLogin } from '../../http/auth/failed-attempts.ts'
import { getPostLoginPath } from '../../http/auth/last-list.ts'
import { startLoginSession } from '../../http/auth/login-session.ts'
import { isSharedComputerBoxChecked, withSharedComputerField } from '../../http/auth/shared-computer.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../http/request/language.ts'
import { toSafeLocalPath } from '../../http/request/local-path.ts'
import { setFlashMessage } from '../../http/response/flash.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { LastListService } from '../../lists/last-used/service.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'

type UnsavedChangesKey = 'login.kept' | 'login.notKept' | 'login.keptBoxes' | 'login.tooManyBoxes'

/**
 * Returns the key of the message about changes that were made after the session had ended, chosen by the `kept` query
 * parameter.
 */
function getUnsavedChangesKey(keptParam: unknown): UnsavedChangesKey | undefined {
  switch (keptParam) {
    case undefined:
      return undefined
    case '0':
      return 'login.notKept'
    case 'boxes':
      return 'login.keptBoxes'
    case 'none':
      return 'login.tooManyBoxes'
    default:
      return 'login.kept'
  }
}

export function registerLoginRoutes(
  app: FastifyInstance,
  {
    config,
    accountService,
    lastListService
  }: { config: Config; accountService: AccountService; lastListService: LastListService }
): void {
  const renderPage = (
    reply: FastifyReply,
    raw: RawFormValues,
    formErrors: FormErrors,
    unsavedChangesKey?: UnsavedChangesKey
  ) =>
    reply.page('auth/login', {
      unsavedChangesKey,
      fields: loginForm.fields,
      form: {
        email: rawValue(raw, 'email'),
        next: toSafeLocalPath(raw.next) ?? '',
        isShared: isSharedComputerBoxChecked(raw)
      },
      ...formErrors,
      hasMail: config.mail !== undefined,
      contact: config.supportContact
    })

  app.get<{ Querystring: RawFormValues }>('/login', async (request, reply) => {
    const { next } = request.query
    const unsavedChangesKey = getUnsavedChangesKey(request.query.kept)
    if (request.account) {
      // The user has meanwhile signed in from another tab, to a different account than the one that the page belonged
      // to.
      if (unsavedChangesKey) setFlashMessage(reply, { kind: 'info', key: unsavedChangesKey })
      return reply.redirect(await getPostLoginPath(request, lastListService, request.account.id, next), 302)
    }
    const shared = request.isSharedComputer ? '1' : request.query.shared
    return renderPage(reply, { next, shared }, NO_ERRORS, unsavedChangesKey)
  })

  app.post('/login', { config: { form: withSharedComputerField(loginForm) } }, async (request, reply) => {
    const fields = getFormBody(request)
    const form = { error: 'login', page: (formErrors: FormErrors) => renderPage(reply, fields, formErrors) }
    const checked = loginForm.check(fields)
    if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })

    const result = await accountService.logIn(request.db, checked.value, getAuthRequestSource(request))
    if (result.status !== 'authenticated')
      return rejectFailedLogin(request, reply, result, form, { message: getRequestTranslator(request)('login.failed') })
    const redirectTo = await getPostLoginPath(request, lastListService, result.account.id, fields.next)
    await startLoginSession(request, result.account, isSharedComputerBoxChecked(fields))
    addDeviceToken(request, reply, result)
    logSecurityEvent(request, 'login')
    return sendRedirect(reply, { redirectTo })
  })
}
