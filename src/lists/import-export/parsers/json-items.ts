import { findAisleByLabel } from '../../aisles/labels.ts'
import { getItemFieldSpec, POST_V1_ITEM_FIELD_KEYS } from '../../items/fields.ts'
import { getRowQuantityInThousandths, parseUnitField, QUANTITY_SCALE } from '../../items/quantity.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../quick-entry/entries.ts'
import { parseItemLine } from '../../quick-entry/line.ts'
import type { ImportExportItem, ListData } from '../types.ts'
import { type ImportCollector, MAX_IMPORT_VALUE_LENGTH } from './collector.ts'

/** Parses imported JSON items that use our own field names. */

export type JsonObject = Record<string, unknown>

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
export const filterJsonObjects = (value: unknown): JsonObject[] =>
  Array.isArray(value) ? value.filter(isJsonObject) : []
export const firstStringOrNumberAsText = (...values: unknown[]): string => {
  const found = values.find(value => typeof value === 'string' || typeof value === 'number')
  return found === undefined ? '' : String(found).slice(0, MAX_IMPORT_VALUE_LENGTH)
}

export const joinItemNotes = (...notes: string[]): string => notes.filter(Boolean).join('\n')

export function collectImportedJsonItems(collector: ImportCollector, list: ListData, items: readonly unknown[]): void {
  for (const item of items) {
    if (collector.isFull()) return
    const parsed =
      typeof item === 'string' ? parseStringItem(item) : isJsonObject(item) ? parseItemObject(item) : undefined
    const excerpt = isJsonObject(item) ? Object.values(item).filter(isDisplayable).join(' ') : String(item ?? '')
    if (parsed) collector.addItem(list, parsed, excerpt, undefined, isJsonObject(item) ? pickLaterFields(item) : {})
    else collector.reportSkipped(excerpt, { key: 'file.noName' })
  }
}

/** Returns an item's later fields by their form names. The account's data export has them under their keys. */
const pickLaterFields = (item: JsonObject): JsonObject => ({
  ...Object.fromEntries(
    POST_V1_ITEM_FIELD_KEYS.map(key => {
      const { form, apiName } = getItemFieldSpec(key)
      return [form.field, item[apiName] ?? item[key] ?? undefined]
    })
  ),
  // Other programs have aisles of their own, which must not cost the item.
  aisle: findAisleByLabel(firstStringOrNumberAsText(item.aisle))
})

const isDisplayable = (value: unknown): boolean =>
  typeof value === 'number' || (typeof value === 'string' && value !== '')

function parseStringItem(line: string): ImportExportItem | undefined {
  const { value } = line.length > MAX_QUICK_ENTRY_LINE_LENGTH ? {} : parseItemLine(line)
  return value && { ...value, note: '' }
}

/**
 * Parses an item with the field names of the API, the legacy JSON or the database tables. If it has no quantity, its
 * name may contain one.
 */
function parseItemObject(item: JsonObject): ImportExportItem {
  const name = firstStringOrNumberAsText(item.name, item.type, item.tipo)
  const hasQuantity = [item.quantity, item.quantidade, item.thousandths].some(value => value !== undefined)
  const parsed = hasQuantity || item.unit !== undefined ? undefined : parseStringItem(name)
  const unit = parseUnitField(item.unit).value
  return {
    name,
    thousandths: parseThousandths(item),
    unit: unit ?? '',
    shop: firstStringOrNumberAsText(item.shop, item.local) || (parsed?.shop ?? ''),
    note: joinItemNotes(
      firstStringOrNumberAsText(item.note),
      unit === undefined ? firstStringOrNumberAsText(item.unit) : ''
    ),
    done: item.done === true || (item.doneAt ?? null) !== null || parsed?.done === true,
    ...(parsed && { name: parsed.name, thousandths: parsed.thousandths, unit: parsed.unit })
  }
}

function parseThousandths(item: JsonObject): number {
  const quantity = Number(item.quantity ?? item.quantidade ?? 1)
  const { thousandths } = item
  return typeof thousandths === 'number'
    ? getRowQuantityInThousandths({ quantity, thousandths })
    : Math.round(quantity * QUANTITY_SCALE)
}
