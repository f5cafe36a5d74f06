import type { RowFacts } from '../../src/model/row/columns.ts'
import type { ItemTiming } from '../../src/model/row/timing.ts'
import { generateIdempotencyKey } from '../shared/idempotency-key.ts'
import type { JsonObject } from '../shared/request.ts'

/**
 * A user's action, stored as the form to post. It is pending until it has an `outcome` or a `refusal`. With a `refusal` it is
 * shown until the user dismisses it. With an `outcome` alone it is a receipt, which updates older copies of the list.
 * Fetching the page again instead would fail if the connection dropped right after the confirmation.
 *
 * Entries outlive releases, and tabs of different releases share them, so a member never changes its name or meaning.
 */
export interface OutboxEntry {
  /** Assigned by IndexedDB, in the order in which entries were stored. */
  id?: number
  /** The idempotency key. */
  key: string
  /** The id of the account that created the entry. */
  account: string
  /**
   * The entry is posted to `list/action`, such as `/listas/7` and `marcar`. The action of an addition is empty.
   * Entries of release 1.0 use `/carrinho`, which is another list after a hand-over: their additions then reach the new
   * first list, and their other changes are shown as not done.
   */
  list: string
  action: string
  fields: Record<string, string>
  /** The entry's name in messages, usually the item's name. */
  name: string
  at: number
  /** A picture, sent under this name. */
  file?: { name: string; content: Blob }
  /** The lines of an addition, as the page parsed them. */
  rows?: EnteredNameAndAmount[]
  /** The affected rows as the user saw them. Undo shows these again. */
  before?: ItemRowTargetState[]
  /** The whole row, where `before` has only a part. The sum of prices needs it on the list's other pages. */
  item?: ItemRowTargetState
  /** The effect on the rows, if it cannot be derived from `fields`. */
  after?: ItemRowTargetState[]
  /** The first attempt failed or was slow, so `<outbox-state>` reports the outcome. */
  hasWaited?: boolean
  /**
   * The attempts that failed although the application was reachable. `reason` is empty if a proxy rejected the request.
   */
  failures?: { count: number; at: number; reason: string }
  outcome?: OutboxEntryOutcome
  /**
   * Why the entry was rejected, or what the user has to decide. Empty if the response had no message, or if the entry
   * was not sent because its item was not added or cannot be identified.
   */
  refusal?: string
}

export interface EnteredNameAndAmount {
  type: string
  amount: string
  shop?: string
  note?: string
  price?: number
  pricePer?: number
  shelfPrice?: number
  shelfUnit?: string
  /** The ISO 4217 code of the prices. */
  currency?: string
  expected?: ExpectedResult | undefined
}

/** What the page expects one line of an addition to become. */
export interface ExpectedResult {
  /** The index of the addition's first line with the same row. */
  line: number
  /** The listed row that the line goes into, if any. */
  before?: ItemRowTargetState
  after: Omit<ItemRowTargetState, 'id'>
  remark: string
  /** The usual shop that the line gives its product. An ingredient gives none, and neither does a duplicate. */
  usualShop?: string
}

type RowFactsOnPage = Partial<Pick<RowFacts, 'needs' | 'amountFact' | 'priceFact'> & ItemTiming>

/** The server's result for one line of an addition. */
export interface AddedItemResult extends RowFactsOnPage {
  name: string
  thousandths: number
  unit: string
  price?: number | null
  pricePer?: number | null
  shelfPrice?: number | null
  shelfUnit?: string
  /** Set if a merge changed the note. */
  note?: string
  otherShop?: string
  isTicked: boolean
  outcome: 'created' | 'merged' | 'present'
}

/** The state that a row is set to. Applying it is idempotent, which matters when a response was lost. */
export interface ItemRowTargetState extends RowFactsOnPage {
  id: string
  name?: string
  thousandths?: number
  unit?: string
  note?: string
  shop?: string
  aisle?: string
  /** As in `ItemPrice` and `ShelfPrice` (src/model/prices/price.ts). */
  price?: number | null
  pricePer?: number | null
  shelfPrice?: number | null
  shelfUnit?: string
  isTicked?: boolean
  /** The server's time of the tick; null for a tick that it has not seen. */
  tickedAt?: number | null
  /** False also creates the row if the list lacks it. */
  isRemoved?: boolean
}

/** The application's response to an outbox entry. */
export interface OutboxEntryOutcome {
  /** False if the application rejected the entry, or did not find its item. */
  isAccepted: boolean
  json: JsonObject
  at: number
}

export type OutboxEntryContent = Omit<OutboxEntry, 'key' | 'at'>

export const createOutboxEntry = (content: OutboxEntryContent): OutboxEntry => ({
  ...content,
  key: generateIdempotencyKey(),
  at: Date.now()
})

export const isPendingOutboxEntry = ({ outcome, refusal }: OutboxEntry): boolean =>
  outcome === undefined && refusal === undefined

export const isCompletedOutboxEntry = ({ outcome, refusal }: OutboxEntry): boolean =>
  outcome !== undefined && refusal === undefined

/** Returns the list version that the entry's change produced; undefined if it has changed nothing so far. */
export const getOutboxEntryListVersion = ({ outcome }: OutboxEntry): number | undefined =>
  (outcome?.json.version ?? outcome?.json.change) as number | undefined

/** Whether the entry's item was no longer as its user saw it, so that the server did something else, and says what. */
export const isOvertaken = ({ outcome }: OutboxEntry): boolean =>
  Boolean(outcome?.json.isOvertaken ?? outcome?.json.quantityRaised)

/** Returns the validation error for an addition's text, which is shown at the field; undefined if there is none. */
export const findQuickEntryFieldError = ({ json }: OutboxEntryOutcome): string | undefined =>
  (json.fields as { entry?: string } | undefined)?.entry

/** Returns what the page expects of an addition's first few lines that meet listed rows. */
export const listExpectedRemarks = (rows: readonly EnteredNameAndAmount[] = []): string[] =>
  rows
    .flatMap(({ type, expected }) => (expected?.remark ? (rows.length > 1 ? `${type} — ` : '') + expected.remark : []))
    .slice(0, 3)

/** Builds the id that a new item has until a server assigns one, from its entry's idempotency key and its line. */
export const createTemporaryItemId = (key: string, lineIndex: number): string => `${key}_${lineIndex}`

export const isTemporaryItemId = (id: string): boolean => id.includes('_')

/** Returns the ids of the items that an outbox entry changes. */
export function getOutboxEntryItemIds({ action, fields, after = [], rows = [] }: OutboxEntry): string[] {
  const { done, open, id, step, base, when, was = '', artigos = '', confirm = '' } = fields
  const references = [
    done,
    open,
    id,
    step,
    base,
    when,
    ...rows.map(({ expected }) => expected?.before?.id),
    ...was.split(','),
    ...artigos.split(','),
    ...confirm.split(','),
    /^artigo\/([^/]+)/.exec(action)?.[1]
  ]
  return [...references.flatMap(text => text?.replace(/[:=].*/, '') || []), ...after.map(row => row.id)]
}
