import { generateIdempotencyKey } from '../shared/idempotency-key.ts'
import type { JsonObject } from '../shared/request.ts'

/**
 * A user's action, stored as the form to post. It is pending until it has an `outcome` or a `refusal`. With a `refusal` it is
 * shown until the user dismisses it. With an `outcome` alone it is a receipt, which updates older copies of the list.
 *
 * Entries outlive releases, and tabs of different releases share them, so a member never changes its name or meaning.
 */
export interface OutboxEntry {
  /** Assigned by IndexedDB, in the order in which entries were stored. */
  id?: number
  /** The idempotency key. */
  key: string
  /** The id of the account that made it. */
  account: string
  /** It is posted to `list/action`, such as `/listas/7` and `marcar`. The action of an addition is empty. */
  list: string
  action: string
  fields: Record<string, string>
  /** What messages call it, usually the item's name. */
  name: string
  at: number
  /** A picture, sent under this name. */
  file?: { name: string; content: Blob }
  /** The lines of an addition, as the page read them. */
  rows?: EnteredRow[]
  /** The rows that it was aimed at, as the user saw them. Undo shows these again. */
  before?: RowChange[]
  /** Its effect on the rows, where `fields` do not tell. */
  after?: RowChange[]
  /** The first try failed or was slow, so `<outbox-state>` reports the outcome. */
  hasWaited?: boolean
  /** The tries that failed although the application was reachable. `reason` is empty if a proxy refused. */
  failures?: { count: number; at: number; reason: string }
  outcome?: EntryOutcome
  /** Why it was not done, or what the user has to decide. Empty if it was not sent, because its item was not added. */
  refusal?: string
}

export interface EnteredRow {
  type: string
  amount: string
}

/** What the server reports for each line of an addition. */
export interface AddedRow {
  name: string
  thousandths: number
  unit: string
  isTicked: boolean
  outcome: 'created' | 'merged' | 'present'
}

/** The state that a row is set to. Applying one twice does no harm, which matters when a response was lost. */
export interface RowChange {
  id: string
  name?: string
  thousandths?: number
  unit?: string
  isTicked?: boolean
  /** False also creates the row if the list lacks it. */
  isRemoved?: boolean
}

/** The application's response to an entry. */
export interface EntryOutcome {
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

export const isPendingEntry = ({ outcome, refusal }: OutboxEntry): boolean =>
  outcome === undefined && refusal === undefined

export const isReceipt = ({ outcome, refusal }: OutboxEntry): boolean => outcome !== undefined && refusal === undefined

/** The version of the change that the entry made; undefined if it has made none. */
export const getChangeVersion = ({ outcome }: OutboxEntry): number | undefined =>
  (outcome?.json.version ?? outcome?.json.change) as number | undefined

/** The error of an addition that concerns its text, and so belongs at the field. */
export const findTextError = ({ json }: EntryOutcome): string | undefined =>
  (json.fields as { entry?: string } | undefined)?.entry

/** A temporary id for a new item, until a server assigns one. */
export const createTemporaryId = (key: string, lineIndex: number): string => `${key}_${lineIndex}`

export const isTemporaryId = (id: string): boolean => id.includes('_')

/** The ids of the items that an entry changes. */
export function getAffectedItemIds({ action, fields, after = [] }: OutboxEntry): string[] {
  const { done, open, id, step, was = '' } = fields
  const references = [done, open, id, step, ...was.split(','), /^artigo\/(\d+)/.exec(action)?.[1]]
  return [...references.flatMap(text => text?.replace(/[:=].*/, '') || []), ...after.map(row => row.id)]
}
