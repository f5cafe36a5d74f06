/** The web app manifest's `share_target`. This module runs on the server and in the service worker. */

import { foldCaseAndAccents } from './text.ts'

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

/** Matches a URL without the punctuation that ends its sentence. */
const URL_IN_TEXT = /https?:\/\/[^\s<>"“”«»]*[^\s<>"“”«».,;:!?]/gi
/** Applications share a page as a title, a description and a link. A longer text only names its source. */
const MAX_LINES_WITH_LINK = 4

/** Removes a link with the brackets or quotes around it, and a clause that only introduces it: `Look at this:`. */
function removeLink(text: string, url: string): string {
  const [before = '', ...after] = text.split(url)
  const start = before.replace(/[(<"“«]$/, '').trimEnd()
  const rest = `${start.replace(/(?:^|[,\n])[^\d,\n]*:$|:$/, '')}\n${after.join('\n').replace(/^[)>"”».,;:!?]+/, '')}`
  return rest
    .split(/[\r\n]+/)
    .map(line => line.trim())
    .filter(Boolean)
    .join('\n')
}

/** Finds the link in a text that has one, and little else. `otherText` is what may be items. */
export function findRecipeLink(text: string): { url: string; otherText: string } | undefined {
  const [found, second] = new Set(text.match(URL_IN_TEXT))
  if (!found || second || text.trim().split(/[\r\n]+/).length > MAX_LINES_WITH_LINK) return undefined
  const url = found.includes('(') ? found : found.replace(/\)$/, '')
  return { url, otherText: removeLink(text, url) }
}

export const isLoneLink = (text: string): boolean => findRecipeLink(text)?.url === text.trim()

/** Removes the lines that name a shared page: its recipe's title, alone or with the site's name, or `Recipe for …`. */
export function dropSharedTitle(text: string, title: string): string {
  const toKey = (line: string) => foldCaseAndAccents(line).replace(/ recipe$/, '')
  const namesPage = (line: string) => {
    const [name = '', site] = line.split(/ [-–—|·] /).map(toKey)
    const hasTitle = title !== '' && (site === undefined ? name === toKey(title) : name.includes(toKey(title)))
    return hasTitle || /^(?:recipe for|rece(?:ita|ta) de) /.test(name)
  }
  return text
    .split('\n')
    .filter(line => !namesPage(line))
    .join('\n')
}

/** Builds the URL of a list's page with a text in its add field. */
export const buildListUrlWithText = (listUrl: string, text: string): string =>
  `${listUrl}?${new URLSearchParams({ entry: text })}`
