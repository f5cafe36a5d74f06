import { accountOfPage, endsSession } from '../shared/account.ts'
import { sleep } from '../shared/ask.ts'
import { outbox } from './page.ts'
import { storedEntries } from './storage.ts'

/** Who signs out waits no longer for what was done before. */
const SENT_WITHIN_MS = 5_000

/** Sends what waits first. What can not be sent stays on this device for the next login, which is said before one signs out. */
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

/** What the login says of it, where that is no longer so. */
const promise = document.querySelector<HTMLElement>('[data-gone]')
if (promise) {
  void storedEntries().then(entries => {
    if (entries.length === 0) promise.textContent = promise.dataset.gone ?? ''
  })
}
