import type { Translations } from '../catalogue.ts'
import type { calDavTexts as pt } from '../pt/caldav.ts'

export const calDavTexts: Translations<typeof pt> = {
  'caldav.title': 'Connect another app',
  'caldav.hint': 'Home Assistant and task apps',
  'caldav.lead': 'See and change your lists in Home Assistant, Thunderbird or another task app that supports CalDAV.',
  'caldav.hint.name': 'The name of the app or the device, so that you recognise it later.',
  'caldav.hint.password': 'The app gets a password of its own, and never sees yours.',
  'caldav.submit': 'Create the sign-in details',
  'caldav.disconnect': 'Disconnect an app',
  'caldav.shown.title': 'Connect “{name}”',
  'caldav.shown.text': 'In the app, add a CalDAV account with these details.',
  'caldav.shown.address': 'Server address',
  'caldav.shown.user': 'User name',
  'caldav.shown.once':
    'Copy the password now: it is not shown again. Anyone who has it can see and change your lists, until you revoke it under API tokens.',
  'caldav.shown.back': 'I have copied it',
  'caldav.untitled': 'Untitled',
  'caldav.error.credentials': 'Use your email address and the password from “Connect another app” on the account page.',
  'caldav.error.malformed': 'The request is not valid WebDAV, has a DOCTYPE or is too complex.',
  'caldav.error.invalidTodo':
    'Send a single to-do as iCalendar. Its UID and its file name may have up to 255 characters.',
  'caldav.error.tooLarge': 'The request is too large. A to-do’s notes, alarms and attachments may take up to 63 KiB.',
  'caldav.error.uidConflict': 'A to-do’s UID cannot change, or occur twice on a list.',
  'caldav.error.changed': 'The item has changed meanwhile. Sync and try again.',
  'caldav.error.syncToken': 'The whole list has to be synced again.',
  'caldav.error.unsupported': 'This query is not supported.',
  'caldav.error.siteOnly': 'Use the website to create or delete lists, and to move items between them.',
  'caldav.error.notAPage': 'Enter this address in an app that supports CalDAV.'
}
