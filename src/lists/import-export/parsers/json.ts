import type { FileList, NotRead, ReadFile } from '../types.ts'
import { type Gathering, gathering } from './collector.ts'
import { addAll, isObject, type Json, objectsIn, text } from './json-items.ts'
import { listsOfApps } from './json-other-apps.ts'

/** Lists in our own JSON: what we write, what the API and `GET /carrinho/` answer, and the copy of all of an account's data. */

/** Undefined if the text is not JSON. */
export function readJson(whole: string): ReadFile | NotRead | undefined {
  const start = whole.trimStart()
  if (!/^[{[]/.test(start)) return undefined
  // `[Padaria]` and `[ ] leite` are lines.
  const isBroken = /^(?:\{|\[\s*[{"])/.test(start)
  if (isDeep(start)) return isBroken ? { why: { key: 'file.noLists' } } : undefined
  let json: unknown
  try {
    json = JSON.parse(start)
  } catch {
    return isBroken ? { why: { key: 'file.cutOff' } } : undefined
  }
  const root = Array.isArray(json) ? (hasItems(json[0]) ? { lists: json } : { items: json }) : json
  const gathered = gathering()
  if (!isObject(root)) return { why: { key: 'file.noLists' } }
  const refused = listsOfApps(root, gathered) ?? readOwn(root, gathered)
  return refused === 'read' ? gathered.result() : { why: { key: refused } }
}

/** Whether JSON is nested so deeply that parsing would be slow. Brackets in strings count, too; the limit leaves room for them. */
function isDeep(json: string): boolean {
  let depth = 0
  for (let at = 0; at < json.length && depth < MAX_DEPTH; at += 1) {
    const sign = json.charCodeAt(at)
    if (sign === 0x5b || sign === 0x7b) depth += 1
    else if (sign === 0x5d || sign === 0x7d) depth -= 1
  }
  return depth >= MAX_DEPTH
}
const MAX_DEPTH = 1000

const hasItems = (value: unknown): boolean => isObject(value) && Array.isArray(value.items)

/** Gathers the lists in our own formats, or returns why there are none. */
function readOwn(root: Json, gathered: Gathering): 'read' | 'file.noLists' {
  const lists = objectsIn(root.lists)
  const items = Array.isArray(root.items) ? root.items : undefined
  if (items && lists.some(({ id }) => id !== undefined)) return readCopy(lists, items, gathered)
  for (const list of lists) {
    if (!Array.isArray(list.items)) continue
    addAll(gathered, gathered.list(text(list.name), list.isTemplate === true), list.items)
  }
  if (items) addAll(gathered, gathered.list(text(root.name), root.isTemplate === true), items)
  // `GET /carrinho/` answers a long list in parts.
  if (typeof root.next === 'string') gathered.doubt(root.next, { key: 'file.part' })
  return items !== undefined || lists.some(hasItems) ? 'read' : 'file.noLists'
}

/** The copy of an account has its items apart, with the number of their list. The first list is 0 there. */
function readCopy(lists: readonly Json[], items: readonly unknown[], gathered: Gathering): 'read' {
  const byId = new Map<unknown, FileList>()
  for (const { id, name, isTemplate, firstOf, removedAt } of lists) {
    // What was on it is gone.
    if (removedAt) continue
    byId.set(typeof firstOf === 'number' ? 0 : id, gathered.list(text(name), Boolean(isTemplate)))
  }
  for (const item of items) {
    const id = isObject(item) ? item.listId : 0
    const list = byId.get(id) ?? gathered.list('')
    byId.set(id, list)
    addAll(gathered, list, [item])
  }
  return 'read'
}
