import { querySelectorOrThrow } from '../shared/dom.ts'
import { isSubscriptionFailure } from './registration.ts'
import { SiteError } from './requests.ts'
import { findPushObstacle, isTurnedOn, renewSubscription, turnOff, turnOn } from './subscription.ts'

/** Makes views/push/device.njk show this browser's state, and change it. */
export function enhanceDevicePanel(form: HTMLFormElement): void {
  const errorText = querySelectorOrThrow(form, '.wrong')
  let isBusy = false

  const showState = () => {
    const state = findPushObstacle() ?? (isTurnedOn() ? 'on' : 'off')
    const hadFocus = form.contains(document.activeElement)
    for (const part of form.querySelectorAll<HTMLElement>('[data-state]')) part.hidden = part.dataset.state !== state
    if (hadFocus) form.querySelector<HTMLElement>('button:not([hidden])')?.focus()
  }

  const showError = (error: unknown) => {
    const message = error instanceof SiteError ? error.message || form.dataset.unreachable : form.dataset.failed
    errorText.textContent = message ?? ''
  }

  const setBusy = (value: boolean) => {
    isBusy = value
    for (const button of form.querySelectorAll('button')) button.setAttribute('aria-disabled', String(value))
  }

  const renewal = renewSubscription().catch(async error => {
    showError(error)
    if (isSubscriptionFailure(error)) await turnOff().catch(showError)
    showState()
  })
  form.addEventListener('submit', async event => {
    event.preventDefault()
    if (isBusy) return
    setBusy(true)
    errorText.textContent = ''
    // A renewal that arrived later would turn them on again.
    await (isTurnedOn() ? renewal.then(turnOff) : turnOn()).catch(showError)
    setBusy(false)
    showState()
  })
  // The user may have changed the permission in the settings.
  document.addEventListener('visibilitychange', showState)
  showState()
}
