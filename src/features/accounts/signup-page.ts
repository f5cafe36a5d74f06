import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { signupForm } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { Config } from '../../config/config.ts'
import { addDeviceToken, getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectThrottledForm } from '../../http/auth/failed-attempts.ts'
import { startLoginSession } from '../../http/auth/login-session.ts'
import { toSafeRedirectPath } from '../../http/auth/require-login.ts'
import { isSharedComputerBoxChecked, withSharedComputerField } from '../../http/auth/shared-computer.ts'
import { createSignupPolicy } from '../../http/auth/signup-policy.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../http/request/language.ts'
import { toSafeLocalPath } from '../../http/request/local-path.ts'
import {
  applyEmailTypoChoice,
  findEmailTypoToConfirm,
  toEmailTypoErrors
} from '../../http/response/email-typo-prompt.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import type { EmailTypo } from '../../shared/email-typos.ts'
import type { FieldErrors, RawFormValues } from '../../shared/form-schema.ts'

export function registerSignupRoutes(
  app: FastifyInstance,
  {
    config,
    accountService,
    sharingService
  }: { config: Config; accountService: AccountService; sharingService: SharingService }
): void {
  const findSignupPermit = createSignupPolicy(config, sharingService)

  const renderPage = (
    reply: FastifyReply,
    raw: RawFormValues,
    formErrors: FormErrors,
    { emailTypo = null, signupOpen = true }: { emailTypo?: EmailTypo | null; signupOpen?: boolean } = {}
  ) =>
    reply.page('auth/signup', {
      fields: signupForm.fields,
      form: {
        ...signupForm.rawValues(raw),
        next: toSafeLocalPath(raw.next) ?? '',
        isShared: isSharedComputerBoxChecked(raw)
      },
      ...formErrors,
      emailTypo,
      signupOpen
    })

  const rejectClosedSignup = (request: FastifyRequest, reply: FastifyReply, raw: RawFormValues) =>
    sendRejection(reply, {
      status: 403,
      error: 'signup',
      message: getRequestTranslator(request)('signup.closed'),
      page: formErrors => renderPage(reply, raw, formErrors, { signupOpen: false })
    })

  app.get<{ Querystring: RawFormValues }>('/signup', async (request, reply) => {
    const next = toSafeLocalPath(request.query.next)
    if (request.account) return reply.redirect(next ?? '/', 302)
    if (!(await findSignupPermit(request, next))) return rejectClosedSignup(request, reply, { next })
    return renderPage(reply, { next }, NO_ERRORS)
  })

  app.post('/signup', { config: { form: withSharedComputerField(signupForm) } }, async (request, reply) => {
    const fields = applyEmailTypoChoice(getFormBody(request))
    const rejectClosed = () => {
      logSecurityEvent(request, 'signup.closed')
      return rejectClosedSignup(request, reply, fields)
    }
    const permit = await findSignupPermit(request, fields.next)
    if (!permit) return rejectClosed()
    const formContext = (emailTypo?: EmailTypo) => ({
      error: 'signup',
      page: (formErrors: FormErrors) => renderPage(reply, fields, formErrors, { emailTypo })
    })
    const reject = (errors: FieldErrors, emailTypo?: EmailTypo) =>
      sendRejection(reply, { ...formContext(emailTypo), status: 400, errors })
    const checked = signupForm.check(fields)
    if (!checked.ok) return reject(checked.errors)
    const emailTypo = findEmailTypoToConfirm(fields, checked.value.email)
    if (emailTypo) return reject(toEmailTypoErrors(emailTypo), emailTypo)

    const result = await accountService.signUp(request.db, checked.value, getAuthRequestSource(request), permit)
    switch (result.status) {
      case 'closed':
        return rejectClosed()
      case 'emailTaken':
        logSecurityEvent(request, 'signup.taken')
        return reject({ email: { key: 'field.emailTaken' } })
      case 'throttled':
        return rejectThrottledForm(request, reply, result, 'signup.throttled', formContext())
    }
    const { account } = result
    await startLoginSession(request, account, isSharedComputerBoxChecked(fields))
    addDeviceToken(request, reply, result)
    logSecurityEvent(request, 'signup')
    return sendRedirect(reply, {
      redirectTo: toSafeRedirectPath(fields.next),
      flash: { kind: 'success', key: 'flash.signedUp', params: { name: account.name } }
    })
  })
}
