import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import { confirmationForm, identityFrom } from '../../accounts/schema.ts'
import { rememberBrowser, visitorOf } from '../../http/auth/device-cookie.ts'
import { askToWait } from '../../http/auth/failed-attempts.ts'
import { afterLogin } from '../../http/auth/list-access.ts'
import { linkScope } from '../../http/auth/public-links.ts'
import { safeNext } from '../../http/auth/require-login.ts'
import { signIn } from '../../http/auth/session.ts'
import { hasSharedChoice } from '../../http/auth/shared-computer.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { languageOf } from '../../http/request/language.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { formatDuration } from '../../i18n/index.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'
import { isLonger, MAX_TEXT } from '../../shared/text.ts'
import {
  ACCOUNT_PAGE,
  CALLBACK,
  loginPath,
  rejectStaleStep,
  sendToProvider,
  tell,
  tellFailure,
  UNCONFIRMED
} from './flow.ts'
import type { LoginOptions } from './flow-cookie.ts'
import type { Person } from './provider.ts'
import { EMAIL_PAGE, finishSignup, registerEmailRoutes, rejectClosedSignup, type SignupDeps } from './signup.ts'

const JOIN = '/login/openid/join'

/** The way to the provider and back, and the password that joins an account to it. */
export async function openIdLogin(site: FastifyInstance, parts: SignupDeps): Promise<void> {
  const { provider, cookie, name, accounts, maySignUp } = parts

  /** Handles a provider's user at their first visit: connects their account, makes one, or says why not. */
  const receive = async (request: FastifyRequest, reply: FastifyReply, person: Person, options: LoginOptions) => {
    const { db } = request
    const back = loginPath(options)
    const identity = identityFrom(person.name, person.email)
    if (!identity) request.log.warn({ claim: 'email' }, 'OpenID provider sent no usable email claim')
    if (identity && person.isVerified && (await accounts.find(db, identity.email))) {
      cookie.keep(reply, { step: 'joining', login: loginOf(person), email: identity.email, ...options })
      return reply.redirect(JOIN, 303)
    }
    if (!(await maySignUp(request, options.next))) return rejectClosedSignup(request, reply, options)
    if (!identity) {
      // A longer name would be rejected later, and might not fit into the cookie.
      const userName = person.name && !isLonger(person.name, MAX_TEXT) ? person.name : undefined
      cookie.keep(reply, { step: 'email', login: loginOf(person), name: userName, ...options })
      return reply.redirect(EMAIL_PAGE, 303)
    }
    const made = await accounts.signUpByOpenId(db, loginOf(person), identity, visitorOf(request))
    if (made === 'taken') {
      logSecurity(request, 'signup.taken')
      return tell(request, reply, back, 'openid.unverified', { name })
    }
    if ('waitSeconds' in made) {
      logSecurity(request, 'signup.throttled', made)
      const wait = formatDuration(languageOf(request), made.waitSeconds)
      return tell(request, reply, back, 'signup.throttled', { wait })
    }
    return finishSignup(request, reply, made, options)
  }

  /** Handles the return of somebody who went to the provider from their account page. */
  const returnToAccount = async (
    request: FastifyRequest,
    reply: FastifyReply,
    person: Person,
    known: Account | undefined,
    asked: { accountId: number; since: number }
  ) => {
    const { account } = request
    if (account?.id !== asked.accountId)
      return tell(request, reply, loginPath({ next: ACCOUNT_PAGE }), 'openid.stale', { name })
    if (known && known.id !== account.id) {
      return tell(request, reply, ACCOUNT_PAGE, 'openid.others', { name })
    }
    if (!known) {
      cookie.keep(reply, { step: 'joining', login: loginOf(person), email: account.email, next: ACCOUNT_PAGE })
      return reply.redirect(JOIN, 303)
    }
    // Without a recent `auth_time` the provider may have reused its session, which anybody at this browser could do.
    if (person.shownAt === undefined || person.shownAt < asked.since - CLOCKS_MS) {
      request.log.warn({ claim: 'auth_time' }, 'OpenID provider did not confirm a new sign-in')
      return reply.redirect(`${ACCOUNT_PAGE}?${UNCONFIRMED}=1`, 303)
    }
    cookie.keep(reply, { step: 'shown', session: request.sessionBinding() })
    return reply.redirect(ACCOUNT_PAGE, 303)
  }

  await site.register(async pages => {
    await linkScope(pages)
    registerEmailRoutes(pages, parts)

    pages.get<{ Querystring: RawForm }>('/login/openid', async (request, reply) => {
      const next = safeNext(request.query.next)
      if (request.account) return reply.redirect(next, 302)
      const options = { next, isShared: hasSharedChoice(request.query) }
      return sendToProvider(request, reply, parts, { ...options, back: loginPath(options) })
    })

    pages.get<{ Querystring: RawForm }>(CALLBACK, async (request, reply) => {
      // The provider's code works once, so it is not spent during an outage.
      if (request.outage) throw request.outage
      const asked = cookie.takePending(reply, typed(request.query, 'state'))
      if (!asked) return rejectStaleStep(request, reply, name)
      const { question, next, isShared, accountId } = asked
      let person: Person
      try {
        person = await provider.recognise(request.url.split('?')[1] ?? '', question)
      } catch (error) {
        return tellFailure(request, reply, name, accountId === undefined ? loginPath(asked) : ACCOUNT_PAGE, error)
      }
      // The wait for the provider does not count against the database's deadline.
      request.db.renew()
      const known = await accounts.findByOpenId(request.db, loginOf(person), person.email)
      if (accountId !== undefined) {
        return returnToAccount(request, reply, person, known, { accountId, since: asked.since })
      }
      if (!known) return receive(request, reply, person, { next, isShared })
      // If another tab has signed in meanwhile, a new session would invalidate that tab's forms.
      if (request.account?.id !== known.id || (isShared && !request.isSharedComputer)) {
        await signIn(request, known, isShared)
        logSecurity(request, 'login', { by: 'openid' })
      }
      return respond(request, reply, { goTo: afterLogin(request, known.id, next) })
    })

    const showJoining = (reply: FastifyReply, email: string, wrong: Wrong) =>
      reply.page('auth/openid-join', { email, fields: confirmationForm.fields, ...wrong })

    const joiningIn = (request: FastifyRequest) => {
      const kept = cookie.read(request)?.kept
      return kept?.step === 'joining' ? kept : undefined
    }

    pages.get(JOIN, async (request, reply) => {
      const joining = joiningIn(request)
      if (!joining) return rejectStaleStep(request, reply, name)
      return respond(request, reply, { page: () => showJoining(reply, joining.email, nothingWrong) })
    })

    pages.post(JOIN, { config: { form: confirmationForm } }, async (request, reply) => {
      const joining = joiningIn(request)
      if (!joining) return rejectStaleStep(request, reply, name)
      const { login, email, next, isShared } = joining
      const form = { error: 'login', page: (wrong: Wrong) => showJoining(reply, email, wrong) }
      const checked = confirmationForm.check(fieldsOf(request))
      if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })

      const password = checked.value.current
      const result = await accounts.logIn(request.db, { email, password }, visitorOf(request))
      if ('waitSeconds' in result) {
        const { waitSeconds, accountId = null } = result
        logSecurity(request, 'login.throttled', { account: accountId, waitSeconds })
        return askToWait(request, reply, result, 'login.throttled', form)
      }
      if ('failed' in result) {
        logSecurity(request, 'login.failed', { account: result.accountId ?? null })
        return respond(request, reply, { ...form, status: 401, errors: { password: { key: 'field.passwordWrong' } } })
      }
      const { account } = result
      cookie.forget(reply)
      if (!(await accounts.joinOpenId(request.db, account.id, login))) {
        return tell(request, reply, loginPath(joining), 'openid.others', { name })
      }
      await signIn(request, account, isShared)
      rememberBrowser(request, reply, result)
      logSecurity(request, 'login')
      logSecurity(request, 'openid.joined')
      return respond(request, reply, {
        goTo: afterLogin(request, account.id, next),
        flash: { kind: 'success', key: 'flash.openidJoined', params: { name } }
      })
    })
  })
}

/** Clocks of the provider and of our servers differ. */
const CLOCKS_MS = 60_000

const loginOf = ({ issuer, subject }: Person) => ({ issuer, subject })
