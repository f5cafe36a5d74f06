import type { FastifyReply, FastifyRequest } from 'fastify'
import type { Throttled } from '../../accounts/login/throttle.ts'
import { formatDuration, type MessageKey } from '../../i18n/index.ts'
import { logSecurity } from '../logging/security-log.ts'
import { languageOf, translateFor } from '../request/language.ts'
import { respond, type Wrong } from '../response/respond.ts'

/** A form that people get again. */
interface RefusedForm {
  /** A stable code for programs. */
  error: string
  page: (wrong: Wrong) => Promise<unknown>
}

/** There were too many attempts. `key` is a text that says so, and for how long to `{wait}`. */
export function askToWait(
  request: FastifyRequest,
  reply: FastifyReply,
  { waitSeconds }: Throttled,
  key: MessageKey,
  form: RefusedForm
): unknown {
  const message = translateFor(request)(key, { wait: formatDuration(languageOf(request), waitSeconds) })
  return respond(request, reply, { ...form, status: 429, retryAfterSeconds: waitSeconds, message })
}

/** A form asks for the account's password, and what was typed is another one, or was not even tried. */
export function refusePassword(
  request: FastifyRequest,
  reply: FastifyReply,
  result: 'wrong' | Throttled,
  form: RefusedForm
): unknown {
  if (result === 'wrong') {
    logSecurity(request, 'password.wrong')
    return respond(request, reply, { ...form, status: 400, errors: { password: { key: 'field.passwordWrong' } } })
  }
  logSecurity(request, 'password.throttled', result)
  return askToWait(request, reply, result, 'login.throttled', form)
}
