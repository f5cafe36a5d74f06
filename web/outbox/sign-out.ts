import { isSessionEndingPath } from '../shared/account.ts'
import { sleep } from '../shared/request.ts'
import { isCompletedOutboxEntry } from './entry.ts'
import { deleteCompletedOutboxEntries, pageOutbox, pageOutboxStore } from './page-outbox.ts'

/** How long signing out waits for the outbox. */
const SEND_TIMEOUT_MS = 5_000

const mayHaveEntries = (): boolean =>
  pageOutboxStore.hasReadFailed || !pageOutboxStore.entries.every(isCompletedOutboxEntry)

/** Sends the outbox before signing out. If entries remain, the first press only warns that they stay on this device. */
async function signOut(form: HTMLFormElement): Promise<void> {
  await Promise.race([pageOutbox.send(), sleep(SEND_TIMEOUT_MS)])
  const warning = form.querySelector<HTMLElement>('[data-waiting]')
  await pageOutboxStore.read()
  if (warning?.hidden && !pageOutbox.entries.every(isCompletedOutboxEntry)) {
    warning.hidden = false
    return
  }
  // Some browsers ignore `Clear-Site-Data`, and all do on plain HTTP.
  await deleteCompletedOutboxEntries(() => true)
  // Without this field the response clears the browser's storage.
  if (mayHaveEntries()) {
    form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'kept', value: '1' }))
  }
  form.submit()
}

addEventListener('submit', event => {
  const form = event.target as HTMLFormElement
  if (event.defaultPrevented || !isSessionEndingPath(form.getAttribute('action') ?? '')) return
  event.preventDefault()
  void signOut(form)
})

/** The login page's message that changes are waiting. It is corrected below if none are left. */
const waitingNotice = document.querySelector<HTMLElement>('[data-gone]')
if (waitingNotice) {
  void pageOutboxStore.read().then(() => {
    if (!mayHaveEntries()) waitingNotice.textContent = waitingNotice.dataset.gone ?? ''
  })
}
