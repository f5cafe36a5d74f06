import type { FastifyInstance } from 'fastify'
import { getRequestLanguage } from '../../../http/request/language.ts'
import { setFlashMessage } from '../../../http/response/flash.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { formatRowQuantityLabel } from '../../../model/row/labels.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { notFoundError } from '../../../shared/errors.ts'
import type { RawFormValues } from '../../../shared/form-schema.ts'
import { buildListUrlWithDraft, getFilterAndDraftInputs } from '../forms/filter.ts'
import { PRE_LOGIN_TICKS_PAGE_PATH, parsePreLoginTicks } from '../forms/row-forms.ts'

/**
 * The maximum age of ticks made before a login. Older ones are dropped: other users may have put the same items on the
 * list again since.
 */
const MAX_PENDING_AGE_MS = 30 * 60_000

/**
 * Registers the page shown after a login, which offers to save the ticks that were submitted, without scripts, after
 * the session had ended. They are not saved at once, because their URL may be old or come from another site.
 */
export function registerPreLoginTicksPage(scope: FastifyInstance, { itemService }: { itemService: ItemService }): void {
  scope.get<{ Querystring: RawFormValues }>(`/${PRE_LOGIN_TICKS_PAGE_PATH}`, async (request, reply) => {
    const { query, list } = request
    const returnUrl = buildListUrlWithDraft(list, query)
    const pending = parsePreLoginTicks(query)
    if (!pending) return reply.redirect(returnUrl, 302)
    if (Math.abs(Date.now() - pending.at) > MAX_PENDING_AGE_MS) {
      setFlashMessage(reply, { kind: 'info', key: 'flash.keptTooOld' })
      return reply.redirect(returnUrl, 302)
    }
    const view = await itemService.findListView(request.db, list)
    if (!view) throw notFoundError()
    const [done, open] = [new Set(pending.done), new Set(pending.open)]
    const existing = view.items.filter(({ id }) => done.has(id) || open.has(id))
    const rows = existing.filter(({ id, doneAt }) => (doneAt === null ? done : open).has(id))
    // Another account may have logged in: none of these items is on its list.
    if (rows.length === 0) return reply.redirect(returnUrl, 302)
    const lang = getRequestLanguage(request)
    return reply.page('items/pending', {
      base: list.base,
      rows: rows.map(({ id, name, shop, doneAt, ...item }) => ({
        id,
        name,
        shop,
        isTicked: doneAt === null,
        amount: formatRowQuantityLabel(item, lang)
      })),
      shown: view.list.version,
      was: rows.flatMap(({ id, version, doneAt }) => (doneAt === null ? [] : `${id}:${version}`)).join(),
      missingCount: done.size + open.size - existing.length,
      carried: getFilterAndDraftInputs(query),
      operation: generateRandomId(),
      returnUrl
    })
  })
}
