// Finds the rows that others have added since a device's last visit. A cookie has the visits, so a page writes nothing.

import type { FastifyReply } from 'fastify'
import { isPageViewByUser, isPrefetch } from '../../../http/auth/last-list.ts'
import { setCookie, trustedCookieValues } from '../../../http/request/cookies.ts'
import { getRequestTranslator } from '../../../http/request/language.ts'
import { formatAuthorName } from '../../../lists/history/authors.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import type { Item, ListInfo } from '../../../lists/items/service.ts'
import { DAY_MS } from '../../../shared/time.ts'

const COOKIE = 'carrinho_visits'
const COOKIE_MAX_AGE_SECONDS = (90 * DAY_MS) / 1000
const MAX_VISITS = 8
/** How long the marks stay, so that a reload or another shop's view still has them. */
const MARKS_LAST_MS = 15 * 60_000

/** `seen` is the latest version that the device has shown. The marks are for the changes after `after`, up to `upTo`. */
type Visit = [accountId: number, listId: number, seen: number, after: number, upTo: number, openedAt: number]

const parseVisits = (cookie = ''): Visit[] =>
  cookie
    .split('_', MAX_VISITS)
    .filter(text => /^\d{1,15}(\.\d{1,15}){5}$/.test(text))
    .map(text => text.split('.').map(Number) as Visit)

/** Records a visit to a shared list, and maps the ids of the items that are new to who added them. */
export async function findNewRows(
  historyService: HistoryService,
  reply: FastifyReply,
  { list: { id, version }, items }: { list: ListInfo; items: readonly Item[] }
): Promise<Map<number, string>> {
  const { request } = reply
  const { db, list } = request
  const visits = parseVisits(trustedCookieValues(request, COOKIE)[0])
  const last = visits.find(([accountId, listId]) => accountId === list.actorId && listId === id)
  const [, , seen, markedAfter = 0, markedUpTo = 0, markedAt = 0] = last ?? []
  const isOpened = isPageViewByUser(request) && seen !== version
  const openedAt = isOpened ? Date.now() : markedAt
  const range = isOpened ? { after: seen, upTo: version } : { after: markedAfter, upTo: markedUpTo }
  const hasMarks = range.upTo > (range.after ?? 0) && Date.now() - openedAt < MARKS_LAST_MS
  const mayBeNew = (item: Item) => item.doneAt === null && item.version > (range.after ?? 0)
  const found =
    hasMarks && items.some(mayBeNew) ? await historyService.findOthersAdditions(db, list, id, range) : undefined
  if (seen !== version && !isPrefetch(request)) {
    const marks = found?.authors.size ? [found.after, range.upTo, openedAt] : [0, 0, 0]
    const latestFirst = [[list.actorId, id, version, ...marks], ...visits.filter(visit => visit !== last)]
    setCookie(
      reply,
      COOKIE,
      latestFirst
        .slice(0, MAX_VISITS)
        .map(visit => visit.join('.'))
        .join('_'),
      COOKIE_MAX_AGE_SECONDS
    )
  }
  const t = getRequestTranslator(request)
  return new Map(Array.from(found?.authors ?? [], ([itemId, author]) => [itemId, formatAuthorName(t, author)]))
}
