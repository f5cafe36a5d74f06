import type { FastifyRequest } from 'fastify'

type SecurityEvent =
  | 'login'
  | 'login.failed'
  | 'login.throttled'
  | 'logout'
  | 'signup'
  | 'signup.taken'
  | 'signup.throttled'
  | 'signup.closed'
  | 'password.changed'
  | 'password.wrong'
  | 'password.throttled'
  | 'reset.asked'
  | 'reset.throttled'
  | 'reset.refused'
  | 'password.reset'
  | 'sessions.ended'
  | 'name.changed'
  | 'email.changed'
  | 'email.taken'
  | 'email.throttled'
  | 'data.copied'
  | 'account.deleted'
  | 'openid.failed'
  | 'openid.joined'
  | 'openid.parted'
  | 'refused.owner'
  | 'invitation.made'
  | 'invitation.accepted'
  | 'guest.linked'
  | 'member.changed'
  | 'token.made'
  | 'token.revoked'
  | 'token.refused'

interface SecurityLogFields {
  /**
   * The id of the account concerned, or null if there is none. Never log the e-mail field's input, which may be a
   * password.
   */
  account?: number | null
  waitSeconds?: number
  /** The number of sessions ended or, for `token.revoked`, of tokens revoked. */
  ended?: number
  item?: number
  /** The id of a token, never the token itself. */
  token?: string
  scope?: string
  /** The id of a list. `member` is the account id of one of its members. */
  list?: number
  member?: number
  role?: string
  /** Set if the member or invitee was given the list's past. */
  history?: 'shared'
  why?: string
  /** The login method, if it was not a password. */
  by?: 'openid'
}

/** Events that are cheap to trigger, so their log messages are throttled. */
const THROTTLED_EVENTS = new Set<SecurityEvent>([
  'login.throttled',
  'signup.throttled',
  'password.throttled',
  'reset.throttled',
  'reset.refused',
  'email.throttled',
  'signup.closed',
  'openid.failed',
  'token.refused'
])

/**
 * Logs a security event with the account, the client's IP address and the request id. The fields must never contain a
 * secret.
 */
export function logSecurityEvent(request: FastifyRequest, event: SecurityEvent, fields: SecurityLogFields = {}): void {
  const { ip: address, account } = request
  const entry = { event, account: account?.id ?? null, address, ...fields }
  const write = () => request.log.info(entry, 'security')
  if (THROTTLED_EVENTS.has(event))
    request.server.logThrottled(`${event} of account ${entry.account} from ${address}`, write)
  else write()
}
