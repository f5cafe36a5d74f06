import type { Translations } from '../catalogue.ts'
import type { accountDataTexts as pt } from '../pt/account-data.ts'

export const accountDataTexts: Translations<typeof pt> = {
  'data.title': 'My data',
  'data.what': 'Download a copy, delete the account',
  'data.text':
    'The copy has all that is known about you here: the account, the lists, their history and the sessions. Your password is not in it.',
  'data.copy': 'Download a copy (JSON)',
  'data.pictures': 'Download the pictures (ZIP)',
  'data.leave': 'Delete the account',
  'leave.title': 'Delete the account?',
  'leave.text': {
    one: 'The account {email} is deleted: the lists without other members, with {count} item, their history and the sessions on all devices.',
    other:
      'The account {email} is deleted: the lists without other members, with {count} items, their history and the sessions on all devices.'
  },
  'leave.inherited': {
    one: 'This shared list stays, with a new owner:',
    other: 'These shared lists stay, each with a new owner:'
  },
  'leave.heir': '“{list}” goes to {name}.',
  'leave.forever': 'This cannot be undone, not even by whoever runs this site.',
  'leave.copy': 'Before that, you can download a copy of it all (JSON)',
  'leave.submit': 'Delete account permanently',
  'leave.stay': 'Keep the account',
  'flash.accountDeleted': 'The account was deleted, with all that it had.'
}
