// An entry can refer to an earlier one that has no response yet: `KEY` stands for the version of its change, and `KEY_0` for
// the id of the first item that it adds.

import { stemItemName } from '../../src/model/names/stems.ts'
import { foldCaseAndAccents } from '../../src/shared/text.ts'
import { type AddedItemResult, getOutboxEntryItemIds, getOutboxEntryListVersion, type OutboxEntry } from './entry.ts'
import { getRowStatesToUndoEntry } from './optimistic-row-states.ts'

export const refersToOutboxEntry = ({ action, fields }: OutboxEntry, key: string): boolean =>
  [action, ...Object.values(fields)].some(value => value.includes(key))

/**
 * Returns the folded names of an entry's items. An addition that the page could not parse has whole lines as names, so
 * quantities and shops are cut off.
 */
const getItemNames = ({ name, rows = [], before = [], after = [], fields }: OutboxEntry): string[] =>
  [name, fields.product_type, ...rows.map(row => row.type), ...[...before, ...after].map(row => row.name)].flatMap(
    (text = '') => foldCaseAndAccents(text.replace(/^[\d\s.,]+|@.*/g, '')) || []
  )

const normalizeWords = (text: string): string => ` ${stemItemName(text.replace(/[^\p{L}\p{M}]+/gu, ' '))} `

/** The server merges items by name, so an addition concerns every item that its text names. */
const mentionsSameItem = ({ fields }: OutboxEntry, other: OutboxEntry): boolean => {
  const text = fields.entry ?? fields.linhas
  return text !== undefined && getItemNames(other).some(name => normalizeWords(text).includes(normalizeWords(name)))
}

/** A merge also changes rows that it does not name. */
const isMerge = ({ action }: OutboxEntry): boolean => action === 'juntar'

/** `/carrinho` is another path to one of the account's lists. */
const mayShareList = (a: OutboxEntry, b: OutboxEntry): boolean =>
  a.list === b.list || [a.list, b.list].includes('/carrinho')

/** Whether two outbox entries may concern the same item, so that `later` must not be sent first. */
export const mustFollowOutboxEntry = (later: OutboxEntry, earlier: OutboxEntry): boolean =>
  refersToOutboxEntry(later, earlier.key) ||
  getOutboxEntryItemIds(later).some(id => getOutboxEntryItemIds(earlier).includes(id)) ||
  (mayShareList(later, earlier) &&
    ([later, earlier].some(isMerge) || mentionsSameItem(later, earlier) || mentionsSameItem(earlier, later)))

const serializedParts = new WeakMap<OutboxEntry, string>()

/** Returns the parts of an entry that may hold references, as JSON. They are cached, as every outcome searches them. */
function serializeReferringParts(entry: OutboxEntry): string {
  const { action, fields, before, after, rows } = entry
  if (!serializedParts.has(entry)) serializedParts.set(entry, JSON.stringify({ action, fields, before, after, rows }))
  return serializedParts.get(entry) as string
}

/**
 * Replaces an entry's references to `parent`, which has its outcome or was discarded. Returns undefined if the entry
 * only undoes something that did not happen, and a rejected entry if its item cannot be identified.
 */
export function resolveOutboxEntryReferences(entry: OutboxEntry, parent: OutboxEntry): OutboxEntry | undefined {
  const { key, outcome, rows = [] } = parent
  const { fields } = entry
  const text = serializeReferringParts(entry)
  const allIds = (outcome?.json.ids ?? []) as (number | null)[]
  // The server may have split the text into other items than the page did.
  const ids = allIds.length === rows.length ? allIds : []
  if (!text.includes(key)) return fields.seen ? followAddedLine(entry, parent, ids) : entry
  const version = outcome?.isAccepted ? getOutboxEntryListVersion(parent) : undefined

  const undo = {
    ...entry,
    action: 'anular',
    fields: { version: String(version) },
    after: getRowStatesToUndoEntry(parent)
  }
  if (fields.version === key) return version === undefined ? undefined : undo
  if (fields.id?.startsWith(key) && !isExpectedRow(parent, ids, fields.id)) {
    const result = findLineOutcome(parent, fields.id)
    // An item that existed before must not be deleted. The addition may have taken it out of the basket, or given it a shop.
    if (result !== 'created' && version !== undefined && ids.length === 1) return undo
    if (result === 'merged') return { ...entry, refusal: '' }
    if (result !== 'created') return undefined
  }
  // No item has the version 0, so the server leaves it in the basket and reports that.
  const replace = (reference: string, line?: string) =>
    String(line === undefined ? (version ?? 0) : (ids[Number(line)] ?? reference))
  const resolved: OutboxEntry = {
    ...entry,
    ...JSON.parse(text.replace(new RegExp(`${key}(?:_(\\d+))?`, 'g'), replace))
  }
  if (!refersToOutboxEntry(resolved, key)) return withKnownSeenRow(resolved, parent, getOutboxEntryItemIds(entry))
  if (entry.action !== 'limpar') return { ...entry, refusal: '' }
  const resolvedItems = resolved.fields.was?.split(',').filter(item => !item.includes(key))
  return { ...resolved, fields: { ...resolved.fields, was: String(resolvedItems) } }
}

/**
 * Sends a change of a row on to the row that has got its author's earlier addition, if that is not the expected one. That
 * happens when a partner has bought the row meanwhile.
 */
function followAddedLine(entry: OutboxEntry, { rows = [] }: OutboxEntry, ids: readonly (number | null)[]): OutboxEntry {
  const [from] = getOutboxEntryItemIds(entry)
  const to = ids[rows.findIndex(({ expected }) => expected?.before?.id === from)]
  if (!to || String(to) === from) return entry
  const references = new RegExp(`("(?:done|open|id|step|when)":"|"action":"artigo/)${from}\\b`, 'g')
  return { ...entry, ...JSON.parse(serializeReferringParts(entry).replace(references, (_, start) => start + to)) }
}

/** Drops what an entry saw of an unsent row if that means nothing, because the page could not read the row's line. */
function withKnownSeenRow(entry: OutboxEntry, parent: OutboxEntry, ids: readonly string[]): OutboxEntry {
  const id = ids.find(other => other.startsWith(`${parent.key}_`))
  if (!id || parent.rows?.[Number(id.split('_')[1])]?.expected) return entry
  const { shown: _shown, seen: _seen, saw: _saw, ...fields } = entry.fields
  return { ...entry, fields }
}

/** Whether a line went into the listed row that the page had shown in its place, which it brought back from the basket. */
function isExpectedRow({ rows = [] }: OutboxEntry, ids: readonly (number | null)[], id: string): boolean {
  const line = Number(id.split('_')[1])
  return rows[line]?.expected?.before?.id === String(ids[line])
}

/** Returns the outcome of the line that a temporary id stands for. */
function findLineOutcome({ outcome }: OutboxEntry, id: string): AddedItemResult['outcome'] | undefined {
  if (!outcome?.isAccepted) return undefined
  const { rows } = outcome.json as { rows?: AddedItemResult[] }
  // The server may have read fewer lines than the page, so the item may have existed before.
  return rows?.[Number(id.split('_')[1])]?.outcome ?? 'merged'
}
