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

export interface SecurityLogFields {
  /** Whose account it is about; null when there is none. What was typed for an e-mail may be a password: never that. */
  account?: number | null
  waitSeconds?: number
  /** How many. */
  ended?: number
  item?: number
  /** The id of a token, never the token. */
  token?: string
  scope?: string
  /** The number of a list, and of an account on it. */
  list?: number
  member?: number
  role?: string
  why?: string
  /** How somebody signed in, if not by password. */
  by?: 'openid'
}

/** Events that are cheap to cause, and so may come by the thousand. */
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

/** One line about what somebody may have to look into one day: who, from where, under which request. Never a secret. */
export function logSecurityEvent(request: FastifyRequest, event: SecurityEvent, fields: SecurityLogFields = {}): void {
  const { ip: address, account } = request
  const entry = { event, account: account?.id ?? null, address, ...fields }
  const write = () => request.log.info(entry, 'security')
  if (THROTTLED_EVENTS.has(event))
    request.server.logThrottled(`${event} of account ${entry.account} from ${address}`, write)
  else write()
}
