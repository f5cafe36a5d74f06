import { accountOfPage, endsSession } from '../shared/account.ts'
import { sleep } from '../shared/ask.ts'
import { outbox } from './page.ts'
import { storedEntries } from './storage.ts'

/** How long signing out waits for the outbox. */
const SENT_WITHIN_MS = 5_000

/** Sends the outbox before signing out. If entries remain, the first press only warns that they stay on this device. */
async function leave(form: HTMLFormElement): Promise<void> {
  await Promise.race([outbox.send(), sleep(SENT_WITHIN_MS)])
  const waiting = form.querySelector<HTMLElement>('[data-waiting]')
  // On a slow device the outbox may not have looked yet.
  const left = await storedEntries()
  if (waiting?.hidden && left.some(({ account }) => account === accountOfPage())) {
    waiting.hidden = false
    return
  }
  if (left.length > 0) {
    const field = document.createElement('input')
    form.append(Object.assign(field, { type: 'hidden', name: 'kept', value: '1' }))
  }
  form.submit()
}

addEventListener('submit', event => {
  const form = event.target as HTMLFormElement
  if (event.defaultPrevented || !endsSession(form.getAttribute('action') ?? '')) return
  event.preventDefault()
  void leave(form)
})

/** The login page says that changes are waiting. This corrects it if none are left. */
const promise = document.querySelector<HTMLElement>('[data-gone]')
if (promise) {
  void storedEntries().then(entries => {
    if (entries.length === 0) promise.textContent = promise.dataset.gone ?? ''
  })
}
