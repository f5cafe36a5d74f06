import { QUANTITY_SCALE } from '../../../model/amounts/quantity.ts'
import { centsToDecimal, getDefaultPricePer } from '../../../model/prices/price.ts'
import { joinItemNotes } from '../../../text/reader.ts'
import { type ImportCollector, MAX_FILE_LISTS } from '../collector.ts'
import { filterJsonObjects, isJsonObject, type JsonObject, jsonValueToText } from './members.ts'

/** Converts the formats that the names of their members do not explain to `{ "lists": [{ "items": [] }] }`. */

type JsonList = JsonObject & { items: unknown[] }

/** Returns JSON of any other format unchanged. */
export function convertKnownFormat(root: JsonObject, collector: ImportCollector): JsonObject {
  const lists = fromKoffan(root) ?? fromKitchenOwl(root, collector) ?? fromGrocy(root, collector) ?? fromAccount(root)
  return lists ? { lists } : root
}

/** An uncertain item gets a question mark in its note, as Koffan shows it. */
function fromKoffan({ app, data }: JsonObject): JsonList[] | undefined {
  if (app !== 'koffan' || !isJsonObject(data)) return undefined
  const toItems = (section: JsonObject) =>
    filterJsonObjects(section.items).map(({ name, description, completed, uncertain, section_name }) => {
      const note = joinItemNotes(jsonValueToText(description), uncertain === true ? '?' : '')
      return { name, category: section_name ?? section.name, note, completed }
    })
  const toList = ({ name, sections }: JsonObject) => ({ name, items: filterJsonObjects(sections).flatMap(toItems) })
  const toTemplate = ({ name, items }: JsonObject) => ({ name, isTemplate: true, items: toItems({ items }) })
  return [...filterJsonObjects(data.lists).map(toList), ...filterJsonObjects(data.templates).map(toTemplate)]
}

/** A KitchenOwl export has only the names of the lists and, separately, all known products and recipes. */
function fromKitchenOwl({ shoppinglists }: JsonObject, collector: ImportCollector): JsonList[] | undefined {
  if (!Array.isArray(shoppinglists) || shoppinglists.some(name => typeof name !== 'string')) return undefined
  collector.reportSkipped('KitchenOwl', { key: 'file.onlyNames' })
  return shoppinglists.slice(0, MAX_FILE_LISTS + 1).map(name => ({ name, items: [] }))
}

/** Returns whether the items are the products that KitchenOwl knows, which are not to be bought. */
export function isProductCatalogue({ recipes, items }: JsonObject): boolean {
  const products = filterJsonObjects(items)
  const isProduct = (product: JsonObject) => Object.keys(product).every(key => /^(?:name|icon|category)$/.test(key))
  return products.every(isProduct) && products.some(product => Array.isArray(recipes) || 'icon' in product)
}

function getItemsOfList(lists: Map<unknown, JsonList>, id: unknown): unknown[] {
  const list = lists.get(id) ?? { items: [] }
  lists.set(id, list)
  return list.items
}

/** Grocy's `shopping_list` has product ids, and `uihelper_shopping_list` also has their names. */
function fromGrocy(root: JsonObject, collector: ImportCollector): JsonList[] | undefined {
  const rows = filterJsonObjects(root.items)
  if (rows.length === 0 || !rows.every(row => 'shopping_list_id' in row)) return undefined
  const lists = new Map<unknown, JsonList>()
  for (const row of rows) {
    const items = getItemsOfList(lists, row.shopping_list_id)
    const [name, note, amount, id] = [row.product_name, row.note, row.amount, row.product_id].map(jsonValueToText)
    const { default_shopping_location_name: shop, product_group_name: category, done } = row
    const quantity = Number(amount) || 1
    const unit = quantity > 1 ? (row.qu_name_plural ?? row.qu_name) : row.qu_name
    if (name || (note && !row.product_id)) items.push({ name, quantity, unit, shop, note, category, done })
    else collector.reportSkipped(`${amount} × ${id} ${note}`, { key: 'file.onlyNumbers' })
  }
  return [...lists.values()]
}

/** In an account's data export, items refer to their list by its id, which is 0 for the first list. */
function fromAccount(root: JsonObject): JsonList[] | undefined {
  const rows = filterJsonObjects(root.lists)
  if (!Array.isArray(root.items) || !rows.some(({ id }) => id !== undefined)) return undefined
  const lists = new Map<unknown, JsonList>()
  // A deleted list has no items.
  for (const { id, name, isTemplate, currency, firstOf, putAwayAt } of rows.filter(({ removedAt }) => !removedAt))
    lists.set(typeof firstOf === 'number' ? 0 : id, {
      name,
      isTemplate: Boolean(isTemplate),
      isArchived: Boolean(putAwayAt),
      currency,
      items: []
    })
  for (const item of root.items) {
    const row = isJsonObject(item) ? item : { listId: 0 }
    getItemsOfList(lists, row.listId).push('thousandths' in row ? fromStoredPrice(row) : item)
  }
  return [...lists.values()]
}

/** Converts a table row's cents and thousandths to the API's numbers. */
const fromStoredPrice = ({ price, pricePer, shelfPrice, ...row }: JsonObject): JsonObject => ({
  ...row,
  price: typeof price === 'number' ? centsToDecimal(price) : null,
  shelfPrice: typeof shelfPrice === 'number' ? centsToDecimal(shelfPrice) : null,
  pricePer: (typeof pricePer === 'number' ? pricePer : getDefaultPricePer(jsonValueToText(row.unit))) / QUANTITY_SCALE
})
