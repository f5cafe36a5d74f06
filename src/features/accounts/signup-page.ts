import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Accounts } from '../../accounts/accounts.ts'
import type { EmailDoubt } from '../../accounts/email-doubt.ts'
import { signupForm } from '../../accounts/schema.ts'
import type { Config } from '../../config/config.ts'
import type { RawForm } from '../../fields.ts'
import { answered, askAbout, questionOf } from '../../http/email-question.ts'
import { fieldsOf } from '../../http/forms.ts'
import { rememberBrowser, visitorOf } from '../../http/known-browser.ts'
import { translateFor } from '../../http/language.ts'
import { safeNext } from '../../http/members.ts'
import { askToWait } from '../../http/refused-attempts.ts'
import { nothingWrong, respond, type Wrong } from '../../http/respond.ts'
import { logSecurity } from '../../http/security-log.ts'
import { signIn } from '../../http/session.ts'
import { hasSharedChoice, withSharedChoice } from '../../http/shared-computer.ts'
import { signupDoor } from '../../http/signup-door.ts'
import type { Sharing } from '../../lists/sharing.ts'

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
    reply.page('signup', {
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
