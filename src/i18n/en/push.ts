import type { Translations } from '../catalogue.ts'
import type { pushTexts as pt } from '../pt/push.ts'

export const pushTexts: Translations<typeof pt> = {
  'push.title': 'Notifications',
  'push.lead': 'Find out when somebody adds items to a shared list, or goes shopping.',
  'push.device': 'This device',
  'push.device.on': 'Notifications are on for this device.',
  'push.device.off': 'Notifications are off for this device.',
  'push.device.turnOn': 'Turn on notifications',
  'push.device.turnOff': 'Turn off notifications',
  'push.device.denied': 'Notifications from this site are blocked. Allow them in your browser or phone settings.',
  'push.device.insecure': 'Notifications need a secure connection (HTTPS), and this page was opened without one.',
  'push.device.homeScreen':
    'On an iPhone or iPad, first tap Share and “Add to Home Screen”. Then open carrinho from there, and come back to this page. It needs iOS 16.4 or later.',
  'push.device.unsupported': 'This browser can’t receive notifications. Private windows usually can’t either.',
  'push.device.noScript': 'You need JavaScript to turn on notifications.',
  'push.device.sharedComputer': 'There are no notifications on a shared computer.',
  'push.device.failed':
    'The browser couldn’t reach its notification service. Check that it is turned on in the settings, and try again.',
  'push.device.unusable': 'This site can’t use this browser’s notification service.',
  'push.device.gone':
    'The browser’s notification service has dropped this device. Turn notifications on again, or try another browser.',
  'push.unreachable': 'The site didn’t respond. Try again when you have a connection.',
  'push.list.unmuted': 'You get this list’s notifications on every device where they are on.',
  'push.list.muted': 'This list is muted on all your devices.',
  'push.list.mute': 'Mute this list',
  'push.list.unmute': 'Unmute this list',
  'push.flash.muted': 'List muted.',
  'push.flash.unmuted': 'The list is no longer muted.',
  'push.announce': 'Tell them I’m going shopping',
  'push.told': {
    one: 'Telling 1 person that you’re going shopping.',
    other: 'Telling {count} people that you’re going shopping.'
  },
  'push.toldNobody':
    'Nobody else has notifications on for this list. Ask them to turn them on in the list’s menu, under “Notifications”.',
  'push.tooSoon': 'You announced this a moment ago. You can do so again in {wait}.',
  'push.added': { one: '{who} added {names}', other: '{who} added {names}' },
  'push.more': '{count} more',
  'push.shopping': '{who} is going shopping. Need anything?',
  'push.invalidEndpoint': 'It must be a public HTTPS address, on the usual port and without credentials.',
  'push.goneEndpoint': 'This subscription has ended at its push service. Unsubscribe, and create a new one.',
  'push.invalidKey': 'This isn’t a valid subscription key.',
  'problem.subscriptions_full': 'Too many devices',
  'problem.subscriptions_full.text':
    'An account can get notifications on {max} devices. Turn them off on one, or end your other sessions.'
}
