// Fetched when a list's page is there: tells it what others did.

export { watchLists } from './shared/list-news.ts'
export { keepListsHere } from './shared/offline.ts'
