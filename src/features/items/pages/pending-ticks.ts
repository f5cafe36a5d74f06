import type { FastifyInstance } from 'fastify'
import { languageOf } from '../../../http/request/language.ts'
import { setFlash } from '../../../http/response/respond.ts'
import { amountBeside } from '../../../lists/items/quantity.ts'
import type { Carts } from '../../../lists/items/service.ts'
import { newKey } from '../../../shared/crypto.ts'
import { notFound } from '../../../shared/errors.ts'
import type { RawForm } from '../../../shared/form-schema.ts'
import { backTo, carried } from '../forms/filter.ts'
import { PENDING_PAGE, pendingIn } from '../forms/row-forms.ts'

/** Older ticks are dropped: others may have put the same items on the list again since. */
const PENDING_MS = 30 * 60_000

/** After a login: shows what was ticked, without scripts, on a page whose session had ended. One press saves it. */
export function pendingTicks(pages: FastifyInstance, { carts }: { carts: Carts }): void {
  pages.get<{ Querystring: RawForm }>(`/${PENDING_PAGE}`, async (request, reply) => {
    const { query, list } = request
    const goTo = backTo(list, query)
    const pending = pendingIn(query)
    if (!pending) return reply.redirect(goTo, 302)
    if (Math.abs(Date.now() - pending.at) > PENDING_MS) {
      setFlash(reply, { kind: 'info', key: 'flash.keptTooOld' })
      return reply.redirect(goTo, 302)
    }
    const view = await carts.view(request.db, list)
    if (!view) throw notFound()
    const [done, open] = [new Set(pending.done), new Set(pending.open)]
    const there = view.items.filter(({ id }) => done.has(id) || open.has(id))
    const rows = there.filter(({ id, doneAt }) => (doneAt === null ? done : open).has(id))
    // Another account may have logged in: none of these items is on its list.
    if (rows.length === 0) return reply.redirect(goTo, 302)
    const lang = languageOf(request)
    return reply.page('items/pending', {
      base: list.base,
      rows: rows.map(({ id, type, thousandths, unit, shop, doneAt }) => ({
        ...{ id, type, shop, isTicked: doneAt === null },
        amount: amountBeside(thousandths, unit, lang)
      })),
      was: rows.flatMap(({ id, version, doneAt }) => (doneAt === null ? [] : `${id}:${version}`)).join(),
      gone: done.size + open.size - there.length,
      carried: carried(query),
      operation: newKey(),
      goTo
    })
  })
}
