import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { EmailDoubt } from '../../accounts/email-typos.ts'
import {
  checkIdentityChange,
  checkPasswordChange,
  confirmationForm,
  identityForm,
  passwordForm
} from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import type { Tokens } from '../../accounts/tokens/service.ts'
import { rememberBrowser, visitorOf } from '../../http/auth/device-cookie.ts'
import { askToWait, refusePassword } from '../../http/auth/failed-attempts.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { sessionHere, signIn } from '../../http/auth/session.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { answered, askAbout, questionOf } from '../../http/response/email-confirmation.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import type { Store } from '../../open-store.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'

const ACCOUNT = '/conta'
/** The query parameter that names the open section. */
const OPEN = 'abrir'

/** The page's forms, each in a section that is closed until somebody wants it, or the form was refused. */
type FormName = 'identity' | 'password' | 'ending'

interface Parts {
  store: Store
  accounts: Accounts
  tokens: Pick<Tokens, 'list'>
  hasPictures: boolean
  hasMail: boolean
}

export function accountPage(app: FastifyInstance, { store, accounts, tokens, hasPictures, hasMail }: Parts): void {
  const show = async (
    request: FastifyRequest,
    reply: FastifyReply,
    wrong: Partial<Record<FormName, Wrong>> = {},
    raw: RawForm = {},
    question: EmailDoubt | null = null
  ) => {
    const { id, name, email } = getAccount(request)
    const shown = { name, email, was_name: name, was_email: email }
    const kept = Object.fromEntries(Object.keys(shown).map(field => [field, typed(raw, field)]))
    const here = sessionHere(request)
    const rows = await store.sessions.list(request.db, id, Date.now())
    const sessions = rows.map(row => ({
      current: row.idHash === here,
      device: describeDevice(row.userAgent),
      address: row.address,
      createdAt: row.createdAt,
      lastSeenAt: row.lastSeenAt,
      server: row.madeOn
    }))
    return reply.page('account/account', {
      identity: {
        fields: identityForm.fields,
        form: wrong.identity ? kept : shown,
        ...(wrong.identity ?? nothingWrong),
        question
      },
      password: { fields: passwordForm.fields, ...(wrong.password ?? nothingWrong) },
      ending: { fields: confirmationForm.fields, ...(wrong.ending ?? nothingWrong) },
      opened: Object.keys(wrong)[0] ?? typed(request.query as RawForm, OPEN),
      tokenCount: (await tokens.list(request.db, id)).length,
      lacksPassword: !(await accounts.hasPassword(request.db, id)),
      isJoined: await accounts.isJoinedToOpenId(request.db, id),
      sessions,
      hasPictures,
      hasMail,
      hasOthers: sessions.some(session => !session.current)
    })
  }

  const formFor = (request: FastifyRequest, reply: FastifyReply, name: FormName) => ({
    error: 'account',
    page: (wrong: Wrong) => show(request, reply, { [name]: wrong }, fieldsOf(request))
  })

  app.get('/conta', (request, reply) => respond(request, reply, { page: () => show(request, reply) }))
  // Password managers send people here: https://w3c.github.io/webappsec-change-password-url/
  app.get('/.well-known/change-password', (_request, reply) =>
    reply.redirect(`${ACCOUNT}?${OPEN}=password#password`, 302)
  )

  app.post('/conta/identidade', { config: { form: identityForm, page: ACCOUNT } }, async (request, reply) => {
    const account = getAccount(request)
    const fields = answered(fieldsOf(request))
    const form = formFor(request, reply, 'identity')
    const checked = checkIdentityChange(fields, account)
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const { current, change } = checked.value
    const question = change.email === undefined ? undefined : questionOf(fields, change.email)
    if (question) {
      const page = (wrong: Wrong) => show(request, reply, { identity: wrong }, fields, question)
      return respond(request, reply, { ...form, status: 400, errors: askAbout(question), page })
    }
    const result = await accounts.changeIdentity(request.db, account.id, current, change, visitorOf(request))
    if (result === 'taken') {
      logSecurity(request, 'email.taken')
      const errors = { email: { key: 'field.emailTakenByOther' } } as const
      return respond(request, reply, { ...form, status: 400, errors })
    }
    if (typeof result === 'object' && 'tooManyEmails' in result) {
      logSecurity(request, 'email.throttled', result.tooManyEmails)
      return askToWait(request, reply, result.tooManyEmails, 'account.identity.throttled', form)
    }
    if (result === 'wrong' || 'waitSeconds' in result) return refusePassword(request, reply, result, form)
    if (change.name !== undefined) logSecurity(request, 'name.changed')
    if (result.moved) logSecurity(request, 'email.changed')
    return respond(request, reply, { goTo: ACCOUNT, flash: { kind: 'success', key: 'flash.identityChanged' } })
  })

  app.post('/conta/password', { config: { form: passwordForm, page: ACCOUNT } }, async (request, reply) => {
    const account = getAccount(request)
    const form = formFor(request, reply, 'password')
    const checked = checkPasswordChange(fieldsOf(request), account)
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const here = sessionHere(request)
    const result = await accounts.changePassword(request.db, account.id, checked.value, here, visitorOf(request))
    if (result === 'wrong' || 'waitSeconds' in result) return refusePassword(request, reply, result, form)
    // Whoever copied the old cookie has nothing.
    await signIn(request, account)
    rememberBrowser(request, reply, { account, mark: result.mark })
    logSecurity(request, 'password.changed', { ended: result.ended })
    return respond(request, reply, { goTo: ACCOUNT, flash: { kind: 'success', key: 'flash.passwordChanged' } })
  })

  app.post('/conta/sessoes', { config: { form: confirmationForm, page: ACCOUNT } }, async (request, reply) => {
    const form = formFor(request, reply, 'ending')
    const checked = confirmationForm.check(fieldsOf(request))
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const here = sessionHere(request)
    const { id } = getAccount(request)
    const result = await accounts.endOtherSessions(request.db, id, checked.value.current, here)
    if (result === 'wrong' || 'waitSeconds' in result) return refusePassword(request, reply, result, form)
    logSecurity(request, 'sessions.ended', { ended: result.ended })
    return respond(request, reply, {
      goTo: ACCOUNT,
      flash: { kind: 'success', key: 'flash.sessionsEnded', params: { count: result.ended } }
    })
  })
}

const BROWSERS: [RegExp, string][] = [
  [/Edg\//, 'Edge'],
  [/OPR\//, 'Opera'],
  [/Firefox\/|FxiOS\//, 'Firefox'],
  [/Chrome\/|CriOS\//, 'Chrome'],
  [/Safari\//, 'Safari'],
  [/^(curl|w3m|Lynx|Links|Wget)/, '$1']
]
const SYSTEMS: [RegExp, string][] = [
  [/iPhone|iPad/, 'iOS'],
  [/Android/, 'Android'],
  [/Windows/, 'Windows'],
  [/Mac OS X/, 'macOS'],
  [/Linux|X11/, 'Linux']
]

/** `Firefox · Android`: enough for people to know their own devices again. */
function describeDevice(userAgent: string): string {
  const find = (table: [RegExp, string][]) => {
    for (const [pattern, name] of table) {
      const match = pattern.exec(userAgent)
      if (match) return name.replace('$1', match[1] ?? '')
    }
    return undefined
  }
  const known = [find(BROWSERS), find(SYSTEMS)].filter(part => part !== undefined)
  return known.length > 0 ? known.join(' · ') : userAgent.slice(0, 40) || '?'
}
