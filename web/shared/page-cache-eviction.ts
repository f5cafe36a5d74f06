/** Typed by hand: unit tests reach this file through request.ts, and lack the DOM's types. */
declare const caches: { keys(): Promise<string[]>; delete(name: string): Promise<boolean> }

/** The name of a page cache is this prefix and the account's id. */
export const PAGE_CACHE_PREFIX = 'pages-'

export async function clearPageCaches(except = ''): Promise<void> {
  for (const name of await caches.keys())
    if (name.startsWith(PAGE_CACHE_PREFIX) && name !== except) await caches.delete(name)
}
