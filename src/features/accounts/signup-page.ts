import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { EmailDoubt } from '../../accounts/email-typos.ts'
import { signupForm } from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import type { Config } from '../../config/config.ts'
import { rememberBrowser, visitorOf } from '../../http/auth/device-cookie.ts'
import { askToWait } from '../../http/auth/failed-attempts.ts'
import { safeNext } from '../../http/auth/require-login.ts'
import { signIn } from '../../http/auth/session.ts'
import { hasSharedChoice, withSharedChoice } from '../../http/auth/shared-computer.ts'
import { signupDoor } from '../../http/auth/signup-policy.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { translateFor } from '../../http/request/language.ts'
import { answered, askAbout, questionOf } from '../../http/response/email-confirmation.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import type { Sharing } from '../../lists/sharing/service.ts'
import type { RawForm } from '../../shared/form-schema.ts'

export function signupPage(
  app: FastifyInstance,
  { config, accounts, sharing }: { config: Config; accounts: Accounts; sharing: Sharing }
): void {
  const mayJoin = signupDoor(config, sharing)

  const show = (
    reply: FastifyReply,
    raw: RawForm,
    wrong: Wrong,
    { question = null, signupOpen = true }: { question?: EmailDoubt | null; signupOpen?: boolean } = {}
  ) =>
    reply.page('auth/signup', {
      fields: signupForm.fields,
      form: { ...signupForm.typed(raw), next: safeNext(raw.next), isShared: hasSharedChoice(raw) },
      ...wrong,
      question,
      signupOpen
    })

  const closed = (request: FastifyRequest, reply: FastifyReply, raw: RawForm) =>
    respond(request, reply, {
      status: 403,
      error: 'signup',
      message: translateFor(request)('signup.closed'),
      page: wrong => show(reply, raw, wrong, { signupOpen: false })
    })

  app.get<{ Querystring: RawForm }>('/signup', async (request, reply) => {
    const next = safeNext(request.query.next)
    if (request.account) return reply.redirect(next, 302)
    if (!(await mayJoin(request, next))) return closed(request, reply, { next })
    return respond(request, reply, { page: () => show(reply, { next }, nothingWrong) })
  })

  app.post('/signup', { config: { form: withSharedChoice(signupForm) } }, async (request, reply) => {
    const fields = answered(fieldsOf(request))
    if (!(await mayJoin(request, fields.next))) {
      logSecurity(request, 'signup.closed')
      return closed(request, reply, fields)
    }
    const form = (question?: EmailDoubt) => ({
      error: 'signup',
      page: (wrong: Wrong) => show(reply, fields, wrong, { question })
    })
    const checked = signupForm.check(fields)
    if (!checked.ok) return respond(request, reply, { ...form(), status: 400, errors: checked.errors })
    const question = questionOf(fields, checked.value.email)
    if (question) return respond(request, reply, { ...form(question), status: 400, errors: askAbout(question) })

    const result = await accounts.signUp(request.db, checked.value, visitorOf(request))
    if (result === 'taken') {
      logSecurity(request, 'signup.taken')
      return respond(request, reply, { ...form(), status: 400, errors: { email: { key: 'field.emailTaken' } } })
    }
    if ('waitSeconds' in result) {
      logSecurity(request, 'signup.throttled', result)
      return askToWait(request, reply, result, 'signup.throttled', form())
    }
    const { account } = result
    await signIn(request, account, hasSharedChoice(fields))
    rememberBrowser(request, reply, result)
    logSecurity(request, 'signup')
    return respond(request, reply, {
      goTo: safeNext(fields.next),
      flash: { kind: 'success', key: 'flash.signedUp', params: { name: account.name } }
    })
  })
}
