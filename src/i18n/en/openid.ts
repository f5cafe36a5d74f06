import type { Translations } from '../catalogue.ts'
import type { openIdTexts as pt } from '../pt/openid.ts'

export const openIdTexts: Translations<typeof pt> = {
  'openid.enter': 'Sign in with {name}',
  'openid.enterShared': 'Sign in with {name} on a shared computer',
  'openid.enterShared.hint': 'When you are done, sign out of {name} too.',
  'openid.enterAgain': 'Sign in with {name} again',
  'openid.cancelled': 'You did not finish signing in with {name}. Try again, or use your password.',
  'openid.stale': 'This attempt to sign in with {name} is no longer valid. Try again.',
  'openid.away': 'Signing in with {name} does not work right now. Use your password, or try again later.',
  'openid.unverified':
    'There is already an account with your email, but {name} does not confirm that it is yours. Sign in with your password and connect {name} under “Account”.',
  'openid.closed':
    'New accounts cannot be created here. If you have one, sign in with your password. If not, ask whoever runs this site for one.',
  'openid.others': 'That user of {name} already signs in to another account.',
  'openid.email.text': '{name} did not share your email, which an account needs. Type it here, just this once.',
  'openid.email.taken':
    'There is already an account with this email. If it is yours, sign in with your password and connect {name} under “Account”. If not, use another email.',
  'openid.join.title': 'Connect {name} to your account',
  'openid.join.text':
    'There is already an account with the email {email}. Type its password, just this once: after that you can also sign in with {name}.',
  'openid.join.submit': 'Connect and sign in',
  'openid.join.other': 'Sign in another way',
  'openid.state.joined': 'Connected to your account',
  'openid.state.apart': 'Not connected to your account',
  'openid.joined': 'You can sign in with {name} or with your password.',
  'openid.apart': 'Connect {name} to your account, and you no longer have to type your password to sign in.',
  'openid.join': 'Connect {name}',
  'openid.part': 'Disconnect {name}',
  'openid.noPassword': 'This needs the password of your account, which has none yet.',
  'openid.choose': 'Choose a password',
  'openid.choose.first':
    'Your account has no password yet: you sign in with {name} only. To choose one, first sign in with {name} again.',
  'openid.choose.now': 'Now choose your password. With it you can sign in also when {name} does not respond.',
  'openid.choose.byLink':
    '{name} did not confirm that you have just signed in, so you need a link to choose your password.',
  'openid.choose.reconnect':
    'Saving the password disconnects {name}. Sign in with the password, and connect {name} again under “Account”.',
  'openid.choose.linkTo':
    'We’ll send the link to {email}. If you don’t get mail there, ask whoever runs this site for the link.',
  'openid.choose.submit': 'Save the password',
  'flash.openidJoined': 'From now on you can also sign in with {name}.',
  'flash.openidParted': '{name} is no longer connected to your account. Sign in with your password.',
  'flash.passwordChosen': 'Your password is saved.'
}
