// Up to release 1.3, most buttons carried no version, and programs need not send one. These tests infer which change
// offered such a button. They are frozen: a new button carries its version, and gets no test here.

import type { ItemChange, ItemContent } from '../../changes/diff.ts'
import type { Item } from '../../changes/list-writer.ts'
import type { HistoryChange } from '../../history/queries.ts'
import type { ButtonPress, OfferTest } from './guard.ts'

export type ActorPress = ButtonPress & { actorId: number }
type ContentKey = keyof ItemContent

const setsAny = ({ after }: ItemChange, fields: readonly ContentKey[]): boolean =>
  fields.some(field => after?.[field] !== undefined)

/** An undo and a move bring an item that may have been edited before. */
const isCreation = ({ kind }: HistoryChange, { before }: ItemChange): boolean =>
  before === null && kind !== 'undo' && kind !== 'move'

/**
 * @param ids the items that the button names. No offer is older than any of them.
 * @param fields those that the button depends on. A client without an offer has seen them when it last set one.
 * @param isOffer tests one of the actor's changes, given its entries for these items
 */
const createOfferTest =
  (
    { actorId, isFromPage }: ActorPress,
    ids: ReadonlySet<number>,
    fields: readonly ContentKey[],
    isOffer: (change: HistoryChange, entries: ItemChange[]) => boolean
  ): OfferTest =>
  change => {
    const entries = change.detail.items.filter(({ id }) => ids.has(id))
    if (entries.some(entry => isCreation(change, entry))) return true
    if (change.accountId !== actorId) return false
    return isOffer(change, entries) || (!isFromPage && entries.some(entry => setsAny(entry, fields)))
  }

export const inferAmountOffer = (press: ActorPress, id: number): OfferTest =>
  createOfferTest(
    press,
    new Set([id]),
    ['thousandths', 'unit'],
    ({ detail }) => detail.present?.some(duplicate => duplicate.item.id === id) ?? false
  )

/** An addition offers to switch the basis, and so do the buttons that set the amount, the basis or any shop. */
const offersBasis = ({ kind }: HistoryChange, entry: ItemChange): boolean =>
  kind === 'add' ||
  (kind === 'edit' &&
    (setsAny(entry, ['thousandths', 'unit']) ||
      Object.keys(entry.after ?? {}).every(field => ['pricePer', 'priceFact', 'shop'].includes(field))))

export const inferBasisOffer = (press: ActorPress, id: number): OfferTest =>
  createOfferTest(press, new Set([id]), ['price', 'pricePer', 'unit'], (change, entries) =>
    entries.some(entry => offersBasis(change, entry))
  )

/** Whether an addition wrote a label into an item's note, or took the item out of the basket, where it may have kept one. */
function mayHaveLabelled({ before, after }: ItemChange, labels: readonly string[]): boolean {
  const [oldLines, newLines] = [before, after].map(content => new Set(content?.note?.split('\n')))
  return after?.doneAt === null || labels.some(label => newLines?.has(label) && !oldLines?.has(label))
}

export const inferLabelOffer = (press: ActorPress, ids: readonly number[], labels: readonly string[]): OfferTest =>
  createOfferTest(
    press,
    new Set(ids),
    [],
    ({ kind }, entries) => kind === 'add' && entries.some(entry => mayHaveLabelled(entry, labels))
  )

export const inferMergeOffer = (press: ActorPress, ids: readonly number[]): OfferTest =>
  createOfferTest(
    press,
    new Set(ids),
    ['name', 'shop', 'aisle', 'shelfPrice'],
    ({ kind }, entries) =>
      (kind === 'edit' || kind === 'move') && entries.some(entry => setsAny(entry, ['name', 'unit', 'shop']))
  )

export const inferReplacementOffer =
  (replaced: ReadonlyMap<number, Item>): OfferTest =>
  change =>
    change.detail.items.some(entry => replaced.has(entry.id) && isCreation(change, entry))

export const inferIncrementOffer =
  (press: ActorPress, names: ReadonlySet<string>, namesakes: ReadonlyMap<number, Item>): OfferTest =>
  (change, earlier) => {
    const { items, present = [] } = change.detail
    const entries = items.filter(({ id }) => names.has(earlier.get(id)?.name ?? namesakes.get(id)?.name ?? ''))
    // Only an outbox's duplicates are always recorded.
    if (!press.isFromPage && entries.some(entry => isCreation(change, entry))) return true
    const hasTicked = change.kind === 'tick' && entries.some(({ after }) => after?.doneAt)
    return change.accountId === press.actorId && (hasTicked || present.some(({ item }) => names.has(item.name)))
  }
