import type { Translations } from '../catalogue.ts'
import type { passwordResetTexts as pt } from '../pt/password-reset.ts'

export const passwordResetTexts: Translations<typeof pt> = {
  'forgotten.title': 'Forgot your password?',
  'forgotten.text': 'Type the email that you sign in with. We’ll send you a link to choose a new password.',
  'forgotten.ask': 'Ask whoever runs this site for a link to choose a new password.',
  'forgotten.contact': 'Contact:',
  'forgotten.submit': 'Send the link',
  'forgotten.throttled': 'Too many links were asked for. Wait {wait} and try again.',
  'forgotten.sent.title': 'Check your email',
  'forgotten.sent.text':
    'If there is an account with the email that you typed, the link is on its way. It works once, for an hour.',
  'forgotten.sent.late':
    'Still not there after a few minutes? Look in your spam folder, or ask for another one with the email that you sign in with here.',
  'forgotten.again': 'Ask for another link',
  'reset.title': 'Choose a new password',
  'reset.text': 'For the account of {email}. You will have to sign in again on your devices.',
  'reset.revokeTokens': 'Revoke the API tokens',
  'reset.revokeTokens.hint': 'Any programs that use your account lose access until you give them a new token.',
  'reset.submit': 'Save the password',
  'reset.used':
    'It has been used, or the password has been changed since. Sign in with the new password, or ask for another link.',
  'reset.expired': 'It has expired: it works for an hour. Ask for another one and open it as soon as it arrives.',
  'reset.unknown': 'It is incomplete, or an old one. Open it again from the email, or ask for another one.',
  'flash.passwordReset': 'The password has been changed. Sign in with the new one.',
  'flash.passwordResetTokens': {
    one: 'The password has been changed and {count} API token has been revoked. Sign in with the new password.',
    other: 'The password has been changed and {count} API tokens have been revoked. Sign in with the new password.'
  }
}
