import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ThrottledResult } from '../../accounts/login/throttle.ts'
import { formatDuration, type MessageKey } from '../../i18n/index.ts'
import { logSecurityEvent } from '../logging/security-log.ts'
import { getRequestLanguage, getRequestTranslator } from '../request/language.ts'
import { type FormErrors, respond } from '../response/respond.ts'

/** A form that people get again. */
interface RejectedForm {
  /** A stable code for programs. */
  error: string
  page: (errors: FormErrors) => Promise<unknown>
}

/** There were too many attempts. `key` is a text that says so, and for how long to `{wait}`. */
export function rejectThrottled(
  request: FastifyRequest,
  reply: FastifyReply,
  { waitSeconds }: ThrottledResult,
  key: MessageKey,
  form: RejectedForm
): unknown {
  const message = getRequestTranslator(request)(key, { wait: formatDuration(getRequestLanguage(request), waitSeconds) })
  return respond(request, reply, { ...form, status: 429, retryAfterSeconds: waitSeconds, message })
}

/** A form asks for the account's password, and what was typed is another one, or was not even tried. */
export function rejectPassword(
  request: FastifyRequest,
  reply: FastifyReply,
  result: 'wrong' | ThrottledResult,
  form: RejectedForm
): unknown {
  if (result === 'wrong') {
    logSecurityEvent(request, 'password.wrong')
    return respond(request, reply, { ...form, status: 400, errors: { password: { key: 'field.passwordWrong' } } })
  }
  logSecurityEvent(request, 'password.throttled', result)
  return rejectThrottled(request, reply, result, 'login.throttled', form)
}
