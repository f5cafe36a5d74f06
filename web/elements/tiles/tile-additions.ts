// Knows which products are on the list, and which of them tiles have added. It outlasts the sheet.

import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { parseStoredNeeds } from '../../../src/model/row/stored-needs.ts'
import { toShopsComparisonKey } from '../../../src/model/shops/shop-names.ts'
import { formatItemAsQuickEntry } from '../../../src/text/exports/format.ts'
import { createProductKey } from '../../../src/text/items/product-names.ts'
import {
  type AddedItemResult,
  createOutboxEntry,
  createTemporaryItemId,
  type EnteredNameAndAmount,
  getOutboxEntryListVersion,
  type OutboxEntry
} from '../../outbox/entry.ts'
import { parseQuantityLabel } from '../../outbox/optimistic-row-states.ts'
import { getInputLanguage, getPageLanguage } from '../../shared/texts.ts'
import { type EnteredItem, predictResults, predictRows } from '../entry/planned-rows.ts'
import type { ItemListElement } from '../list/item-list.ts'
import { type DisplayedItem, readDisplayedItem, readListVersion } from '../list/item-rows.ts'
import { readViewedShop } from '../list/viewed-shop.ts'

/**
 * `added`: a tile added the item, and may undo that. `changed`: a tile added it, but it was edited since. `listed`: it
 * got on the list in another way. A row that only recipes have asked for does not count.
 */
type TileState = 'absent' | 'added' | 'changed' | 'listed'

interface Addition {
  /** The entry, with its outcome once it has one. */
  entry: OutboxEntry
  /** Set once the list reflects the addition. Until then the product counts as listed. */
  isShown: boolean
  /** The item's row as the server first showed it. */
  firstRow?: DisplayedItem
}

/** Tiles and typed text have one rule for what is the same product: tinned tomatoes are not fresh ones. */
const toItemKey = createProductKey(toDistinctFormKey, getInputLanguage())

/** What a tile shows. `isForShop` is set if its product has tiles for other shops too. */
export type TileProduct = EnteredNameAndAmount & { isForShop?: boolean }

const toShopSuffix = (shop = ''): string => `\n@${toShopsComparisonKey(shop)}`

const toTileKey = ({ type, amount, shop, isForShop }: TileProduct): string =>
  toItemKey({ name: type, unit: parseQuantityLabel(amount).unit }) + (isForShop ? toShopSuffix(shop) : '')

/** The server rejects an undo after an edit of any other field of a new item. */
const EDITABLE_FIELDS = ['unit', 'note', 'price'] as const

const isNeededByHousehold = (row: DisplayedItem): boolean =>
  parseStoredNeeds(row.needs)?.needs.some(({ dish }) => !dish) ?? true

const findResult = ({ outcome }: OutboxEntry): AddedItemResult | undefined =>
  (outcome?.json.rows as AddedItemResult[] | undefined)?.[0]

/** Whether an item was edited after its addition. The response's quantity counts too: the first row may be newer. */
function isChanged({ entry, firstRow }: Addition, row: DisplayedItem): boolean {
  if (!firstRow) return false
  return (
    row.thousandths !== findResult(entry)?.thousandths || EDITABLE_FIELDS.some(field => row[field] !== firstRow[field])
  )
}

export class TileAdditions {
  private readonly list: ItemListElement
  /** By a tile's key, as are the other collections. */
  private readonly additions = new Map<string, Addition>()
  private openRows = new Map<string, DisplayedItem[]>()
  /** What is to buy, but has no row in this shop's view or on this page of a long list. */
  private elsewhere = new Set<string>()
  /** The list's version that `elsewhere` is from. */
  private elsewhereVersion = 0

  constructor(list: ItemListElement) {
    this.list = list
    list.addEventListener('items-changed', () => this.readList())
  }

  /** Whether the page may show only a part of the list. */
  get isListPartial(): boolean {
    return this.list.getAttribute('src')?.includes('?') === true || this.list.querySelector('[rel="next"]') !== null
  }

  /** Takes the products that a server reports as listed, for those that the page has no rows for. */
  setListedProducts(products: readonly TileProduct[], version: number): void {
    // Changes that wait in the outbox may have corrected this version's products.
    if (version === this.elsewhereVersion) return
    this.elsewhere = new Set(products.map(toTileKey))
    this.elsewhereVersion = version
    this.readList()
  }

  readList(): void {
    this.openRows = new Map()
    for (const row of this.list.querySelectorAll('li[data-item]')) {
      const item = readDisplayedItem(row)
      for (const key of [toItemKey(item), toItemKey(item) + toShopSuffix(item.shop)]) {
        this.elsewhere.delete(key)
        if (!item.isTicked && !row.matches('.going, .later'))
          this.openRows.set(key, [...(this.openRows.get(key) ?? []), item])
      }
    }
    const knownVersion = this.isListPartial ? this.elsewhereVersion : readListVersion(this.list)
    for (const [key, addition] of this.additions) {
      const version = getOutboxEntryListVersion(addition.entry) ?? Number.POSITIVE_INFINITY
      const row = this.findOwnRow(key, addition)
      addition.isShown ||= row !== undefined || knownVersion >= version
      if (row && readListVersion(this.list) >= version) addition.firstRow ??= row
      // It was bought, deleted or undone. If the product returns, that is another addition.
      if (addition.firstRow && !row) this.additions.delete(key)
    }
  }

  getState(product: TileProduct): TileState {
    const key = toTileKey(product)
    const addition = this.additions.get(key)
    const isListed = this.openRows.get(key)?.some(isNeededByHousehold) || this.elsewhere.has(key)
    if (!addition || !this.list.changes.findUndo(addition.entry)) return isListed ? 'listed' : 'absent'
    const row = this.findOwnRow(key, addition)
    if (row) return isChanged(addition, row) ? 'changed' : 'added'
    // The server rejects the undo if an item that this page cannot show was changed.
    if (!addition.isShown || this.elsewhere.has(key)) return 'added'
    return isListed ? 'listed' : 'absent'
  }

  isForRecipe(product: TileProduct): boolean {
    return (
      this.openRows
        .get(toTileKey(product))
        ?.some(({ needs }) => parseStoredNeeds(needs)?.needs.some(({ dish }) => dish)) ?? false
    )
  }

  /**
   * Adds a product through the outbox. Resolves like `ListUserActionHandler.submit`.
   * In a shop's view, it leaves out the usual shop that `text` names.
   */
  async add(text: string, row: TileProduct): Promise<OutboxEntry | undefined> {
    const key = toTileKey(row)
    const vista = readViewedShop()
    const item = { name: row.type, shop: row.shop ?? '', note: '', done: false, ...parseQuantityLabel(row.amount) }
    const [expected] = predictResults([item])
    const inView = vista !== undefined && { entry: formatItemAsQuickEntry(item, getPageLanguage()), vista }
    const content = {
      action: '',
      fields: { entry: text, loja: '', ...inView },
      name: row.type,
      rows: [{ ...row, expected }]
    }
    const addition = { entry: createOutboxEntry({ ...this.list.entryTarget, ...content }), isShown: false }
    this.additions.set(key, addition)
    const settled = await this.list.changes.submit(addition.entry)
    if (settled) addition.entry = settled
    // Another user added it first. The addition may still have given their item a shop.
    const isOwn = settled?.outcome?.isAccepted && findResult(settled)?.outcome !== 'present'
    if (!isOwn && this.additions.get(key) === addition) this.additions.delete(key)
    return settled
  }

  /** Returns the outbox's rows for *Same as last time*. */
  predictTrip(items: readonly EnteredItem[]): EnteredNameAndAmount[] {
    return predictRows(items)
  }

  /** Undoes a tile's addition, whether or not it was sent. */
  async undo(product: TileProduct): Promise<void> {
    const key = toTileKey(product)
    const addition = this.additions.get(key)
    this.additions.delete(key)
    this.elsewhere.delete(key)
    if (addition) await this.list.changes.findUndo(addition.entry)?.()
  }

  private findOwnRow(key: string, { entry }: Addition): DisplayedItem | undefined {
    const ids = [
      createTemporaryItemId(entry.key, 0),
      String(entry.outcome?.json.ids ?? entry.rows?.[0]?.expected?.before?.id)
    ]
    return this.openRows.get(key)?.find(({ id }) => ids.includes(id))
  }
}
