// The members by which an item in a JSON export behaves like the original after an import.

import { isValidQuantity, toThousandths } from '../model/amounts/quantity.ts'
import { parseUnitField } from '../model/amounts/standard-units.ts'
import { subtractAmounts, sumAmounts } from '../model/amounts/sums.ts'
import { type Amount, isOnePiece } from '../model/amounts/units.ts'
import { withItemFieldDefaults } from '../model/items/fields.ts'
import { toAmountJson, toNeedsJson } from '../model/items/needs-json.ts'
import { withRowFacts } from '../model/items/new-rows.ts'
import { itemFieldsForm } from '../model/items/schema.ts'
import { MAX_FURTHER_AMOUNTS, MAX_NEEDS_PER_ROW } from '../model/limits.ts'
import { centsToJson, computeRowTotal, parsePriceField } from '../model/prices/price.ts'
import { decodeRow, encodeRow, fitsColumns, type RowFacts, splitNote, toWrittenRow } from '../model/row/columns.ts'
import { setTotal, withTotal } from '../model/row/edit.ts'
import { getQuantity, getTotal, hasOpenNeed, listDishNeeds, type Need, type Price } from '../model/row/row.ts'
import { isJsonObject, type JsonObject } from './parsers/json/members.ts'
import type { ImportExportItem } from './types.ts'

const PRICE_KINDS: readonly Price['kind'][] = ['rate', 'amount', 'pack', 'familyPack', 'sum']

const toDetailsJson = ({ restated, words, wasOpen }: Need) => ({
  ...(restated && { restated: toAmountJson(restated) }),
  ...(words?.length && { words }),
  ...(wasOpen && { wasOpen })
})

/** Returns `needs`, and only where they say more than the other members: `needDetails`, `words` and `statedPrice`. */
export function toRowJson(item: ImportExportItem): object {
  const row = decodeRow(withRowFacts(withItemFieldDefaults(item), { ...item, isPriceGuessed: true }))
  const details = row.needs.map(toDetailsJson)
  const { price } = row
  return {
    needs: toNeedsJson(row),
    ...(details.some(detail => Object.keys(detail).length > 0) && { needDetails: details }),
    ...(splitNote(item.note).words !== row.note && { words: row.note }),
    ...(item.priceFact &&
      price &&
      !price.isGuessed && {
        statedPrice: { price: centsToJson(price.cents), kind: price.kind, ...toAmountJson(price.buys) }
      })
  }
}

function parseAmount(json: unknown): Amount | undefined {
  if (!isJsonObject(json) || typeof json.quantity !== 'number') return undefined
  const [thousandths = 0, { value: unit }] = [toThousandths(json.quantity), parseUnitField(json.unit)]
  return isValidQuantity(thousandths) && unit !== undefined ? { thousandths, unit } : undefined
}

function parseNeed(json: unknown, details: unknown): Need | undefined {
  if (!isJsonObject(json) || !Array.isArray(json.amounts) || json.amounts.length > MAX_FURTHER_AMOUNTS + 1)
    return undefined
  const amounts = json.amounts.flatMap(amount => parseAmount(amount) ?? [])
  const { recipe } = json
  const { restated, words, wasOpen } = isJsonObject(details) ? details : ({} as JsonObject)
  if (amounts.length < json.amounts.length) return undefined
  const need = { amounts: sumAmounts(amounts), restated: parseAmount(restated) }
  if (recipe === null) return { ...need, wasOpen: wasOpen === true || undefined }
  if (!isJsonObject(recipe) || typeof recipe.title !== 'string') return undefined
  // A title has the limits of a name.
  const title = String(itemFieldsForm.checkField('name', recipe.title).value ?? '')
  const id = typeof recipe.id === 'string' && /^[0-9a-f]{16}$/.test(recipe.id) ? recipe.id : undefined
  return { ...need, dish: { title, id }, words: Array.isArray(words) ? [...new Set(words.map(String))] : undefined }
}

function parsePrice(json: unknown): Price | undefined {
  if (!isJsonObject(json)) return undefined
  const [buys, kind] = [parseAmount(json), PRICE_KINDS.find(other => other === json.kind)]
  const { value: cents } = parsePriceField(json.price)
  return buys && kind && typeof cents === 'number' ? { cents, kind, buys } : undefined
}

/**
 * Returns the facts of an imported item, or undefined if its fields say everything. The quantity, note and price decide:
 * if someone has edited them in the file, the needs follow as after any edit.
 */
export function parseRowJson(json: JsonObject, imported: ImportExportItem): Partial<RowFacts> | undefined {
  if (!Array.isArray(json.needs) || json.needs.length === 0 || json.needs.length > MAX_NEEDS_PER_ROW) return undefined
  const details = Array.isArray(json.needDetails) ? json.needDetails : []
  const needs = json.needs.flatMap((need, index) => parseNeed(need, details[index]) ?? [])
  if (needs.length < json.needs.length) return undefined

  const item = withItemFieldDefaults(imported)
  const asked = { needs, note: '' }
  const isStated = !isOnePiece(item) || getQuantity(asked) !== undefined
  const note = splitNote(item.note, typeof json.words === 'string' ? json.words.split('\n', 1000) : [], isStated)
  const total = getTotal(toWrittenRow(isStated ? item : undefined, note))
  const isLowered = listDishNeeds(asked).length > 0 && subtractAmounts(total, getTotal(asked)).length === 0
  const edited =
    isLowered && !(isStated && hasOpenNeed(asked))
      ? withTotal(asked, total)
      : setTotal(asked, total, !isStated && hasOpenNeed(asked))
  const row = { ...edited, note: note.words, price: parsePrice(json.statedPrice) }
  if (!fitsColumns(row)) return undefined
  const columns = encodeRow(row, 'en')
  const priceFact = computeRowTotal(columns) === computeRowTotal(item) ? columns.priceFact : ''
  const facts = { needs: columns.needs, amountFact: columns.amountFact, priceFact }
  return Object.values(facts).some(Boolean) ? facts : undefined
}
