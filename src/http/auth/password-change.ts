// What the pages that set a password share: the choice of what it revokes, and the report of that.

import type { FastifyRequest } from 'fastify'
import type { KeptCredentials, RevokedCredentials } from '../../accounts/passwords/change-password.ts'
import type { MessageDescriptor } from '../../i18n/index.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { logSecurityEvent } from '../logging/security-log.ts'

const REVOKE_TOKENS_FIELD = 'revoke_tokens'
const UNLINK_OPENID_FIELD = 'unlink_openid'

/** Browsers do not send a cleared checkbox, so this hidden field tells it from one that the form never had. */
const toShownField = (checkbox: string): string => `${checkbox}_shown`

const isCleared = (fields: RawFormValues, checkbox: string): boolean =>
  rawValue(fields, toShownField(checkbox)) === '1' && rawValue(fields, checkbox) !== '1'

/** Lists the checkboxes as hidden fields, so that the page for resending a form keeps them. */
export const withRevocationFields = (form: AnyFormDefinition): AnyFormDefinition => ({
  ...form,
  hidden: [...form.hidden, ...[REVOKE_TOKENS_FIELD, UNLINK_OPENID_FIELD].flatMap(name => [name, toShownField(name)])]
})

/** Returns what the user chose to keep. A form that says nothing keeps nothing. */
export const parseKeptCredentials = (fields: RawFormValues): KeptCredentials => ({
  tokens: isCleared(fields, REVOKE_TOKENS_FIELD),
  openId: isCleared(fields, UNLINK_OPENID_FIELD)
})

export function logPasswordChange(
  request: FastifyRequest,
  event: 'password.changed' | 'password.reset',
  account: number,
  { sessions, tokens, openIdLogins }: RevokedCredentials
): void {
  logSecurityEvent(request, event, { account, ended: sessions })
  if (tokens > 0) logSecurityEvent(request, 'token.revoked', { account, ended: tokens })
  if (openIdLogins > 0) logSecurityEvent(request, 'openid.parted', { account })
}

/** Returns the sentence that a confirmation gets if tokens were revoked. */
export const buildRevokedTokensNotice = ({ tokens: count }: RevokedCredentials): MessageDescriptor[] =>
  count > 0 ? [{ key: 'flash.tokensRevoked', params: { count } }] : []
