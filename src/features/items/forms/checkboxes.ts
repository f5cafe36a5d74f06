import type { FastifyRequest } from 'fastify'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { wantsJson } from '../../../http/request/language.ts'
import type { Said } from '../../../i18n/index.ts'
import type { Carts, Done, Refused } from '../../../lists/items/service.ts'
import { badRequest } from '../../../shared/errors.ts'
import { rowKey, ticksOf } from './row-forms.ts'

type Ticked = Done<{ missing: number[]; asked: number[]; message: Said }> | Refused

/**
 * Ticks and unticks items as the checkboxes of a request say, under a key of its own. Without scripts every button of the
 * list sends the checkboxes, so each button saves them first. Undefined where none was changed.
 */
export async function saveTicks(carts: Carts, request: FastifyRequest): Promise<Ticked | undefined> {
  const { db, list } = request
  const fields = fieldsOf(request)
  const ticks = ticksOf(fields)
  if (!ticks) throw badRequest()
  const { done, open } = ticks
  const asked = [...done, ...open]
  if (asked.length === 0) return undefined
  const result = await carts.tick(db, list, ticks, rowKey(fields, 'tick', ...done, '|', ...open))
  if (result.status === 'reused' || result.status === 'noList') return result
  const { missing } = result
  const count = missing.length
  if (count === asked.length) {
    return { ...result, asked, message: { key: count === 1 ? 'flash.gone' : 'flash.goneMany', params: { count } } }
  }
  const isThere = (id: number) => !missing.includes(id)
  const said = await ticksInWords(carts, request, done.filter(isThere), open.filter(isThere))
  return { ...result, asked, message: { ...said, also: [...(said.also ?? []), ...(alsoRemoved(missing) ?? [])] } }
}

/** Names a single item, and counts several. Scripts know the names, so none is looked up for them. */
async function ticksInWords(carts: Carts, request: FastifyRequest, done: number[], open: number[]): Promise<Said> {
  const [only, second] = [...done, ...open]
  const item = only && !second && !wantsJson(request) && (await carts.find(request.db, request.list, only))
  if (item) return { key: done.length > 0 ? 'list.js.ticked' : 'list.js.unticked', params: { type: item.type } }
  const unticked: Said = { key: 'flash.untickedMany', params: { count: open.length } }
  if (done.length === 0) return unticked
  return { key: 'flash.tickedMany', params: { count: done.length }, also: open.length > 0 ? [unticked] : [] }
}

/** Saves the checkboxes that came with another button. Returns what people are to be told of them. */
export async function saveTicksToo(carts: Carts, request: FastifyRequest): Promise<Said[] | undefined> {
  if (fieldsOf(request).boxes === undefined) return undefined
  const saved = await saveTicks(carts, request)
  return saved && 'missing' in saved ? alsoRemoved(saved.missing) : undefined
}

/** Tells how many of the ticked items are no longer on the list. */
const alsoRemoved = (missing: readonly number[]): Said[] | undefined =>
  missing.length > 0 ? [{ key: 'flash.goneToo', params: { count: missing.length } }] : undefined
