import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import {
  changePasswordForm,
  currentPasswordForm,
  nameAndEmailForm,
  validateNameAndEmailChange,
  validatePasswordChangeForm
} from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { AccountStore } from '../../accounts/store.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { Config } from '../../config/config.ts'
import { addDeviceToken, getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectFailedPasswordCheck, rejectThrottledForm } from '../../http/auth/failed-attempts.ts'
import { getCurrentSessionHash, startLoginSession } from '../../http/auth/login-session.ts'
import {
  buildRevokedTokensNotice,
  logPasswordChange,
  parseKeptCredentials,
  withRevocationFields
} from '../../http/auth/password-change.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import {
  applyEmailTypoChoice,
  findEmailTypoToConfirm,
  toEmailTypoErrors
} from '../../http/response/email-typo-prompt.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { EmailTypo } from '../../shared/email-typos.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'

const ACCOUNT_PATH = '/conta'
/** The query parameter that names the open section. */
const OPEN_SECTION_PARAM = 'abrir'

/**
 * The forms of the account page. Each is in a section that stays collapsed until the user opens it or the form is
 * rejected.
 */
type FormName = 'identity' | 'password' | 'ending'

interface AccountRoutesDeps {
  store: AccountStore
  accountService: AccountService
  tokenService: Pick<TokenService, 'list'>
  config: Config
}

export function registerAccountSettingsRoutes(
  app: FastifyInstance,
  { store, accountService, tokenService, config }: AccountRoutesDeps
): void {
  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    errorsByForm: Partial<Record<FormName, FormErrors>> = {},
    raw: RawFormValues = {},
    emailTypo: EmailTypo | null = null
  ) => {
    const { id, name, email } = getSignedInAccount(request)
    const savedValues = { name, email, was_name: name, was_email: email }
    const submittedValues = Object.fromEntries(Object.keys(savedValues).map(field => [field, rawValue(raw, field)]))
    const currentSessionHash = getCurrentSessionHash(request)
    const rows = await store.sessions.list(request.db, id, Date.now())
    const sessions = rows.map(row => ({
      current: row.idHash === currentSessionHash,
      device: describeDevice(row.userAgent),
      address: row.address,
      createdAt: row.createdAt,
      lastSeenAt: row.lastSeenAt,
      server: row.madeOn
    }))
    return reply.page('account/account', {
      identity: {
        fields: nameAndEmailForm.fields,
        form: errorsByForm.identity ? submittedValues : savedValues,
        ...(errorsByForm.identity ?? NO_ERRORS),
        emailTypo
      },
      password: {
        fields: changePasswordForm.fields,
        keep: parseKeptCredentials(raw),
        ...(errorsByForm.password ?? NO_ERRORS)
      },
      ending: { fields: currentPasswordForm.fields, ...(errorsByForm.ending ?? NO_ERRORS) },
      opened: Object.keys(errorsByForm)[0] ?? rawValue(request.query as RawFormValues, OPEN_SECTION_PARAM),
      tokens: await tokenService.list(request.db, id),
      lacksPassword: !(await accountService.hasPassword(request.db, id)),
      isJoined: await accountService.isLinkedToOpenId(request.db, id),
      sessions,
      hasPictures: config.files !== undefined,
      hasCalDav: config.calDav,
      hasMail: config.mail !== undefined,
      hasOthers: sessions.some(session => !session.current)
    })
  }

  const formContext = (request: FastifyRequest, reply: FastifyReply, name: FormName) => ({
    error: 'account',
    page: (formErrors: FormErrors) => renderPage(request, reply, { [name]: formErrors }, getFormBody(request))
  })

  app.get('/conta', (request, reply) => renderPage(request, reply))
  // Password managers send users here: https://w3c.github.io/webappsec-change-password-url/
  app.get('/.well-known/change-password', (_request, reply) =>
    reply.redirect(`${ACCOUNT_PATH}?${OPEN_SECTION_PARAM}=password#password`, 302)
  )

  app.post('/conta/identidade', { config: { form: nameAndEmailForm, page: ACCOUNT_PATH } }, async (request, reply) => {
    const account = getSignedInAccount(request)
    const fields = applyEmailTypoChoice(getFormBody(request))
    const form = formContext(request, reply, 'identity')
    const checked = validateNameAndEmailChange(fields, account)
    if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
    const { current, change } = checked.value
    const emailTypo = change.email === undefined ? undefined : findEmailTypoToConfirm(fields, change.email)
    if (emailTypo) {
      const page = (formErrors: FormErrors) => renderPage(request, reply, { identity: formErrors }, fields, emailTypo)
      return sendRejection(reply, { ...form, status: 400, errors: toEmailTypoErrors(emailTypo), page })
    }
    const result = await accountService.changeIdentity(
      request.db,
      account.id,
      current,
      change,
      getAuthRequestSource(request)
    )
    switch (result.status) {
      case 'emailTaken': {
        logSecurityEvent(request, 'email.taken')
        const errors = { email: { key: 'field.emailTakenByOther' } } as const
        return sendRejection(reply, { ...form, status: 400, errors })
      }
      case 'emailThrottled':
        return rejectThrottledForm(request, reply, result, 'email.throttled', form)
      case 'wrongPassword':
      case 'throttled':
        return rejectFailedPasswordCheck(request, reply, result, form)
    }
    if (change.name !== undefined) logSecurityEvent(request, 'name.changed')
    if (result.isEmailChanged) logSecurityEvent(request, 'email.changed')
    return sendRedirect(reply, {
      redirectTo: ACCOUNT_PATH,
      flash: { kind: 'success', key: 'flash.identityChanged' }
    })
  })

  const passwordOptions = { config: { form: withRevocationFields(changePasswordForm), page: ACCOUNT_PATH } }
  app.post('/conta/password', passwordOptions, async (request, reply) => {
    const account = getSignedInAccount(request)
    const form = formContext(request, reply, 'password')
    const fields = getFormBody(request)
    const checked = validatePasswordChangeForm(fields, account)
    if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
    const result = await accountService.changePassword(
      request.db,
      account.id,
      checked.value,
      { ...parseKeptCredentials(fields), sessionHash: getCurrentSessionHash(request) },
      getAuthRequestSource(request)
    )
    if (result.status !== 'changed') return rejectFailedPasswordCheck(request, reply, result, form)
    // Starts a new session, so that a stolen copy of the old cookie is useless.
    await startLoginSession(request, account)
    addDeviceToken(request, reply, { account, passwordFingerprint: result.passwordFingerprint })
    logPasswordChange(request, 'password.changed', account.id, result.revoked)
    const also = buildRevokedTokensNotice(result.revoked)
    if (config.openId && result.revoked.openIdLogins > 0)
      also.push({ key: 'flash.openidParted', params: { name: config.openId.name } })
    return sendRedirect(reply, {
      redirectTo: ACCOUNT_PATH,
      flash: { kind: 'success', key: 'flash.passwordChanged', also }
    })
  })

  app.post('/conta/sessoes', { config: { form: currentPasswordForm, page: ACCOUNT_PATH } }, async (request, reply) => {
    const form = formContext(request, reply, 'ending')
    const checked = currentPasswordForm.check(getFormBody(request))
    if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
    const currentSessionHash = getCurrentSessionHash(request)
    const { id } = getSignedInAccount(request)
    const result = await accountService.endOtherSessions(request.db, id, checked.value.current, currentSessionHash)
    if (result.status !== 'ended') return rejectFailedPasswordCheck(request, reply, result, form)
    logSecurityEvent(request, 'sessions.ended', { ended: result.ended })
    return sendRedirect(reply, {
      redirectTo: ACCOUNT_PATH,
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
const OPERATING_SYSTEMS: [RegExp, string][] = [
  [/iPhone|iPad/, 'iOS'],
  [/Android/, 'Android'],
  [/Windows/, 'Windows'],
  [/Mac OS X/, 'macOS'],
  [/Linux|X11/, 'Linux']
]

/** Summarises a User-Agent as `Firefox · Android`: enough for users to recognise their own devices. */
function describeDevice(userAgent: string): string {
  const find = (table: [RegExp, string][]) => {
    for (const [pattern, name] of table) {
      const match = pattern.exec(userAgent)
      if (match) return name.replace('$1', match[1] ?? '')
    }
    return undefined
  }
  const parts = [find(BROWSERS), find(OPERATING_SYSTEMS)].filter(part => part !== undefined)
  return parts.length > 0 ? parts.join(' · ') : userAgent.slice(0, 40) || '?'
}
