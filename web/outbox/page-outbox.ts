import { isSharedComputer, readAccountIdFromPage, redirectToLogin, setCsrfTokenInAllForms } from '../shared/account.ts'
import { isCompletedOutboxEntry, type OutboxEntry } from './entry.ts'
import type { RenderedListStamp } from './optimistic-row-states.ts'
import { MAX_PENDING_OUTBOX_ENTRIES, OfflineOutbox } from './outbox.ts'
import { OutboxStore } from './storage.ts'

/** The account of entries created with a guest link. The link itself is their `list`. */
const GUEST_ACCOUNT = 'guest'
/** How long a receipt (a completed outbox entry) is kept, because other tabs may show an older copy of its list. */
const RECEIPT_RETENTION_MS = 7 * 24 * 60 * 60_000

const listeners: (() => void)[] = []

/** Calls `listener` whenever the outbox's entries or its state may have changed. */
export const onOutboxChange = (listener: () => void): void => void listeners.push(listener)

export const pageOutboxStore = new OutboxStore(isSharedComputer())

/** The outbox of the page's account, or of guests. */
export const pageOutbox = new OfflineOutbox(
  document.querySelector('guest-list') ? GUEST_ACCOUNT : readAccountIdFromPage(),
  pageOutboxStore,
  {
    getToken: () => document.querySelector<HTMLInputElement>('input[name="csrf_token"]')?.value ?? '',
    setToken: setCsrfTokenInAllForms,
    onSignedOut() {
      // Only a list's page redirects to the login automatically.
      if (document.querySelector('item-list')) redirectToLoginWithOutboxState()
    },
    onChange() {
      if (pageOutbox.isOffline) void sendInBackground()
      for (const listener of listeners) listener()
    }
  }
)

/** Whether leaving the page would lose a change or a notice. */
export const hasMemoryOnlyOutboxEntries = (): boolean => !pageOutboxStore.volatile.every(isCompletedOutboxEntry)

/**
 * Navigates to the login page, which says whether unsent changes are waiting. If another user is signed in, the next
 * page says so.
 */
export function redirectToLoginWithOutboxState(): void {
  removeEventListener('beforeunload', confirmUnload)
  redirectToLogin(pageOutbox.pending.length > 0 ? !hasMemoryOnlyOutboxEntries() : undefined)
}

/** Makes the browser ask before it leaves a page whose unsent changes exist only in memory. */
function confirmUnload(event: BeforeUnloadEvent): void {
  if (pageOutbox.pending.every(({ id }) => id !== undefined)) return
  event.preventDefault()
  // Chrome before 119 ignores `preventDefault`.
  event.returnValue = true
}

/** Uses Background Sync, where it exists, so that the worker sends the entries even after the page is closed. */
async function sendInBackground(): Promise<void> {
  const worker = await navigator.serviceWorker?.ready
  const { sync } = (worker ?? {}) as { sync?: { register(tag: string): Promise<void> } }
  await sync?.register('outbox').catch(() => {})
}

/** Whether the service worker served this page from its cache (web/service-worker.ts). */
export const isPageFromOfflineCache = (): boolean => document.body.dataset.saved !== undefined

/** When this page was requested from the server. For a cached page it is the time of the original request. */
export const pageRequestedAt = Number(document.body.dataset.saved ?? Date.now() - performance.now())

export const deleteCompletedOutboxEntries = (
  isObsolete: (receipt: OutboxEntry, index: number, all: OutboxEntry[]) => boolean
): Promise<void> =>
  pageOutboxStore.update(entries => {
    const obsolete = new Set(entries.filter(isCompletedOutboxEntry).filter(isObsolete))
    return entries.filter(entry => !obsolete.has(entry))
  })

/**
 * Deletes the receipts (completed outbox entries) that no copy of this list needs any more, and those of other
 * accounts, whose copies have been evicted.
 */
export async function pruneCompletedOutboxEntries({ paths, requestedAt }: RenderedListStamp): Promise<void> {
  if (document.hidden) return
  const isOtherAccount = ({ account }: OutboxEntry) =>
    pageOutbox.account !== GUEST_ACCOUNT && ![GUEST_ACCOUNT, pageOutbox.account].includes(account)
  const isOld = ({ list, outcome }: OutboxEntry) =>
    paths.includes(list) && Number(outcome?.at) < requestedAt - RECEIPT_RETENTION_MS
  await deleteCompletedOutboxEntries(
    (entry, index, all) => isOtherAccount(entry) || isOld(entry) || index < all.length - MAX_PENDING_OUTBOX_ENTRIES
  )
}

/** Sends the pending entries now, and again whenever the connection may have returned. */
export function startSendingOutbox(): void {
  if (!pageOutbox.account) return
  if (isSharedComputer()) addEventListener('beforeunload', confirmUnload)
  const send = () => {
    if (document.hidden) return
    // Sending may have to wait for another tab's lock.
    void pageOutboxStore.read()
    void pageOutbox.send()
  }
  send()
  for (const event of ['online', 'pageshow']) addEventListener(event, send)
  // `entry-added` comes from picture-form.ts, which is in another bundle.
  for (const event of ['visibilitychange', 'entry-added']) document.addEventListener(event, send)
}
