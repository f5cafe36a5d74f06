/** The web app manifest's `share_target`. This module runs on the server and in the service worker. */

export const SHARE_TARGET_PATH = '/receber'

/** Matches a selection as Chrome shares it: in quotes, followed by a link to that part of the page. */
const QUOTED_SELECTION = /^"([\s\S]*)"\s+https?:\/\/[^\s#]+#\S*$/
const LINK = /(?:^|\s)https?:\/\/\S/i

/** Returns the text to offer in the add field. A title or URL that comes with a text only names its source. */
export function getSharedText(getParameter: (name: string) => string | null): string {
  const shared = ['text', 'url', 'title'].map(name => getParameter(name)?.trim()).find(Boolean) ?? ''
  return QUOTED_SELECTION.exec(shared)?.[1]?.trim() ?? shared
}

/** Whether a text is a link with at most a title, which is what sharing a whole page sends. */
export const isSharedLink = (text: string): boolean => LINK.test(text) && text.split(/[\r\n]+/).length <= 2

/** Builds the URL of a list's page with a text in its add field. */
export const buildListUrlWithText = (listUrl: string, text: string): string =>
  `${listUrl}?${new URLSearchParams({ entry: text })}`
