import type { ListData, ParsedFile, ParseFailure } from '../types.ts'
import { createImportCollector, type ImportCollector } from './collector.ts'
import {
  collectImportedJsonItems,
  filterJsonObjects,
  firstStringOrNumberAsText,
  isJsonObject,
  type JsonObject
} from './json-items.ts'
import { collectListsFromOtherAppJson } from './json-other-apps.ts'

/**
 * Parses our own JSON formats: list exports, responses of the API and `GET /carrinho/`, and the account's data export.
 */

/**
 * Parses the lists in a JSON object or array. Returns a failure for text that looks like one but is broken, and
 * undefined for any other text.
 */
export function parseJsonImport(source: string): ParsedFile | ParseFailure | undefined {
  const trimmed = source.trimStart()
  if (!/^[{[]/.test(trimmed)) return undefined
  // `[Padaria]` and `[ ] leite` are plain text, not broken JSON.
  const looksLikeJson = /^(?:\{|\[\s*[{"])/.test(trimmed)
  if (isTooDeep(trimmed)) return looksLikeJson ? { why: { key: 'file.noLists' } } : undefined
  let json: unknown
  try {
    json = JSON.parse(trimmed)
  } catch {
    return looksLikeJson ? { why: { key: 'file.cutOff' } } : undefined
  }
  const root = Array.isArray(json) ? (hasItems(json[0]) ? { lists: json } : { items: json }) : json
  const collector = createImportCollector()
  if (!isJsonObject(root)) return { why: { key: 'file.noLists' } }
  const outcome = collectListsFromOtherAppJson(root, collector) ?? collectOwnLists(root, collector)
  return outcome === 'read' ? collector.result() : { why: { key: outcome } }
}

/**
 * Returns whether JSON is nested so deeply that parsing would be slow. Brackets in strings are counted too; the limit
 * allows for them.
 */
function isTooDeep(json: string): boolean {
  let depth = 0
  for (let index = 0; index < json.length && depth < MAX_DEPTH; index += 1) {
    const code = json.charCodeAt(index)
    if (code === 0x5b || code === 0x7b) depth += 1
    else if (code === 0x5d || code === 0x7d) depth -= 1
  }
  return depth >= MAX_DEPTH
}
const MAX_DEPTH = 1000

const hasItems = (value: unknown): boolean => isJsonObject(value) && Array.isArray(value.items)

/** Collects the lists in our own formats. Returns `file.noLists` if there are none. */
function collectOwnLists(root: JsonObject, collector: ImportCollector): 'read' | 'file.noLists' {
  const lists = filterJsonObjects(root.lists)
  const items = Array.isArray(root.items) ? root.items : undefined
  if (items && lists.some(({ id }) => id !== undefined)) return collectAccountExport(lists, items, collector)
  for (const list of lists) {
    if (!Array.isArray(list.items)) continue
    collectImportedJsonItems(
      collector,
      collector.addList(firstStringOrNumberAsText(list.name), list.isTemplate === true),
      list.items
    )
  }
  if (items)
    collectImportedJsonItems(
      collector,
      collector.addList(firstStringOrNumberAsText(root.name), root.isTemplate === true),
      items
    )
  // `GET /carrinho/` paginates long lists.
  if (typeof root.next === 'string') collector.reportWarning(root.next, { key: 'file.part' })
  return items !== undefined || lists.some(hasItems) ? 'read' : 'file.noLists'
}

/**
 * Collects the lists of an account's data export, where items are separate and refer to their list by id. The first
 * list has the id 0 there.
 */
function collectAccountExport(
  lists: readonly JsonObject[],
  items: readonly unknown[],
  collector: ImportCollector
): 'read' {
  const byId = new Map<unknown, ListData>()
  for (const { id, name, isTemplate, firstOf, removedAt } of lists) {
    // A deleted list has no items.
    if (removedAt) continue
    byId.set(
      typeof firstOf === 'number' ? 0 : id,
      collector.addList(firstStringOrNumberAsText(name), Boolean(isTemplate))
    )
  }
  for (const item of items) {
    const id = isJsonObject(item) ? item.listId : 0
    const list = byId.get(id) ?? collector.addList('')
    byId.set(id, list)
    collectImportedJsonItems(collector, list, [item])
  }
  return 'read'
}
