import { formIdempotencyKey } from '../../../http/response/form-actions.ts'
import { MAX_ITEM_IDS_PER_FORM, parseNumericId, parseNumericIds } from '../../../lists/ids.ts'
import type { Ticks } from '../../../lists/items/tick.ts'
import { parseUnitField } from '../../../model/amounts/standard-units.ts'
import {
  type AnyFormDefinition,
  type FormStateAcrossLogin,
  type RawFormValues,
  rawValue
} from '../../../shared/form-schema.ts'
import { getFilterAndDraftInputs } from './filter.ts'

/** Parsers for the fields that a list's forms submit about its rows. They return undefined for malformed input. */

/**
 * The form around a list's rows, shared by all of its buttons. If `boxes` is present, the checkboxes were submitted,
 * and an item that is not among them is unticked.
 */
export const itemRowButtonsForm: AnyFormDefinition = {
  fields: {},
  hidden: [
    'operation',
    'boxes',
    'shown',
    'offered',
    'seen',
    'confirm',
    'was',
    'step',
    'step_unit',
    'until',
    'version',
    'then_done',
    'then_open',
    'id',
    'artigo',
    'loja',
    'vista',
    'pagina'
  ],
  repeated: ['done'],
  afterLogin: raw => ({ inputs: getFilterAndDraftInputs(raw), ...encodePreLoginTicks(raw) })
}

/** Whether a page submitted its HTML form; false for a request from the outbox or an API client. */
export const isSubmittedFromListPage = ({ boxes }: RawFormValues): boolean => boxes !== undefined

/**
 * Returns the idempotency key for a row button. A page has a single key, so it is combined with the button's action; an
 * API client sends its own key with each request.
 */
export const getRowButtonIdempotencyKey = (
  fields: RawFormValues,
  ...actionParts: (string | number)[]
): string | undefined =>
  isSubmittedFromListPage(fields)
    ? formIdempotencyKey(fields, ...actionParts)
    : rawValue(fields, 'operation') || undefined

interface SeenItem {
  id: number
  version: number
}

/** Parses `7:3,9:1` as items 7 and 9, seen at versions 3 and 1. */
export function parseItemIdVersionPairs(raw: unknown): SeenItem[] | undefined {
  if (raw === undefined || raw === '') return []
  if (typeof raw !== 'string') return undefined
  const parts = raw.split(',')
  if (parts.length > MAX_ITEM_IDS_PER_FORM) return undefined
  const items: SeenItem[] = []
  for (const part of parts) {
    const [, id, version] = /^([1-9]\d{0,9}):(\d{1,15})$/.exec(part) ?? []
    const itemId = parseNumericId(id)
    if (itemId === undefined) return undefined
    items.push({ id: itemId, version: Number(version) })
  }
  return items
}

export type SubmittedTicks = Ticks & Record<'done' | 'open', number[]>

/** Whether a request has the fields that specify ticks. */
export const hasTickFields = (fields: RawFormValues): boolean =>
  isSubmittedFromListPage(fields) ||
  fields.done !== undefined ||
  fields.open !== undefined ||
  fields.confirm !== undefined

/**
 * Returns the ids of the items to tick and to untick. A page sends its checkboxes and the previously ticked items
 * (`was`), and the difference is what the user changed. An API client sends the ids directly. A message's
 * button sends `confirm`: each item to tick, a colon, and the id of the purchase that it belongs to, or 0.
 */
export function parseTickedAndUntickedIds(fields: RawFormValues): SubmittedTicks | undefined {
  const checked = parseNumericIds(fields.done)
  const seenItems = parseItemIdVersionPairs(fields.was)
  const open = fields.boxes === undefined ? parseNumericIds(fields.open) : []
  const confirmed = parseItemIdVersionPairs(fields.confirm)
  if (!checked || !seenItems || !open || !confirmed) return undefined
  const boughtWith = new Map(confirmed.map(({ id, version: purchaseId }) => [id, purchaseId]))
  const stillTicked = new Set([...checked, ...boughtWith.keys()])
  const tickedBefore = new Set(seenItems.map(({ id }) => id))
  return {
    // An item that may be bought in several shops has a checkbox in each.
    done: [...stillTicked].filter(id => !tickedBefore.has(id)),
    open: fields.boxes === undefined ? open : [...tickedBefore].filter(id => !stillTicked.has(id)),
    ...(boughtWith.size > 0 && { boughtWith })
  }
}

/** The path, relative to the list's, of the page that saves the ticks made before a login. */
export const PRE_LOGIN_TICKS_PAGE_PATH = 'marcados'

/**
 * Encodes the ticks and their time as a query that survives a login. It is compact, because load balancers reject long
 * URLs.
 */
export function encodePreLoginTicks(raw: RawFormValues): FormStateAcrossLogin {
  const { done, open } = (raw.boxes !== undefined && parseTickedAndUntickedIds(raw)) || { done: [], open: [] }
  if (done.length + open.length === 0) return {}
  const query = { marcar: done.join('.'), desmarcar: open.join('.'), desde: String(Date.now()) }
  return { ticks: { path: PRE_LOGIN_TICKS_PAGE_PATH, query } }
}

/** Parses the query written by `encodePreLoginTicks`. Returns undefined if it is malformed. */
export function parsePreLoginTicks(query: RawFormValues): { done: number[]; open: number[]; at: number } | undefined {
  const parseIdParam = (name: string) => parseNumericIds(rawValue(query, name).split('.').filter(Boolean))
  const [done, open] = [parseIdParam('marcar'), parseIdParam('desmarcar')]
  const at = rawValue(query, 'desde')
  if (!done || !open || done.length + open.length === 0 || !/^\d{1,15}$/.test(at)) return undefined
  return { done, open, at: Number(at) }
}

/** A change of an item's quantity, by or to a number of thousandths. */
export type QuantityStep = { id: number; thousandths: number } & ({ kind: 'add' } | { kind: 'set'; unit?: string })

/** Parses `7:-1000`, which adds to the quantity of item 7, or `7=12000` and `7=1500 kg`, which set it. */
export function parseQuantityStep(raw: unknown): QuantityStep | undefined {
  const [, idText, delta, value, unitText] =
    /^(\d{1,10})(?::(-?\d{1,8})|=(\d{1,8})(?: (.{0,40}))?)$/.exec(typeof raw === 'string' ? raw : '') ?? []
  const id = parseNumericId(idText)
  const { value: unit } = parseUnitField(unitText)
  if (id === undefined || unit === undefined || Number(delta) === 0) return undefined
  if (delta !== undefined) return { kind: 'add', id, thousandths: Number(delta) }
  return { kind: 'set', id, thousandths: Number(value), ...(unitText !== undefined && { unit }) }
}
