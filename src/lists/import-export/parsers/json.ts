import type { ListData, ParsedFile, ParseFailure } from '../types.ts'
import { createImportCollector, type ImportCollector } from './collector.ts'
import { collectJsonItems, filterJsonObjects, isJsonObject, type JsonObject, pickText } from './json-items.ts'
import { collectOtherAppLists } from './json-other-apps.ts'

/** Lists in our own JSON: what we write, what the API and `GET /carrinho/` answer, and the copy of all of an account's data. */

/** Undefined if the text is not JSON. */
export function parseJsonLists(source: string): ParsedFile | ParseFailure | undefined {
  const trimmed = source.trimStart()
  if (!/^[{[]/.test(trimmed)) return undefined
  // `[Padaria]` and `[ ] leite` are lines.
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
  const outcome = collectOtherAppLists(root, collector) ?? collectOwnLists(root, collector)
  return outcome === 'read' ? collector.result() : { why: { key: outcome } }
}

/** Whether JSON is nested so deeply that parsing would be slow. Brackets in strings count, too; the limit leaves room for them. */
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

/** Gathers the lists in our own formats, or returns why there are none. */
function collectOwnLists(root: JsonObject, collector: ImportCollector): 'read' | 'file.noLists' {
  const lists = filterJsonObjects(root.lists)
  const items = Array.isArray(root.items) ? root.items : undefined
  if (items && lists.some(({ id }) => id !== undefined)) return collectAccountExport(lists, items, collector)
  for (const list of lists) {
    if (!Array.isArray(list.items)) continue
    collectJsonItems(collector, collector.addList(pickText(list.name), list.isTemplate === true), list.items)
  }
  if (items) collectJsonItems(collector, collector.addList(pickText(root.name), root.isTemplate === true), items)
  // `GET /carrinho/` answers a long list in parts.
  if (typeof root.next === 'string') collector.reportWarning(root.next, { key: 'file.part' })
  return items !== undefined || lists.some(hasItems) ? 'read' : 'file.noLists'
}

/** The copy of an account has its items apart, with the number of their list. The first list is 0 there. */
function collectAccountExport(
  lists: readonly JsonObject[],
  items: readonly unknown[],
  collector: ImportCollector
): 'read' {
  const byId = new Map<unknown, ListData>()
  for (const { id, name, isTemplate, firstOf, removedAt } of lists) {
    // What was on it is gone.
    if (removedAt) continue
    byId.set(typeof firstOf === 'number' ? 0 : id, collector.addList(pickText(name), Boolean(isTemplate)))
  }
  for (const item of items) {
    const id = isJsonObject(item) ? item.listId : 0
    const list = byId.get(id) ?? collector.addList('')
    byId.set(id, list)
    collectJsonItems(collector, list, [item])
  }
  return 'read'
}
