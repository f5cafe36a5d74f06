import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { EmailDoubt } from '../../accounts/email-typos.ts'
import type { Account } from '../../accounts/login/device-token.ts'
import { forgottenForm, identityFrom } from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import { visitorOf } from '../../http/auth/device-cookie.ts'
import { askToWait } from '../../http/auth/failed-attempts.ts'
import { signIn } from '../../http/auth/session.ts'
import type { signupDoor } from '../../http/auth/signup-policy.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { answered, askAbout, questionOf } from '../../http/response/email-confirmation.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import type { FieldErrors, RawForm } from '../../shared/form-schema.ts'
import { loginPath, type OpenIdParts, rejectStaleStep, tell } from './flow.ts'
import type { LoginOptions } from './flow-cookie.ts'

export const EMAIL_PAGE = '/login/openid/email'

const emailForm = { ...forgottenForm, hidden: ['ask', 'sure'] }

export interface SignupDeps extends OpenIdParts {
  accounts: Accounts
  maySignUp: ReturnType<typeof signupDoor>
}

export function rejectClosedSignup(request: FastifyRequest, reply: FastifyReply, options: LoginOptions): unknown {
  logSecurity(request, 'signup.closed')
  return tell(request, reply, loginPath(options), 'openid.closed', {})
}

export async function finishSignup(
  request: FastifyRequest,
  reply: FastifyReply,
  account: Account,
  { next, isShared }: LoginOptions
): Promise<unknown> {
  await signIn(request, account, isShared)
  logSecurity(request, 'signup', { by: 'openid' })
  return respond(request, reply, {
    goTo: next,
    flash: { kind: 'success', key: 'flash.signedUp', params: { name: account.name } }
  })
}

/** Asks a new user for the e-mail address that the provider did not send. It is unverified, so it only creates an account. */
export function registerEmailRoutes(pages: FastifyInstance, { cookie, name, accounts, maySignUp }: SignupDeps): void {
  const show = (reply: FastifyReply, raw: RawForm, errors: Wrong, question: EmailDoubt | null = null) =>
    reply.page('auth/openid-email', { fields: emailForm.fields, form: emailForm.typed(raw), question, ...errors })

  pages.get(EMAIL_PAGE, async (request, reply) => {
    if (cookie.read(request)?.kept.step !== 'email') return rejectStaleStep(request, reply, name)
    return respond(request, reply, { page: () => show(reply, {}, nothingWrong) })
  })

  pages.post(EMAIL_PAGE, { config: { form: emailForm } }, async (request, reply) => {
    const flow = cookie.read(request)?.kept
    if (flow?.step !== 'email') return rejectStaleStep(request, reply, name)
    if (!(await maySignUp(request, flow.next))) return rejectClosedSignup(request, reply, flow)

    const fields = answered(fieldsOf(request))
    const form = (question?: EmailDoubt) => ({
      error: 'signup',
      page: (errors: Wrong) => show(reply, fields, errors, question)
    })
    const reject = (errors: FieldErrors, question?: EmailDoubt) =>
      respond(request, reply, { ...form(question), status: 400, errors })
    const checked = emailForm.check(fields)
    if (!checked.ok) return reject(checked.errors)
    const identity = identityFrom(flow.name, checked.value.email)
    if (!identity) return reject({ email: { key: 'field.email' } })
    const question = questionOf(fields, identity.email)
    if (question) return reject(askAbout(question), question)

    // Only the provider signs a user in to an existing account, or a copy of this cookie would outlast the logout.
    if (await accounts.findByOpenId(request.db, flow.login, identity.email)) {
      cookie.forget(reply)
      return tell(request, reply, loginPath(flow), 'openid.stale', { name })
    }
    const result = await accounts.signUpByOpenId(request.db, flow.login, identity, visitorOf(request))
    if (result === 'taken') {
      logSecurity(request, 'signup.taken')
      return reject({ email: { key: 'openid.email.taken', params: { name } } })
    }
    if ('waitSeconds' in result) {
      logSecurity(request, 'signup.throttled', result)
      return askToWait(request, reply, result, 'signup.throttled', form())
    }
    cookie.forget(reply)
    return finishSignup(request, reply, result, flow)
  })
}
