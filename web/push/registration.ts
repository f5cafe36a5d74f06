// Runs in pages and in the service worker.

import type { AccountContext } from '../shared/account-request.ts'
import { requestJson, SiteError } from './requests.ts'

const decodeBase64Url = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), character => character.charCodeAt(0))

/** The site's errors that reject the subscription itself, unlike an outage, a rate limit or an ended session. */
const SUBSCRIPTION_ERRORS: unknown[] = ['subscription_gone', 'unusable_subscription', 'too_many_subscriptions']

/** Whether an error of `registerSubscription` means that this browser gets no notifications. */
export const isSubscriptionFailure = (error: unknown): boolean =>
  !(error instanceof SiteError) || SUBSCRIPTION_ERRORS.includes(error.code)

/**
 * Subscribes at the browser's push service, unless it has a working subscription, and gives that to the site.
 * @throws SiteError, or the browser's error
 */
export async function registerSubscription(pushManager: PushManager, context?: AccountContext): Promise<void> {
  const { publicKey } = await requestJson('/notificacoes/chave', undefined, context)
  const applicationServerKey = decodeBase64Url(String(publicKey))
  const existing = await pushManager.getSubscription()
  // The site has another key if its database was replaced.
  const existingKey = existing?.options.applicationServerKey
  if (existingKey && new Uint8Array(existingKey).join() !== applicationServerKey.join()) await existing.unsubscribe()

  const subscribe = async () => {
    const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey })
    const { endpoint } = subscription
    if (new URL(endpoint).hostname.endsWith('.invalid')) throw new Error('the endpoint is a placeholder')
    await requestJson('/notificacoes/ligar', { endpoint, ...subscription.toJSON().keys }, context)
  }
  try {
    await subscribe()
  } catch (error) {
    if (error instanceof SiteError && error.code !== 'subscription_gone') throw error
    // A browser may return a dead subscription until it is unsubscribed.
    await (await pushManager.getSubscription())?.unsubscribe()
    await subscribe()
  }
}
