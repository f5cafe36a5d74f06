// The page that is shown offline in place of one that is not cached. All accounts on a device share it.

import { bufferHttpResponse, isOwnAppHtmlResponse } from '../shared/request.ts'
import { cacheAsset, findCachedAsset } from './asset-cache.ts'

const OFFLINE_PATH = '/sem-ligacao'

export const findCachedOfflinePage = (): Promise<Response | undefined> => findCachedAsset(OFFLINE_PATH)

/** Fetches and caches the page. A proxy with a login needs the cookies, and the server ignores the session among them. */
export async function cacheOfflinePage(): Promise<void> {
  const response = await fetch(OFFLINE_PATH, { redirect: 'manual' })
  const page = await bufferHttpResponse(response.clone())
  if (page.ok && isOwnAppHtmlResponse(page)) await cacheAsset(OFFLINE_PATH, response)
}

/** Caches the page if an earlier attempt failed, or newer assets have evicted it. */
export async function cacheOfflinePageIfMissing(): Promise<void> {
  if (!(await findCachedOfflinePage())) await cacheOfflinePage()
}
