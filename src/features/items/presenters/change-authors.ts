import type { FastifyRequest } from 'fastify'
import { getRequestTranslator } from '../../../http/request/language.ts'
import { formatAuthorName } from '../../../lists/history/authors.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import type { ListInfo } from '../../../lists/items/service.ts'

/** The request header in which an open page names the last version that it knows. */
const SEEN_VERSION_HEADER = 'x-seen-version'

/**
 * Returns who changed which items since the requesting page's version, as JSON for web/elements/list/remote-changes.ts; empty
 * if the page has missed nothing. `who` is a first name, or empty for the user's own account.
 */
export async function serializeChangeAuthors(
  historyService: HistoryService,
  request: FastifyRequest,
  list: ListInfo
): Promise<string> {
  const since = parseListVersion(request.headers[SEEN_VERSION_HEADER])
  if (since === undefined || since >= list.version) return ''
  const t = getRequestTranslator(request)
  const authors = await historyService.findItemEventAuthors(request.db, request.list, list, since)
  return JSON.stringify(
    authors.map(({ itemId, kind, version, accountId, who }) => {
      return {
        id: String(itemId),
        kind,
        version,
        who: accountId === request.list.actorId ? '' : formatAuthorName(t, { accountId, who })
      }
    })
  )
}
