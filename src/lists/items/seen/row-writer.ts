// Writes the rows of one change step by step, and collects what the change has to record.

import { decodeRow, withRow } from '../../../model/row/columns.ts'
import { isSharedPrice } from '../../../model/row/pricing.ts'
import { isRecentPurchase } from '../../../model/row/recent-purchase.ts'
import type { Row } from '../../../model/row/row.ts'
import { NO_SNOOZES } from '../../../model/row/timing.ts'
import type { Db } from '../../../store/db.ts'
import {
  type ChangeDetail,
  combineItemChanges,
  type ItemChange,
  type ItemContent,
  type OvertakenItem
} from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type Item, type LockedList, toItemContent } from '../../changes/rows.ts'
import { historyQueries } from '../../history/queries.ts'
import { getProductKey } from '../../product-key.ts'
import { assertCapacity } from '../capacity.ts'
import { mergeRows } from '../merge.ts'
import { findNamesakeIds, readNewestFirst } from '../namesakes.ts'
import { copyExtrasOnMerge } from '../todo-extras.ts'

/** The most rows that one change tries to join with others. */
const MAX_JOINED_ROWS = 100

export class RowWriter {
  readonly tx: Db
  readonly list: LockedList
  readonly at: number
  readonly entries: ItemChange[] = []
  readonly overtaken: OvertakenItem[] = []
  /** @see ChangeDraft.otherBytes */
  otherBytes = 0
  readonly #needMoves: [number, number][] = []

  constructor(tx: Db, list: LockedList, at: number) {
    this.tx = tx
    this.list = list
    this.at = at
  }

  get detail(): ChangeDetail {
    return {
      items: combineItemChanges(this.entries),
      ...(this.#needMoves.length > 0 && { needMoves: this.#needMoves }),
      ...(this.overtaken.length > 0 && { overtaken: this.overtaken })
    }
  }

  /** Records that an item was found, although it may stay as it is. */
  mention(id: number): void {
    this.entries.push({ id, before: {}, after: {} })
  }

  withRow = (item: ItemContent, row: Row): ItemContent => withRow(toItemContent(item), row, this.list.language ?? 'en')

  async update(item: Item, content: ItemContent): Promise<Item> {
    this.entries.push(await listWriter.replace(this.tx, this.list, item, content))
    return { ...item, ...content }
  }

  async remove(item: Item): Promise<void> {
    this.entries.push(...(await listWriter.removeAll(this.tx, this.list, [item])))
  }

  /**
   * Adds a row for a need that comes from the item `fromId`.
   * @throws `Rollback` with status `full`
   */
  async addToBuy(fromId: number, need: ItemContent): Promise<Item> {
    const { tx, list } = this
    assertCapacity(await listWriter.count(tx, list), 1)
    const content = { ...need, ...NO_SNOOZES, uid: null, doneAt: null }
    const [id] = (await listWriter.add(tx, list, [content])) as [number]
    this.entries.push({ id, before: null, after: content })
    this.#needMoves.push([fromId, id])
    return (await listWriter.findByIds(tx, list, [id])).get(id) as Item
  }

  /** Like `addToBuy`, unless a row of the product can take the need in. */
  async mergeToBuy(fromId: number, need: ItemContent, preferredId: number | undefined): Promise<Item> {
    const rows = await this.#readToBuy([need], await this.#findNamesakeIds([need]))
    for (const row of rows.sort((a, b) => Number(b.id === preferredId) - Number(a.id === preferredId))) {
      const merged = this.#merge(row, need)
      if (!merged) continue
      this.#needMoves.push([fromId, row.id])
      return this.update(row, merged)
    }
    return this.addToBuy(fromId, need)
  }

  /** Merges a row into another, which keeps its id and its tick. Returns undefined if they have to stay apart. */
  async join(target: Item, source: Item): Promise<Item | undefined> {
    const merged = this.#merge(target, source)
    if (!merged) return undefined
    this.#needMoves.push([source.id, target.id])
    this.otherBytes += await copyExtrasOnMerge(this.tx, this.list.id, new Map([[source.id, target.id]]))
    const joined = await this.update(target, merged)
    await this.remove(source)
    return joined
  }

  /**
   * Joins each of these items, whose recent purchase was just cancelled, with the row to buy that its product has got
   * since the tick. Rows that were apart before it stay apart.
   * @param cancelled as they were in the basket
   */
  async joinCancelled(cancelled: readonly Pick<Item, 'id' | 'name' | 'unit' | 'doneAt'>[]): Promise<void> {
    const { tx, list } = this
    const recent = cancelled.filter(item => isRecentPurchase(item, this.at))
    if (recent.length === 0 || recent.length > MAX_JOINED_ROWS) return
    const ids = await this.#findNamesakeIds(recent)
    if (ids.every(id => recent.some(item => item.id === id))) return
    const rows = await this.#readToBuy(recent, ids)
    const others = new Set(rows.filter(({ version }) => version < list.version))
    const toKey = getProductKey(list.language)
    for (const { id, doneAt } of recent) {
      const target = rows.find(row => row.id === id) as Item
      for (const other of [...others].filter(row => toKey(row) === toKey(target))) {
        const isSinceTick = ((await historyQueries.findTime(tx, list.id, other.version)) ?? 0) >= Number(doneAt)
        if (isSinceTick && (await this.join(target, other)) && others.delete(other)) break
      }
    }
  }

  /** The parts of one need share its price, so one pack is not paid twice. */
  #merge(target: Item, source: ItemContent): ItemContent | undefined {
    const row = decodeRow(source)
    const added = isSharedPrice(decodeRow(target).price, row.price)
      ? this.withRow(source, { ...row, price: undefined })
      : source
    return mergeRows(toItemContent(target), { ...added, doneAt: target.doneAt }, this.list.language)
  }

  #findNamesakeIds(products: readonly Pick<Item, 'name'>[]): Promise<number[]> {
    const names = products.map(({ name }) => name)
    return findNamesakeIds(this.tx, this.list, names, this.list.language)
  }

  /** Reads those of these rows that are one of the products and still to buy, newest first. */
  async #readToBuy(products: readonly Pick<Item, 'name' | 'unit'>[], ids: readonly number[]): Promise<Item[]> {
    const { tx, list } = this
    const toKey = getProductKey(list.language)
    const keys = new Set(products.map(toKey))
    const items = await readNewestFirst(tx, list, ids)
    return items.filter(item => item.doneAt === null && keys.has(toKey(item)))
  }
}
