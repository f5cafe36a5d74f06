// The page that is shown offline in place of one that is not cached. All accounts on a device share it.

import { bufferHttpResponse, isOwnAppHtmlResponse } from '../shared/request.ts'
import { cacheAsset, findCachedAsset } from './asset-cache.ts'

const OFFLINE_PATH = '/sem-ligacao'

export const findCachedOfflinePage = (): Promise<Response | undefined> => findCachedAsset(OFFLINE_PATH)

/**
 * Fetches and caches the page. A proxy with a login needs the cookies, and the server ignores the session among them.
 * Release 1.2 does not, so its page is requested again without cookies.
 */
export async function cacheOfflinePage(): Promise<void> {
  for (const credentials of ['same-origin', 'omit'] as const) {
    // Without the header, release 1.2 would use up the user's flash message.
    const response = await fetch(OFFLINE_PATH, { credentials, redirect: 'manual', headers: { purpose: 'prefetch' } })
    const page = await bufferHttpResponse(response.clone())
    if (!page.ok || !isOwnAppHtmlResponse(page)) return
    if (!/<body[^>]* data-(user|shared)/.test(page.text)) return cacheAsset(OFFLINE_PATH, response)
  }
}

/** Caches the page if an earlier attempt failed, or newer assets have evicted it. */
export async function cacheOfflinePageIfMissing(): Promise<void> {
  if (!(await findCachedOfflinePage())) await cacheOfflinePage()
}
