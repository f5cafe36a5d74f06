import type { Texts } from '../../i18n/catalogue.ts'
import type { tokens as pt } from './texts.pt.ts'

export const tokens: Texts<typeof pt> = {
  'label.tokenScope': 'Permissions',
  'label.tokenDays': 'Expires',
  'field.days': 'Type a whole number of days from 0 to {max}; 0 never expires.',
  'tokens.title': 'API tokens',
  'tokens.lead': 'With a token, a program of yours uses your lists without knowing your password.',
  'tokens.docs': 'How to use the API',
  'tokens.none': 'There are no tokens yet.',
  'tokens.made': 'Created on',
  'tokens.expires': 'expires on',
  'tokens.endless': 'never expires',
  'tokens.used': 'used on',
  'tokens.unused': 'never used',
  'tokens.scope.read': 'read',
  'tokens.scope.write': 'read and change',
  'tokens.days': { one: '{count} day', other: '{count} days' },
  'tokens.revoke': 'Revoke',
  'tokens.revokeOne': 'Revoke the token “{name}”',
  'tokens.new': 'Create a token',
  'tokens.submit': 'Create token',
  'tokens.hint.name': 'The name of the program, or of the device it is on.',
  'tokens.hint.password': 'A token outlives this session, so the password is asked for.',
  'tokens.shown.title': 'Your token “{name}”',
  'tokens.shown.text': 'Copy it now: it is not shown again. Whoever has it uses your lists.',
  'tokens.shown.label': 'Token',
  'tokens.shown.back': 'I have copied it',
  'tokens.full': 'You’ve reached the limit of {max} tokens. Revoke those that you no longer use.',
  'tokens.again': 'This form had already created a token, which is in use. Press again to create one more.',
  'flash.tokenRevoked': 'The token was revoked. The program that used it is shut out.',
  'flash.tokenGone': 'That token was no longer there.'
}
