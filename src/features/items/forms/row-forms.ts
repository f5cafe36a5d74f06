import { formIdempotencyKey } from '../../../http/response/form-actions.ts'
import { MAX_IDS_PER_REQUEST, parseId, parseIds } from '../../../lists/ids.ts'
import { type AnyForm, type CarriedFormState, type RawForm, rawValue } from '../../../shared/form-schema.ts'
import { getCarriedInputs } from './filter.ts'

/** Reads what the forms of a list say of its rows. The result is undefined for a text that no form sends. */

/**
 * The form around a list's rows, whichever of its buttons is pressed. With `boxes` it sent its checkboxes, and an item that is
 * not among them is not ticked.
 */
export const listRowsForm: AnyForm = {
  fields: {},
  hidden: ['operation', 'boxes', 'seen', 'was', 'step', 'version', 'id', 'artigo', 'loja', 'pagina'],
  repeated: ['done'],
  afterLogin: raw => ({ inputs: getCarriedInputs(raw), ...encodePendingTicks(raw) })
}

/** Whether a page sent this form, and not a program. Pages that older releases made have `seen` in place of `boxes`. */
export const isBrowserForm = ({ boxes, seen }: RawForm): boolean => boxes !== undefined || seen !== undefined

/**
 * The key of what a button of the rows does. A page has a single key, so it is made of that and of what the button does; a
 * program has a key for each request.
 */
export const getRowIdempotencyKey = (fields: RawForm, ...actionParts: (string | number)[]): string | undefined =>
  isBrowserForm(fields) ? formIdempotencyKey(fields, ...actionParts) : rawValue(fields, 'operation') || undefined

interface SeenItem {
  id: number
  version: number
}

/** Reads `7:3,9:1` as items 7 and 9, seen at the versions 3 and 1. */
export function parseSeenItems(raw: unknown): SeenItem[] | undefined {
  if (raw === undefined || raw === '') return []
  if (typeof raw !== 'string') return undefined
  const parts = raw.split(',')
  if (parts.length > MAX_IDS_PER_REQUEST) return undefined
  const items: SeenItem[] = []
  for (const part of parts) {
    const [, id, version] = /^([1-9]\d{0,9}):(\d{1,15})$/.exec(part) ?? []
    const itemId = parseId(id)
    if (itemId === undefined) return undefined
    items.push({ id: itemId, version: Number(version) })
  }
  return items
}

/** Whether a request says what to tick. A page that an older release made may send something else. */
export const hasTickFields = (fields: RawForm): boolean =>
  isBrowserForm(fields) || fields.done !== undefined || fields.open !== undefined

/**
 * Which items to tick and untick. A page sends its checkboxes and what was ticked before (`was`); where they differ, somebody
 * pressed one. A program names the items themselves.
 */
export function parseTicks(fields: RawForm): { done: number[]; open: number[] } | undefined {
  const checked = parseIds(fields.done)
  const seenItems = parseSeenItems(fields.was)
  const open = fields.boxes === undefined ? parseIds(fields.open) : []
  if (!checked || !seenItems || !open) return undefined
  const stillTicked = new Set(checked)
  const tickedBefore = new Set(seenItems.map(({ id }) => id))
  return {
    // An item that may be bought in several shops has a checkbox in each.
    done: [...stillTicked].filter(id => !tickedBefore.has(id)),
    open: fields.boxes === undefined ? open : [...tickedBefore].filter(id => !stillTicked.has(id))
  }
}

/** The page, below that of the list, on which one saves what was ticked before a login. */
export const PENDING_TICKS_PATH = 'marcados'

/** Puts the ticks and their time into a query that survives a login. It is short, as balancers refuse long URLs. */
export function encodePendingTicks(raw: RawForm): CarriedFormState {
  const { done, open } = (raw.boxes !== undefined && parseTicks(raw)) || { done: [], open: [] }
  if (done.length + open.length === 0) return {}
  const query = { marcar: done.join('.'), desmarcar: open.join('.'), desde: String(Date.now()) }
  return { ticks: { path: PENDING_TICKS_PATH, query } }
}

/** What `ticksAfterLogin` wrote; undefined for anything else. */
export function parsePendingTicks(query: RawForm): { done: number[]; open: number[]; at: number } | undefined {
  const parseIdParam = (name: string) => parseIds(rawValue(query, name).split('.').filter(Boolean))
  const [done, open] = [parseIdParam('marcar'), parseIdParam('desmarcar')]
  const at = rawValue(query, 'desde')
  if (!done || !open || done.length + open.length === 0 || !/^\d{1,15}$/.test(at)) return undefined
  return { done, open, at: Number(at) }
}

/** `7=12000`: an item, and how many thousandths it shall be. */
export function parseNewQuantity(raw: unknown): { id: number; value: number } | undefined {
  const [, id, value] = /^(\d{1,10})=(\d{1,8})$/.exec(typeof raw === 'string' ? raw : '') ?? []
  const itemId = parseId(id)
  return itemId === undefined ? undefined : { id: itemId, value: Number(value) }
}

/** `7:-1000`: an item, and by how many thousandths its quantity changes. */
export function parseQuantityStep(raw: unknown): { id: number; delta: number } | undefined {
  const [, id, delta] = /^(\d{1,10}):(-?\d{1,8})$/.exec(typeof raw === 'string' ? raw : '') ?? []
  const itemId = parseId(id)
  return itemId === undefined || Number(delta) === 0 ? undefined : { id: itemId, delta: Number(delta) }
}
