import { accountOfPage, signIn, takeToken } from '../shared/account.ts'
import { Outbox } from './outbox.ts'

const listeners: (() => void)[] = []

/** Calls `act` whenever something was noted, sent, or found to be waiting. */
export const onOutboxChange = (act: () => void): void => void listeners.push(act)

/** What whoever this page belongs to did on it, and on those before it. */
export const outbox = new Outbox(accountOfPage(), {
  token: () => document.querySelector<HTMLInputElement>('input[name="csrf_token"]')?.value ?? '',
  takeToken,
  signedOut() {
    // Who reads another page is not sent away from it.
    if (document.querySelector('item-list')) goToLogin()
  },
  changed() {
    if (outbox.isAway) void sendInBackground()
    for (const act of listeners) act()
  }
})

/** The login says whether something waits for it. Where somebody else is signed in, the next page does. */
export const goToLogin = (): void => signIn(outbox.waiting.length > 0 ? outbox.isLasting : undefined)

/** Where the browser can, it has the worker send what waits once there is a connection, also when no page is open any more. */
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
  // The second is of a script that the page has beside this one.
  for (const event of ['visibilitychange', 'entry-added']) document.addEventListener(event, send)
}
