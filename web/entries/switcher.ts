// The list switcher: a dropdown below a list's title. Its content comes from the page that the title links to
// (views/lists/lists.njk), so that the list's own page needs no query or markup for it.

import { readAccountIdFromPage } from '../shared/account.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow } from '../shared/dom.ts'
import { fetchOwnAppResponse } from '../shared/request.ts'

const TIMEOUT_MS = 10_000
/** How long to wait for the server if there is a cached copy to show instead. */
const CACHE_FALLBACK_AFTER_MS = 1_500
const TITLE_SELECTOR = '.bar h1 a'

interface Overview {
  page: Document
  url: string
  isCached: boolean
}

/** Closes the switcher. Defined from the tap on the title, so also while the content is loading. */
let close: (() => void) | undefined

/** A refresh of the list may replace the title at any time. */
const getTitle = (): HTMLElement => querySelectorOrThrow(document, TITLE_SELECTOR)

async function readCachedHtml(url: string): Promise<string | undefined> {
  try {
    return await (await caches.match(url, { ignoreVary: true }))?.text()
  } catch {
    // Plain HTTP has no Cache Storage.
    return undefined
  }
}

/** Returns undefined if the overview of this account's lists is unavailable, as after the session has ended. */
async function loadOverview(url: string): Promise<Overview | undefined> {
  const cachedHtml = await readCachedHtml(url)
  const timeoutMs = cachedHtml ? CACHE_FALLBACK_AFTER_MS : TIMEOUT_MS
  // With these headers, the service worker updates its copy, and the server keeps a pending flash message.
  const response = await fetchOwnAppResponse(url, { headers: { accept: 'text/html', purpose: 'prefetch' }, timeoutMs })
  const page = parseHtmlPage(response?.text ?? cachedHtml ?? '')
  const isUsable = page.querySelector('#lists') && page.body.dataset.user === readAccountIdFromPage()
  return isUsable ? { page, url, isCached: !response } : undefined
}

const createLink = (href: string, text = ''): HTMLAnchorElement => Object.assign(createElement('a', '', text), { href })

function createEntry(content: Element, className = ''): HTMLLIElement {
  const entry = createElement('li', className)
  entry.append(content)
  return entry
}

function createListLink(row: HTMLAnchorElement, { isCached }: Overview): HTMLAnchorElement {
  const link = createLink(row.getAttribute('href') ?? '')
  link.append(querySelectorOrThrow(row, '.name'))
  // The cached counts may be weeks old.
  if (!isCached) link.append(' ', createElement('small', '', querySelectorOrThrow(row, '.count').textContent ?? ''))
  // A first list has two URLs, and no id before its first change.
  const currentId = document.querySelector('item-list')?.getAttribute('list')
  if (link.pathname === location.pathname || row.dataset.list === currentId) link.setAttribute('aria-current', 'page')
  return link
}

/** Creates a disclosure with the overview's form. A cached form has a stale token and key, so it is only linked to. */
function createNewListControl({ page, url, isCached }: Overview): HTMLElement {
  const label = querySelectorOrThrow(page, '#new').textContent ?? ''
  if (isCached) return createLink(`${url}#f-name`, label)
  const form = querySelectorOrThrow<HTMLFormElement>(page, '.new-list')
  // The browser reports an empty name in place. The server would do so on another page.
  form.noValidate = false
  const details = createElement('details')
  const summary = createElement('summary', '', label)
  summary.addEventListener('click', event => {
    // Phones show their keyboard only for a focus during the tap, and the `toggle` event comes later.
    event.preventDefault()
    details.open = !details.open
    if (details.open) querySelectorOrThrow(form, '#f-name').focus()
  })
  details.append(summary, form)
  return details
}

function createDropdown(overview: Overview): HTMLElement {
  const { page, url } = overview
  const rows = page.querySelectorAll<HTMLAnchorElement>('#lists .row-link')
  const entries = createElement('ul')
  entries.setAttribute('role', 'list')
  entries.setAttribute('aria-label', querySelectorOrThrow(page, 'h1').textContent ?? '')
  entries.append(
    ...Array.from(rows, row => createEntry(createListLink(row, overview))),
    createEntry(createNewListControl(overview), 'group'),
    createEntry(createLink(url, querySelectorOrThrow(page, '#lists').dataset.linkText))
  )
  const dropdown = createElement('div', 'menu switcher')
  dropdown.append(entries)
  return dropdown
}

/** Marks the title as expanded, and listens for what closes the switcher. Returns the function that closes it. */
function expandTitle(): () => void {
  const markExpanded = () => getTitle().setAttribute('aria-expanded', 'true')
  const titleObserver = new MutationObserver(markExpanded)
  const onOutside = ({ type, target }: Event) => {
    const element = target as Element
    // A tap on something that cannot be focused, which in Safari includes links, focuses `main`.
    if (type === 'focusin' && element.matches('main')) return
    if (!element.closest(`.switcher, ${TITLE_SELECTOR}`)) collapse()
  }
  const onKey = (event: Event) => {
    if ((event as KeyboardEvent).key !== 'Escape') return
    collapse()
    getTitle().focus()
  }
  const listeners = { pointerdown: onOutside, click: onOutside, focusin: onOutside, keydown: onKey, pagehide: collapse }

  function collapse(): void {
    close = undefined
    titleObserver.disconnect()
    for (const [type, listener] of Object.entries(listeners)) removeEventListener(type, listener, true)
    document.querySelector('.switcher')?.remove()
    getTitle().setAttribute('aria-expanded', 'false')
  }

  markExpanded()
  titleObserver.observe(querySelectorOrThrow(document, '.bar'), { childList: true, subtree: true })
  for (const [type, listener] of Object.entries(listeners)) addEventListener(type, listener, true)
  return collapse
}

/** Opens the switcher, or closes it if it is open. Resolves to false if it has no content to show. */
export async function open(link: HTMLAnchorElement): Promise<boolean> {
  if (close) {
    close()
    getTitle().focus()
    return true
  }
  const collapse = expandTitle()
  close = collapse
  const overview = await loadOverview(link.href)
  const isAborted = close !== collapse
  if (isAborted) return true
  if (!overview) {
    collapse()
    return false
  }
  const dropdown = createDropdown(overview)
  querySelectorOrThrow(document, '.bar > :first-child').after(dropdown)
  const entry = dropdown.querySelector<HTMLElement>('[aria-current]') ?? querySelectorOrThrow(dropdown, 'a, summary')
  entry.focus()
  return true
}
