import { readAccountIdFromPage } from '../../shared/account.ts'
import { parseHtmlPage } from '../../shared/dom.ts'
import { fetchOwnAppResponse, isOwnAppHtmlResponse, isSignedOutResponse } from '../../shared/request.ts'

const TIMEOUT_MS = 10_000

interface FetchedListPage {
  html: string
  page: Document
  listId: number
  isOtherRelease: boolean
  isOtherRole: boolean
}

const isWritable = (page: Document): boolean => page.querySelector('add-item') !== null

const getScriptUrl = (page: Document): string | null | undefined =>
  page.querySelector('script[type="module"]')?.getAttribute('src')

/**
 * Fetches a list's page, and checks whether it has the same account, release and role as the open page. The page names
 * the authors of the changes after `seenVersion`. Resolves to undefined if the site is unavailable.
 */
export async function fetchListHtmlPage(
  url: string,
  seenVersion: number
): Promise<FetchedListPage | 'signedOut' | 'otherAccount' | 'gone' | undefined> {
  const headers = { accept: 'text/html', 'x-seen-version': String(seenVersion) }
  const response = await fetchOwnAppResponse(url, { headers, timeoutMs: TIMEOUT_MS })
  if (!response || !isOwnAppHtmlResponse(response)) return undefined
  if (isSignedOutResponse(response)) return 'signedOut'
  const page = parseHtmlPage(response.text)
  const list = response.ok ? page.querySelector('item-list') : null
  if (!list && response.status !== 404) return undefined
  if (page.body.dataset.user !== readAccountIdFromPage()) return 'otherAccount'
  if (!list) return 'gone'
  return {
    html: response.text,
    page,
    listId: Number(list.getAttribute('list')),
    isOtherRelease: getScriptUrl(page) !== getScriptUrl(document),
    isOtherRole: isWritable(page) !== isWritable(document)
  }
}

/** Serialises an element without its forms' hidden values, which differ in every response, and the switcher's state. */
const toComparableHtml = (part: Element): string => part.outerHTML.replace(/<input[^>]*>| aria-expanded="\w+"/g, '')

/** Copies the list's name, the links to its shops, the invitations and *I'm going shopping* from a freshly fetched page. */
export function copyListHeaderFromFreshPage(page: Document): void {
  for (const selector of ['#ways', '.bar h1', '#invitations']) {
    const [part, freshPart] = [document, page].map(source => source.querySelector(selector))
    if (part && freshPart && toComparableHtml(part) !== toComparableHtml(freshPart)) part.replaceWith(freshPart)
  }
  const [announcement, freshAnnouncement] = [document, page].map(
    source => source.querySelector('#announcement')?.parentElement
  )
  if (!freshAnnouncement) announcement?.remove()
  else if (!announcement) {
    document.querySelector('.bar details ul')?.prepend(freshAnnouncement)
    // Without its script, the form still works.
    import(page.querySelector<HTMLScriptElement>('script[src*="/push"]')?.src ?? '').catch(() => {})
  }
  if (page.title) document.title = page.title
}
