// Lets the service worker replace a subscription while no page is open. It cannot read localStorage, so the account that
// turned notifications on is also kept in a cache.

import { tryCacheOperation } from '../offline/asset-cache.ts'
import { registerSubscription } from './registration.ts'

const CACHE_NAME = 'push'
const SUBSCRIBER_KEY = '/push-subscriber'

export const enableWorkerRenewal = (accountId: string): Promise<unknown> =>
  tryCacheOperation(caches.open(CACHE_NAME).then(cache => cache.put(SUBSCRIBER_KEY, new Response(accountId))))

export const disableWorkerRenewal = (): Promise<unknown> => tryCacheOperation(caches.delete(CACHE_NAME))

/** Subscribes again if notifications are on. Fails unless the account that turned them on is signed in. */
export async function renewSubscriptionInWorker(pushManager: PushManager): Promise<void> {
  const accountId = await (await caches.match(SUBSCRIBER_KEY))?.text()
  if (!accountId) return
  let token = ''
  await registerSubscription(pushManager, {
    getAccountId: () => accountId,
    getToken: () => token,
    setToken(fresh) {
      token = fresh
    }
  })
}
