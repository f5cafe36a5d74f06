import { accountOfPage, signIn, takeToken } from '../shared/account.ts'
import { Outbox } from './outbox.ts'

const listeners: (() => void)[] = []

/** Calls `act` whenever something was noted, sent, or found to be waiting. */
export const onOutboxChange = (act: () => void): void => void listeners.push(act)

/** The signed-in account's outbox. */
export const outbox = new Outbox(accountOfPage(), {
  token: () => document.querySelector<HTMLInputElement>('input[name="csrf_token"]')?.value ?? '',
  takeToken,
  signedOut() {
    // Only a list's page goes to the login by itself.
    if (document.querySelector('item-list')) goToLogin()
  },
  changed() {
    if (outbox.isAway) void sendInBackground()
    for (const act of listeners) act()
  }
})

/** The login says whether something waits for it. Where somebody else is signed in, the next page does. */
export const goToLogin = (): void => signIn(outbox.waiting.length > 0 ? outbox.isLasting : undefined)

/** Uses Background Sync, where it exists, so that the worker sends the entries even after the page is closed. */
async function sendInBackground(): Promise<void> {
  const worker = await navigator.serviceWorker?.ready
  const { sync } = (worker ?? {}) as { sync?: { register(tag: string): Promise<void> } }
  await sync?.register('outbox').catch(() => {})
}

/** There was no signal: this is the page as the browser had kept it (web/worker.ts). */
export const isSaved = (): boolean => document.body.dataset.saved !== undefined

/** Sends what waits: now, and whenever there may be a connection again. */
export function startOutbox(): void {
  if (!accountOfPage()) return
  const send = () => {
    if (!document.hidden) void outbox.send()
  }
  send()
  for (const event of ['online', 'pageshow']) addEventListener(event, send)
  // `entry-added` comes from picture-form.ts, which is in another bundle.
  for (const event of ['visibilitychange', 'entry-added']) document.addEventListener(event, send)
}
