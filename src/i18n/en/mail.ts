import type { Translations } from '../catalogue.ts'
import type { mailTexts as pt } from '../pt/mail.ts'

export const mailTexts: Translations<typeof pt> = {
  'mail.hello': 'Hello {name},',
  'mail.helloYou': 'Hello,',
  'mail.from': 'Sent by carrinho, the shopping list at {site}.',
  'mail.reset.subject': 'Choose a new password',
  'mail.reset.text': 'Somebody asked to choose a new password for your account. If it was you, choose it here:',
  'mail.reset.button': 'Choose the new password',
  'mail.reset.after':
    'The link works once, for an hour. If it wasn’t you, there is nothing to do: your password stays the same.',
  'mail.password.subject': 'Your password has been changed',
  'mail.password.text':
    'The password of your account was changed on {time}. If it was you, there is nothing to do. If not, choose another one now:',
  'mail.password.button': 'Choose another password',
  'mail.password.after':
    'As soon as you do, all devices are signed out of your account. You can revoke its API tokens in the same step.',
  'mail.email.subject': 'This is now the email of your account',
  'mail.email.text': 'Since {time} you sign in to your account with this email:',
  'mail.email.button': 'Open the list',
  'mail.email.after': 'If you have no account here, somebody typed your email by mistake, and there is nothing to do.',
  'mail.formerEmail.subject': 'The email of your account has been changed',
  'mail.formerEmail.text':
    'Since {time} you sign in to your account with another email, and this one no longer works. If it was you, there is nothing to do.',
  'mail.formerEmail.after':
    'If it wasn’t you, somebody knows your password: tell whoever runs this site at once, and say that it is account number {account}.'
}
