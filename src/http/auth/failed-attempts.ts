import type { FastifyReply, FastifyRequest } from 'fastify'
import type { LoginFailure } from '../../accounts/login/service.ts'
import type { PasswordCheckFailure } from '../../accounts/login/throttle.ts'
import { formatDuration } from '../../i18n/index.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { getRequestLanguage, getRequestTranslator } from '../request/language.ts'
import { type FormErrors, type RejectedOutcome, sendRejection } from '../response/respond.ts'

/** A form to render again after a failed attempt. */
interface RejectedForm {
  /** A stable error code for JSON responses. */
  error: string
  page: (errors: FormErrors) => Promise<unknown>
}

/** The message to show for each security event, with a `{wait}` placeholder for the duration. */
const THROTTLE_MESSAGE_KEYS = {
  'login.throttled': 'login.throttled',
  'password.throttled': 'login.throttled',
  'signup.throttled': 'signup.throttled',
  'email.throttled': 'account.identity.throttled',
  'reset.throttled': 'forgotten.throttled'
} as const

/** Rejects a form with 429 after too many attempts, and logs `event`, by default for the signed-in account. */
export function rejectThrottledForm(
  request: FastifyRequest,
  reply: FastifyReply,
  { waitSeconds, account = request.account?.id ?? null }: { waitSeconds: number; account?: number | null },
  event: keyof typeof THROTTLE_MESSAGE_KEYS,
  form: RejectedForm
): unknown {
  logSecurityEvent(request, event, { account, waitSeconds })
  const wait = formatDuration(getRequestLanguage(request), waitSeconds)
  const message = getRequestTranslator(request)(THROTTLE_MESSAGE_KEYS[event], { wait })
  return sendRejection(reply, { ...form, status: 429, retryAfterSeconds: waitSeconds, message })
}

/** Rejects a login that was wrong (401) or throttled (429), and logs it. `whenWrong` is what the form then shows. */
export function rejectFailedLogin(
  request: FastifyRequest,
  reply: FastifyReply,
  failure: LoginFailure,
  form: RejectedForm,
  whenWrong: Pick<RejectedOutcome, 'message' | 'errors'>
): unknown {
  const account = failure.accountId ?? null
  switch (failure.status) {
    case 'throttled':
      return rejectThrottledForm(request, reply, { ...failure, account }, 'login.throttled', form)
    case 'wrongPassword':
      logSecurityEvent(request, 'login.failed', { account })
      return sendRejection(reply, { ...form, status: 401, ...whenWrong })
  }
}

/** Rejects a form whose password confirmation was wrong (400) or throttled (429), and logs the attempt. */
export function rejectFailedPasswordCheck(
  request: FastifyRequest,
  reply: FastifyReply,
  failure: PasswordCheckFailure,
  form: RejectedForm
): unknown {
  switch (failure.status) {
    case 'throttled':
      return rejectThrottledForm(request, reply, failure, 'password.throttled', form)
    case 'wrongPassword':
      logSecurityEvent(request, 'password.wrong')
      return sendRejection(reply, {
        ...form,
        status: 400,
        errors: { password: { key: 'field.passwordWrong' } }
      })
  }
}
