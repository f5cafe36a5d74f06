import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { checkPasswordChoice, choiceForm, confirmationForm } from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import { rememberBrowser, visitorOf } from '../../http/auth/device-cookie.ts'
import { refusePassword } from '../../http/auth/failed-attempts.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { sessionHere, signIn } from '../../http/auth/session.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'
import { ACCOUNT_PAGE, type OpenIdParts, sendToProvider, UNCONFIRMED } from './flow.ts'

/** Whether somebody's account is joined to the provider; and its first password, where it was made by that. */
export function openIdAccountPage(
  members: FastifyInstance,
  { accounts, ...parts }: OpenIdParts & { accounts: Accounts }
): void {
  const { cookie, name, hasMail } = parts

  /** Whether they have just shown the provider who they are, in this session. */
  const mayChoose = (request: FastifyRequest): boolean => {
    const kept = cookie.read(request)?.kept
    return kept?.step === 'shown' && kept.session === request.sessionBinding()
  }

  const show = async (request: FastifyRequest, reply: FastifyReply, wrong: Wrong) => {
    const { id } = getAccount(request)
    return reply.page('account/openid', {
      isJoined: await accounts.isJoinedToOpenId(request.db, id),
      lacksPassword: !(await accounts.hasPassword(request.db, id)),
      mayChoose: mayChoose(request),
      needsResetLink: typed(request.query as RawForm, UNCONFIRMED) !== '',
      hasMail,
      choice: choiceForm.fields,
      fields: confirmationForm.fields,
      ...wrong
    })
  }

  const formFor = (request: FastifyRequest, reply: FastifyReply) => ({
    error: 'account',
    page: (wrong: Wrong) => show(request, reply, wrong)
  })

  members.get(ACCOUNT_PAGE, (request, reply) =>
    respond(request, reply, { page: () => show(request, reply, nothingWrong) })
  )

  members.get(`${ACCOUNT_PAGE}/entrar`, (request, reply) =>
    sendToProvider(request, reply, parts, {
      next: ACCOUNT_PAGE,
      back: ACCOUNT_PAGE,
      accountId: getAccount(request).id
    })
  )

  members.post(ACCOUNT_PAGE, { config: { form: confirmationForm, page: ACCOUNT_PAGE } }, async (request, reply) => {
    const form = formFor(request, reply)
    const checked = confirmationForm.check(fieldsOf(request))
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const { id } = getAccount(request)
    const confirmed = await accounts.confirm(request.db, id, checked.value.current)
    if (confirmed !== 'right') return refusePassword(request, reply, confirmed, form)
    await accounts.partFromOpenId(request.db, id)
    logSecurity(request, 'openid.parted')
    return respond(request, reply, {
      goTo: ACCOUNT_PAGE,
      flash: { kind: 'success', key: 'flash.openidParted', params: { name } }
    })
  })

  const options = { config: { form: choiceForm, page: ACCOUNT_PAGE } }
  members.post(`${ACCOUNT_PAGE}/palavra-passe`, options, async (request, reply) => {
    const account = getAccount(request)
    // The page says what has to be done first.
    if (!mayChoose(request)) return reply.redirect(ACCOUNT_PAGE, 303)
    const form = formFor(request, reply)
    const checked = checkPasswordChoice(fieldsOf(request), account)
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const result = await accounts.choosePassword(
      request.db,
      account.id,
      checked.value,
      sessionHere(request),
      visitorOf(request)
    )
    if (!result) return reply.redirect(ACCOUNT_PAGE, 303)
    await signIn(request, account)
    rememberBrowser(request, reply, { account, mark: result.mark })
    cookie.forget(reply)
    logSecurity(request, 'password.changed', { ended: result.ended })
    return respond(request, reply, { goTo: ACCOUNT_PAGE, flash: { kind: 'success', key: 'flash.passwordChosen' } })
  })
}
