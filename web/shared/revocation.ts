// Removes the lists from a device whose session was revoked (src/http/auth/revocation.ts). The outbox stays.

import { withDeadline } from './deadline.ts'
import { clearPageCaches } from './page-cache-eviction.ts'

/** The name of the event for this page, and the channel and message for the other tabs. */
const SIGNAL = 'carrinho-revoked'
const EVICTION_TIMEOUT_MS = 2_000

/** A page's window, or the service worker. */
const scope = globalThis as unknown as EventTarget

/** Safari has it from 15.4 on. */
const openChannel = (): InstanceType<typeof BroadcastChannel> | undefined =>
  typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel(SIGNAL)

export const reportsRevocation = ({ headers }: Pick<Response, 'headers'>): boolean =>
  headers.get('x-carrinho-session') === 'revoked'

/** Deletes the offline copies, and then notifies every open page. Works in a page and in the service worker. */
export async function handleRevocation(): Promise<void> {
  // There are no caches on plain HTTP.
  await withDeadline(clearPageCaches(), EVICTION_TIMEOUT_MS).catch(() => {})
  openChannel()?.postMessage(SIGNAL)
  scope.dispatchEvent(new Event(SIGNAL))
}

/** Calls `listener` when this page, another tab or the service worker has learned of a revocation, perhaps repeatedly. */
export function onRevocation(listener: () => void): void {
  scope.addEventListener(SIGNAL, listener)
  openChannel()?.addEventListener('message', event => (event as MessageEvent).data === SIGNAL && listener())
}
