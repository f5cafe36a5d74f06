import type { MessageKey } from '../../../i18n/index.ts'
import { joinItemNotes } from '../../quick-entry/text-reader.ts'
import type { ListData } from '../types.ts'
import type { ImportCollector } from './collector.ts'
import { collectImportedJsonItems } from './json-items.ts'
import { filterJsonObjects, type JsonObject, jsonValueToText } from './json-members.ts'

/** Parses the JSON exports of other applications. Their sections and categories are places within a shop, not shops. */

/** Either `read` on success, the key of an error message, or undefined if the format is not recognised. */
type ParseOutcome = 'read' | MessageKey | undefined

export const collectListsFromOtherAppJson = (root: JsonObject, collector: ImportCollector): ParseOutcome =>
  collectKoffanLists(root, collector) ?? collectKitchenOwlLists(root, collector) ?? collectGrocyLists(root, collector)

/** Maps a Koffan item to our field names. An uncertain item gets a question mark in its note, as Koffan shows it. */
const mapKoffanItem = ({ name, description, completed, uncertain }: JsonObject, section: unknown): JsonObject => ({
  name,
  category: section,
  note: joinItemNotes(jsonValueToText(description), uncertain === true ? '?' : ''),
  done: completed === true
})

function collectKoffanLists({ app, data }: JsonObject, collector: ImportCollector): ParseOutcome {
  if (app !== 'koffan') return undefined
  const { lists, templates } = (data ?? {}) as JsonObject
  for (const { name, sections } of filterJsonObjects(lists)) {
    const items = filterJsonObjects(sections).flatMap(section =>
      filterJsonObjects(section.items).map(item => mapKoffanItem(item, section.name))
    )
    collectImportedJsonItems(collector, collector.addList(jsonValueToText(name)), items)
  }
  for (const { name, items } of filterJsonObjects(templates)) {
    const mapped = filterJsonObjects(items).map(item => mapKoffanItem(item, item.section_name))
    collectImportedJsonItems(collector, collector.addList(jsonValueToText(name), true), mapped)
  }
  return 'read'
}

const KITCHENOWL_PRODUCT_MEMBERS = ['name', 'icon', 'category']

/**
 * Parses a KitchenOwl export, which has only the names of the lists and, separately, all known products and recipes.
 */
function collectKitchenOwlLists(
  { shoppinglists, recipes, items }: JsonObject,
  collector: ImportCollector
): ParseOutcome {
  if (!Array.isArray(shoppinglists) || shoppinglists.some(name => typeof name !== 'string')) {
    const products = filterJsonObjects(items)
    const areProducts =
      products.length > 0 &&
      products.every(product => Object.keys(product).every(key => KITCHENOWL_PRODUCT_MEMBERS.includes(key))) &&
      (Array.isArray(recipes) || products.some(product => 'icon' in product))
    return areProducts ? 'file.products' : undefined
  }
  for (const name of shoppinglists) if (!collector.isFull()) collector.addList(name)
  collector.reportSkipped('KitchenOwl', { key: 'file.onlyNames' })
  return 'read'
}

/**
 * Parses rows of Grocy's `shopping_list`, which has product ids, or `uihelper_shopping_list`, which also has product
 * names.
 */
function collectGrocyLists({ items }: JsonObject, collector: ImportCollector): ParseOutcome {
  const rows = filterJsonObjects(items)
  if (rows.length === 0 || !rows.every(row => 'shopping_list_id' in row)) return undefined
  const lists = new Map<unknown, ListData>()
  for (const row of rows) {
    const list = lists.get(row.shopping_list_id) ?? collector.addList('')
    lists.set(row.shopping_list_id, list)
    const { product_name, product_id, note, amount, done } = row
    const [name, ...notes] = [jsonValueToText(product_name), jsonValueToText(note)].filter(Boolean)
    if (name === undefined || (product_id && !product_name)) {
      collector.reportSkipped(
        joinItemNotes(`${jsonValueToText(amount)} × ${jsonValueToText(product_id)}`, jsonValueToText(note)),
        {
          key: 'file.onlyNumbers'
        }
      )
      continue
    }
    const item = {
      name,
      quantity: Number(amount) || 1,
      unit: Number(amount) > 1 ? (row.qu_name_plural ?? row.qu_name) : row.qu_name,
      shop: row.default_shopping_location_name,
      note: joinItemNotes(...notes),
      category: row.product_group_name,
      done: Number(done) === 1
    }
    collectImportedJsonItems(collector, list, [item])
  }
  return 'read'
}
