import type { Translations } from '../catalogue.ts'
import type { commonTexts as pt } from '../pt/common.ts'

export const commonTexts: Translations<typeof pt> = {
  'html.lang': 'en-GB',
  'title.error': 'Error: {title}',
  tagline: 'The shopping list that never gets lost',
  'nav.skip': 'Skip to content',
  'nav.main': 'Main',
  'nav.list': 'List',
  'nav.account': 'Account',
  'nav.logout': 'Sign out',
  'nav.login': 'Sign in',
  'footer.language': 'Language',
  'footer.server': 'Served by {server}',
  'footer.database': 'database {node}',
  'hint.endSessions': 'For your security, enter your password.',
  'errors.summary': { one: 'Please fix one thing', other: 'Please fix {count} things' },
  'field.required': 'Fill in this field.',
  'field.invalid': 'This value does not work. Check it and try again.',
  'field.tooLong': 'This is too long. Use {max} characters at most.',
  'field.controlCharacters': 'This has invisible characters that cannot be saved. Type it by hand.',
  'field.repeated': 'This field arrived more than once. Fill it in and send again.',
  'error.request': 'Request {id}',
  'error.back': 'Go back',
  'error.home': 'Go to the home page',
  'error.lists': 'See the lists',
  'error.retry': {
    one: 'This page tries again by itself in {count} second.',
    other: 'This page tries again by itself in {count} seconds.'
  },
  'resend.kept': 'What you typed is here. Check it and send again.',
  'resend.lost': 'Go back to the page and fill it in again.',
  'resend.secret': 'For your security, type it again.',
  'resend.submit': 'Send again',
  'resend.auto': {
    one: 'It is sent again by itself in {count} second. It will not be repeated.',
    other: 'It is sent again by itself in {count} seconds. It will not be repeated.'
  },
  'csrf.expired.title': 'This form has expired',
  'csrf.expired.text': 'It was open for a long time, or the session has changed since. Nothing was saved.',
  'csrf.origin.title': 'This form came from another site',
  'csrf.origin.text': 'For your security, only forms opened here are accepted. Nothing was saved.',
  'csrf.cookies.title': 'This form has expired, or cookies are missing',
  'csrf.cookies.text':
    'Your browser sent no cookies, and nobody can sign in without them. Allow them for this site, if they are blocked, and send again. Nothing was saved.',
  'unavailable.title': 'Back in a moment',
  'unavailable.text':
    'The database is not answering. What was already on the list is safe. It usually takes a few seconds.',
  'historyFull.title': 'Too many changes in one day',
  'historyFull.text': {
    one: 'The limit on changes in a day has been reached, so this one is not saved yet. Try again in an hour.',
    other: 'The limit on changes in a day has been reached, so this one is not saved yet. Try again in {count} hours.'
  },
  'full.title': 'There is no room to save this',
  'full.text':
    'The disk of this service is full. What was on your list is still there to be read; what you sent just now is not saved yet.',
  'readOnly.title': 'Only reading works at the moment',
  'readOnly.text':
    'The database takes no changes just now. What was on your list is still there to be read; what you sent just now is not saved yet.',
  'busy.title': 'Many people are signing in',
  'busy.text': 'Wait a few seconds and try again. Nothing was lost.',
  'tooManyRequests.title': 'Too many requests from this network',
  'tooManyRequests.text': 'Wait a minute and try again.',
  'tooManyPages.title': 'Too many pages in a short time',
  'tooManyPages.text': 'Any change that you have just sent is not affected. Wait a minute to see this page.',
  'tooManyWrites.title': 'Too many changes in a short time',
  'tooManyWrites.text': 'This one is not saved yet. Wait a minute and send it again.',
  'tooManyWrites.api':
    'This account may make {max} changes a minute, with all of its tokens and sessions together. Wait {wait} s.',
  'notFound.title': 'This page does not exist',
  'notFound.text': 'The address may be wrong, or the page has moved.',
  'notAllowed.title': 'You can’t change this list',
  'notAllowed.text': '{owner} shares this list with you. Ask them to let you do this.',
  'linkReads.title': 'This link only shows the list',
  'linkReads.text': 'Ask whoever gave it to you for one that lets you tick and add. Nothing was saved.',
  'linkClosed.title': 'This link no longer works',
  'linkClosed.text': 'It has expired or was deactivated. Ask whoever gave it to you for another one.',
  'listGone.title': 'This list is no longer here',
  'listGone.text':
    'This list, or what you were looking for on it, was deleted, or the address is wrong. A deleted list stays under “Lists” for 30 days: you can restore it there.',
  'listClosed.title': 'This list is no longer here',
  'listClosed.text': 'It is no longer shared with you, its owner has deleted it, or the address is wrong.',
  'itemGone.title': 'This item is no longer here',
  'itemGone.text': 'It was deleted or moved to another list, or the address is wrong.',
  'nothingToUndo.title': 'Nothing to undo',
  'nothingToUndo.text': 'There was nothing to undo: that change made no difference, or is no longer in the history.',
  'methodNotAllowed.title': 'That cannot be done here',
  'methodNotAllowed.text':
    'This address does not accept that kind of request. Go back and use the buttons of the page.',
  'tooLarge.title': 'That is too large',
  'tooLarge.text': 'What you sent is larger than allowed. Shorten the text, or change fewer items at once.',
  'unsupportedMedia.title': 'That format does not work',
  'unsupportedMedia.text': 'The request came in a format that cannot be read here. Use the form on the page.',
  'badRequest.title': 'We couldn’t read that request',
  'badRequest.text':
    'It arrived incomplete, or the page was open since before an update. Load it again and try once more.',
  'notUtf8.title': 'That text cannot be read',
  'notUtf8.text':
    'It did not arrive as UTF-8. Nothing was saved, so that nothing is garbled. Type it again on the page.',
  'internal.title': 'Something failed',
  'internal.text': 'The fault is ours and has been recorded. Try again in a moment.',
  'flash.signedOut': 'You are signed out. See you soon.',
  'flash.signedUp': 'Hello, {name}. Your account is ready.'
}
