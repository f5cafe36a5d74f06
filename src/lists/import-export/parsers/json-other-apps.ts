import type { MessageKey } from '../../../i18n/index.ts'
import type { FileList } from '../types.ts'
import type { Gathering } from './collector.ts'
import { labelAsNote } from './headings.ts'
import { addAll, type Json, notesOf, objectsIn, text } from './json-items.ts'

/** Lists in the JSON of other programs. Their sections and categories say where in a shop to look: they are no shops. */

/** `read`, or why nothing was; undefined for JSON of nobody known. */
type Outcome = 'read' | MessageKey | undefined

export const listsOfApps = (root: Json, gathered: Gathering): Outcome =>
  fromKoffan(root, gathered) ?? fromKitchenOwl(root, gathered) ?? fromGrocy(root, gathered)

/** What Koffan is not sure of has a question mark there. */
const koffanItem = ({ name, description, completed, uncertain }: Json, section: unknown): Json => ({
  name,
  note: notesOf(labelAsNote(text(section)), text(description), uncertain === true ? '?' : ''),
  done: completed === true
})

function fromKoffan({ app, data }: Json, gathered: Gathering): Outcome {
  if (app !== 'koffan') return undefined
  const { lists, templates } = (data ?? {}) as Json
  for (const { name, sections } of objectsIn(lists)) {
    const items = objectsIn(sections).flatMap(it => objectsIn(it.items).map(item => koffanItem(item, it.name)))
    addAll(gathered, gathered.list(text(name)), items)
  }
  for (const { name, items } of objectsIn(templates)) {
    const all = objectsIn(items).map(item => koffanItem(item, item.section_name))
    addAll(gathered, gathered.list(text(name), true), all)
  }
  return 'read'
}

/** KitchenOwl exports what its lists are called, and apart from them all products and recipes that it knows. */
function fromKitchenOwl({ shoppinglists, recipes, items }: Json, gathered: Gathering): Outcome {
  if (!Array.isArray(shoppinglists)) {
    const areProducts = objectsIn(items).some(it => 'icon' in it || 'category' in it)
    return areProducts || Array.isArray(recipes) ? 'file.products' : undefined
  }
  for (const name of shoppinglists) gathered.list(text(name))
  gathered.unread('KitchenOwl', { key: 'file.onlyNames' })
  return 'read'
}

/** Rows of Grocy's `shopping_list`, which has numbers of products, or of `uihelper_shopping_list`, which has their names, too. */
function fromGrocy({ items }: Json, gathered: Gathering): Outcome {
  const rows = objectsIn(items)
  if (rows.length === 0 || !rows.every(row => 'shopping_list_id' in row)) return undefined
  const lists = new Map<unknown, FileList>()
  for (const row of rows) {
    const list = lists.get(row.shopping_list_id) ?? gathered.list('')
    lists.set(row.shopping_list_id, list)
    const { product_name, product_id, note, amount, done } = row
    const [name, ...notes] = [text(product_name), text(note)].filter(Boolean)
    if (name === undefined || (product_id && !product_name)) {
      gathered.unread(notesOf(`${text(amount)} × ${text(product_id)}`, text(note)), { key: 'file.onlyNumbers' })
      continue
    }
    const item = {
      name,
      quantity: Number(amount) || 1,
      unit: Number(amount) > 1 ? (row.qu_name_plural ?? row.qu_name) : row.qu_name,
      shop: row.default_shopping_location_name,
      note: notesOf(...notes, text(row.product_group_name)),
      done: Number(done) === 1
    }
    addAll(gathered, list, [item])
  }
  return 'read'
}
