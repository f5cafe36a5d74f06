import { pageKey } from '../../../http/response/form-actions.ts'
import { MOST_IDS, parseId, parseIds } from '../../../lists/ids.ts'
import { type AfterLogin, type AnyForm, type RawForm, typed } from '../../../shared/form-schema.ts'
import { carried } from './filter.ts'

/** Reads what the forms of a list say of its rows. The result is undefined for a text that no form sends. */

/**
 * The form around a list's rows, whichever of its buttons is pressed. With `boxes` it sent its checkboxes, and an item that is
 * not among them is not ticked.
 */
export const rowForm: AnyForm = {
  fields: {},
  hidden: ['operation', 'boxes', 'seen', 'was', 'step', 'version', 'id', 'artigo', 'loja', 'pagina'],
  repeated: ['done'],
  afterLogin: raw => ({ typed: carried(raw), ...ticksAfterLogin(raw) })
}

/** Whether a page sent this form, and not a program. Pages that older releases made have `seen` in place of `boxes`. */
export const isOfPage = ({ boxes, seen }: RawForm): boolean => boxes !== undefined || seen !== undefined

/**
 * The key of what a button of the rows does. A page has a single key, so it is made of that and of what the button does; a
 * program has a key for each request.
 */
export const rowKey = (fields: RawForm, ...what: (string | number)[]): string | undefined =>
  isOfPage(fields) ? pageKey(fields, ...what) : typed(fields, 'operation') || undefined

interface SeenItem {
  id: number
  version: number
}

/** Reads `7:3,9:1` as items 7 and 9, seen at the versions 3 and 1. */
export function parseSeen(raw: unknown): SeenItem[] | undefined {
  if (raw === undefined || raw === '') return []
  if (typeof raw !== 'string') return undefined
  const parts = raw.split(',')
  if (parts.length > MOST_IDS) return undefined
  const seen: SeenItem[] = []
  for (const part of parts) {
    const [, id, version] = /^([1-9]\d{0,9}):(\d{1,15})$/.exec(part) ?? []
    const known = parseId(id)
    if (known === undefined) return undefined
    seen.push({ id: known, version: Number(version) })
  }
  return seen
}

/** Whether a request says what to tick. A page that an older release made may send something else. */
export const saysTicks = (fields: RawForm): boolean =>
  isOfPage(fields) || fields.done !== undefined || fields.open !== undefined

/**
 * Which items to tick and untick. A page sends its checkboxes and what was ticked before (`was`); where they differ, somebody
 * pressed one. A program names the items themselves.
 */
export function ticksOf(fields: RawForm): { done: number[]; open: number[] } | undefined {
  const checked = parseIds(fields.done)
  const was = parseSeen(fields.was)
  const open = fields.boxes === undefined ? parseIds(fields.open) : []
  if (!checked || !was || !open) return undefined
  const stillTicked = new Set(checked)
  const tickedBefore = new Set(was.map(({ id }) => id))
  return {
    // An item that may be bought in several shops has a checkbox in each.
    done: [...stillTicked].filter(id => !tickedBefore.has(id)),
    open: fields.boxes === undefined ? open : [...tickedBefore].filter(id => !stillTicked.has(id))
  }
}

/** The page, below that of the list, on which one saves what was ticked before a login. */
export const PENDING_PAGE = 'marcados'

/** Puts the ticks and their time into a query that survives a login. It is short, as balancers refuse long URLs. */
export function ticksAfterLogin(raw: RawForm): AfterLogin {
  const { done, open } = (raw.boxes !== undefined && ticksOf(raw)) || { done: [], open: [] }
  if (done.length + open.length === 0) return {}
  const query = { marcar: done.join('.'), desmarcar: open.join('.'), desde: String(Date.now()) }
  return { ticks: { path: PENDING_PAGE, query } }
}

/** What `ticksAfterLogin` wrote; undefined for anything else. */
export function pendingIn(query: RawForm): { done: number[]; open: number[]; at: number } | undefined {
  const idsIn = (name: string) => parseIds(typed(query, name).split('.').filter(Boolean))
  const [done, open] = [idsIn('marcar'), idsIn('desmarcar')]
  const at = typed(query, 'desde')
  if (!done || !open || done.length + open.length === 0 || !/^\d{1,15}$/.test(at)) return undefined
  return { done, open, at: Number(at) }
}

/** `7=12000`: an item, and how many thousandths it shall be. */
export function parseNewQuantity(raw: unknown): { id: number; value: number } | undefined {
  const [, id, value] = /^(\d{1,10})=(\d{1,8})$/.exec(typeof raw === 'string' ? raw : '') ?? []
  const known = parseId(id)
  return known === undefined ? undefined : { id: known, value: Number(value) }
}

/** `7:-1000`: an item, and by how many thousandths its quantity changes. */
export function parseStep(raw: unknown): { id: number; delta: number } | undefined {
  const [, id, delta] = /^(\d{1,10}):(-?\d{1,8})$/.exec(typeof raw === 'string' ? raw : '') ?? []
  const known = parseId(id)
  return known === undefined || Number(delta) === 0 ? undefined : { id: known, delta: Number(delta) }
}
