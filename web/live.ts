// Loaded after a list's page: live updates, and registering the service worker.

export { watchLists } from './shared/list-news.ts'
export { keepListsHere } from './shared/offline.ts'
