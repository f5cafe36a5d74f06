import { readAccountIdFromPage } from '../shared/account.ts'
import { parseHtmlPage } from '../shared/dom.ts'
import { fetchOwnAppResponse, isOwnAppHtmlResponse, isSignedOutResponse } from '../shared/request.ts'

const TIMEOUT_MS = 10_000

export type ListPageFetchResult =
  | { state: 'unavailable' | 'signedOut' | 'otherAccount' | 'gone' }
  | {
      state: 'found'
      html: string
      page: Document
      requestedAt: number
      listId: number
      isOtherRelease: boolean
      isOtherRole: boolean
    }

const isWritable = (page: Document): boolean => page.querySelector('add-item') !== null

const getScriptUrl = (page: Document): string | null | undefined =>
  page.querySelector('script[type="module"]')?.getAttribute('src')

/** Fetches a list's page, and checks whether it has the same account, release and role as the open page. */
export async function fetchListHtmlPage(url: string): Promise<ListPageFetchResult> {
  const requestedAt = Date.now()
  const response = await fetchOwnAppResponse(url, { headers: { accept: 'text/html' }, timeoutMs: TIMEOUT_MS })
  if (!response || !isOwnAppHtmlResponse(response)) return { state: 'unavailable' }
  if (isSignedOutResponse(response)) return { state: 'signedOut' }
  const page = parseHtmlPage(response.text)
  const list = response.ok ? page.querySelector('item-list') : null
  if (!list && response.status !== 404) return { state: 'unavailable' }
  if (page.body.dataset.user !== readAccountIdFromPage()) return { state: 'otherAccount' }
  if (!list) return { state: 'gone' }
  return {
    state: 'found',
    html: response.text,
    page,
    requestedAt,
    listId: Number(list.getAttribute('list')),
    isOtherRelease: getScriptUrl(page) !== getScriptUrl(document),
    isOtherRole: isWritable(page) !== isWritable(document)
  }
}

/** Copies the parts outside the rows from a freshly fetched list page: the list's name, and the links to its shops. */
export function copyListHeaderFromFreshPage(page: Document): void {
  for (const selector of ['#ways', '.bar h1']) {
    const [part, freshPart] = [document, page].map(source => source.querySelector(selector))
    if (part && freshPart && part.outerHTML !== freshPart.outerHTML) part.replaceWith(freshPart)
  }
  if (page.title) document.title = page.title
}
