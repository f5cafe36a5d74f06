import { isSharedComputer, PUSH_STORAGE_KEY, readAccountIdFromPage } from '../shared/account.ts'
import { registerSubscription } from './registration.ts'
import { requestJson } from './requests.ts'
import { disableWorkerRenewal, enableWorkerRenewal } from './worker-renewal.ts'

/** Why notifications cannot be turned on here. */
type PushObstacle = 'insecure' | 'homeScreen' | 'unsupported' | 'denied'

export function findPushObstacle(): PushObstacle | undefined {
  if (!isSecureContext) return 'insecure'
  if ('PushManager' in window && 'Notification' in window && 'serviceWorker' in navigator) {
    return Notification.permission === 'denied' ? 'denied' : undefined
  }
  // Only iPhones and iPads lack push in a tab and have `standalone`, which is true for an app on the Home Screen.
  const isAppleTab = (navigator as { standalone?: boolean }).standalone === false && navigator.maxTouchPoints > 0
  return isAppleTab ? 'homeScreen' : 'unsupported'
}

/** Returns the id of the account that has notifications on in this browser, or null. */
function findSubscriber(): string | null {
  try {
    return Notification.permission === 'granted' ? localStorage.getItem(PUSH_STORAGE_KEY) : null
  } catch {
    // Storage is disabled, or there are no notifications.
    return null
  }
}

export const isTurnedOn = (): boolean => findSubscriber() === readAccountIdFromPage()

async function subscribe(): Promise<void> {
  await navigator.serviceWorker.register('/worker.js')
  await registerSubscription((await navigator.serviceWorker.ready).pushManager)
  await enableWorkerRenewal(readAccountIdFromPage())
}

async function unsubscribeBrowser(): Promise<void> {
  await disableWorkerRenewal()
  const registration = await navigator.serviceWorker.getRegistration()
  await (await registration?.pushManager.getSubscription())?.unsubscribe()
}

/** Must be called directly from a tap, or Safari and Firefox do not ask for permission. */
export async function turnOn(): Promise<void> {
  if ((await Notification.requestPermission()) !== 'granted') return
  await subscribe()
  localStorage.setItem(PUSH_STORAGE_KEY, readAccountIdFromPage())
}

export async function turnOff(): Promise<void> {
  await requestJson('/notificacoes/desligar', {})
  localStorage.removeItem(PUSH_STORAGE_KEY)
  await unsubscribeBrowser()
}

/**
 * Subscribes again if notifications are turned on. The site's subscription ends with the session, as at a change of the
 * password, and the user's language or the browser's endpoint may have changed. If another account turned them on, they
 * pause until it returns.
 */
export async function renewSubscription(): Promise<void> {
  if (findSubscriber() === null || isSharedComputer()) return
  if (isTurnedOn()) return subscribe()
  // This fails on a page that is left over from an earlier session, which must not unsubscribe the current account.
  await requestJson('/notificacoes/desligar', {})
  await unsubscribeBrowser()
}
