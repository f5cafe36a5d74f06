import { MAX_IMPORT_LINES } from '../../../model/limits.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../../../model/prices/currency.ts'
import { hasVisibleCharacters } from '../../../shared/text.ts'
import { createKnownPlaces, namesAisle } from '../../../text/outline/headings.ts'
import { toOptionalLayoutMember } from '../../file-layout.ts'
import type { FileLayout, ImportParseOptions, ListData } from '../../types.ts'
import type { ImportCollector, ListFlags } from '../collector.ts'
import { collectJsonItem, findNameKind, hasItemDetails, type ItemGroup, joinValues, toKeyedItems } from './items.ts'
import { parseJsonLayout } from './layout.ts'
import {
  findJsonMemberKind,
  isJsonObject,
  type JsonMemberKind,
  type JsonObject,
  jsonValueToText,
  parseJsonCurrency,
  pickJsonMembers
} from './members.ts'

/** Collects the lists of any JSON, in which items may be grouped by list, shop and category, in any order. */

/** What the name of a group of items is. */
type GroupRole = 'list' | 'shop' | 'category' | 'label'

/** A member that holds items, or groups of them. */
interface Branch {
  key: string
  value: unknown[] | JsonObject
  /** Set if the key is a heading such as `Lidl`, and not a word such as `items`. */
  isHeading?: boolean
  /** The role of the groups inside, if the member's name shows it. */
  role?: GroupRole
  isDone?: boolean
  /** Set if neither the name nor the content shows that these are things to buy: `"shared_with": ["ana"]`. */
  isUnsure?: boolean
}

interface Context extends ItemGroup {
  /** Gets its `data` on first use, so that an object around other lists does not become one. */
  list: ListFlags & { name: string; layout?: FileLayout; data?: ListData }
}

const BRANCH_KINDS: Partial<Record<JsonMemberKind, Partial<Branch>>> = {
  items: {},
  open: {},
  envelope: {},
  done: { isDone: true },
  doneItems: { isDone: true },
  lists: { role: 'list' },
  shops: { role: 'shop' },
  categories: { role: 'category' }
}
/** How deep items are searched for. */
const MAX_DEPTH = 12
/** Matches the names of members that programs generate, such as Home Assistant's `todo.shopping_list`. */
const GENERATED_NAME = /^[a-z_]+\.\w+$/

const isUngrouped = ({ list, shop, category, label }: Context): boolean => !list.name && !shop && !category && !label
const isItemLike = (value: unknown) => typeof value === 'string' || findNameKind(pickJsonMembers(value))
const isDetailedItem = (value: unknown) => hasItemDetails(pickJsonMembers(value)) && isItemLike(value)

/** Returns the keys of the members that have a value, but are neither a branch nor recognised. */
function findUnknownKeys(object: JsonObject, branches: readonly Branch[]): string[] {
  const used = new Set(branches.map(({ key }) => key))
  const isEmpty = (value: unknown) => value instanceof Object && Object.keys(value).length === 0
  return Object.keys(object).filter(key => !used.has(key) && !findJsonMemberKind(key) && !isEmpty(object[key]))
}

const enter = (context: Context, role: GroupRole, name: string, flags?: ListFlags): Context => ({
  ...context,
  [role]: role === 'list' ? { name, ...flags } : name
})

export function collectJsonLists(root: JsonObject, collector: ImportCollector, options: ImportParseOptions): void {
  const { expectedCurrency = FALLBACK_CURRENCY } = options
  const foundBranches = new Map<unknown, Branch>()
  const places = createKnownPlaces(options)
  const findPlaceRole = (name: string) =>
    places.isShop(name) ? 'shop' : namesAisle(name, places) ? 'category' : undefined

  /** Returns undefined if a member holds no items. */
  function toBranch(key: string, value: unknown, depth: number): Branch | undefined {
    const kind = findJsonMemberKind(key)
    if (kind === 'noteText' && typeof value === 'string')
      return { key, value: value.split('\n', MAX_IMPORT_LINES).filter(hasVisibleCharacters) }
    if (typeof value !== 'object' || kind === 'unrelated' || depth > MAX_DEPTH) return undefined
    // The German `Artikel` is also a plural.
    const plural = kind === 'name' && Array.isArray(value) ? 'items' : kind
    const branch = (plural && BRANCH_KINDS[plural]) ?? { isHeading: true, isUnsure: !findPlaceRole(key) }
    const isInnerGroup = (inner: unknown) => isJsonObject(inner) && isGroup(inner, depth + 1)
    if (isJsonObject(value)) {
      if (isInnerGroup(value)) return { ...branch, key, value, isUnsure: false }
      const items = toKeyedItems(value, !branch.isUnsure && kind !== 'envelope')
      return items && { ...branch, key, value: items }
    }
    if (!Array.isArray(value) || (branch.role && !value.some(isInnerGroup))) return undefined
    if (!branch.isHeading || value.some(isDetailedItem)) return { ...branch, key, value, isUnsure: false }
    return value.some(inner => isItemLike(inner) || isInnerGroup(inner)) ? { ...branch, key, value } : undefined
  }

  /** Keeps what it finds, because each group above a member asks again. */
  function findBranch(key: string, value: unknown, depth: number): Branch | undefined {
    const branch = foundBranches.get(value) ?? toBranch(key, value, depth)
    if (branch && typeof value === 'object') foundBranches.set(value, branch)
    return branch
  }

  /** Returns an object's branches. Unsure ones alone do not count beside other data, as in a configuration file. */
  function findBranches(object: JsonObject, depth = 0): Branch[] {
    const branches = Object.keys(object).flatMap(key => findBranch(key, object[key], depth) ?? [])
    return branches.every(({ isUnsure }) => isUnsure) && findUnknownKeys(object, branches).length > 0 ? [] : branches
  }

  /** An object with a name is an item, unless a member such as `items` or `Dairy` shows otherwise. */
  function isGroup(object: JsonObject, depth = 0): boolean {
    const members = pickJsonMembers(object)
    const isNamed = members.name !== undefined || (findNameKind(members) && hasItemDetails(members))
    if (!isNamed) return findBranches(object, depth).length > 0
    return Object.entries(object).some(([key, value]) => {
      if (value === members.envelope) return !hasItemDetails(members) && Array.isArray(value) && value.some(isItemLike)
      const branch = findBranch(key, value, depth)
      return branch?.isHeading ? !hasItemDetails(members) && findPlaceRole(key) : branch
    })
  }

  /** Reports the members that are left out although they may hold items. */
  function reportLeftOut(object: JsonObject, branches: readonly Branch[], skipped: readonly Branch[]): void {
    const unknown = findUnknownKeys(object, branches).filter(key => object[key] instanceof Object)
    const texts = [...skipped.map(({ key }) => key), ...unknown].map(key => `${key}: ${joinValues(object[key])}`)
    if (texts.length > 0) collector.reportSkipped(texts.join('; '), { key: 'file.aside' })
  }

  function openList({ list, currency }: Context): ListData {
    list.data ??= collector.addList(list.name, list)
    if (list.layout) list.data.layout ??= list.layout
    if (currency) list.data.currency ??= resolveCurrency(currency, expectedCurrency)
    return list.data
  }

  function collectArray(values: readonly unknown[], context: Context, role?: GroupRole): void {
    if (values.length === 0 && !context.shop && !context.category && !context.label) openList(context)
    for (const value of values) {
      if (collector.isFull()) return
      if (isJsonObject(value) && isGroup(value)) collectGroup(value, context, role)
      else {
        collectJsonItem(collector, openList(context), value, context)
        // A bare name may be that of a group after all.
        if (isJsonObject(value) && !isDetailedItem(value)) reportLeftOut(value, [], [])
      }
    }
  }

  /** Applies a group's own members: its name, and the shop, category and currency of its items. */
  function enterGroup(object: JsonObject, outer: Context, role?: GroupRole): Context {
    const members = pickJsonMembers(object)
    const getText = (value: unknown) => (Array.isArray(value) ? '' : jsonValueToText(value))
    const context = {
      ...outer,
      shop: getText(members.shop) || outer.shop,
      category: getText(members.category ?? members.aisle) || outer.category,
      currency: parseJsonCurrency(members.currency) || outer.currency
    }
    // A member such as `lista` names the list if it does not hold its items.
    const isTitle = ([key, value]: [string, unknown]) => findJsonMemberKind(key) === 'items' && value === getText(value)
    const name = getText(members.listName ?? members.name ?? members.label ?? Object.entries(object).find(isTitle)?.[1])
    const isList = role ? role === 'list' : Array.isArray(object.items) && isUngrouped(context)
    if (name === '' && !isList) return context
    const nameRole = role ?? findPlaceRole(name) ?? (outer.list.name ? 'category' : 'list')
    return enter(context, nameRole, name, {
      isTemplate: object.isTemplate === true,
      isArchived: object.isArchived === true
    })
  }

  /**
   * @param role that of the group's name, if known
   * @param headingRole that of the headings among its members, if known
   */
  function collectGroup(object: JsonObject, outer: Context, role?: GroupRole, headingRole?: GroupRole): void {
    const context = enterGroup(object, outer, role)
    if (Array.isArray(object.items) && isJsonObject(object.settings))
      Object.assign(context.list, toOptionalLayoutMember(parseJsonLayout(object.settings, collector)))
    const found = findBranches(object)
    const hasItems = found.some(({ isHeading }) => !isHeading)
    // Beside the items, an unsure member is more likely to be about the list, unless it looks like a heading.
    const isSkipped = ({ key, isUnsure }: Branch) =>
      object.isTrashed === true || (hasItems && isUnsure && !/^\p{Lu}/u.test(key))
    reportLeftOut(object, found, found.filter(isSkipped))
    const branches = found.filter(branch => !isSkipped(branch))
    const categories = branches.filter(({ key, isHeading }) => isHeading && findPlaceRole(key) === 'category')
    const guessRole = (heading: string): GroupRole => {
      if ((branches.length === 1 && isUngrouped(context)) || !/\p{L}/u.test(heading)) return 'list'
      if (context.shop || context.label || 2 * categories.length >= branches.length) return 'category'
      collector.reportWarning(heading, { key: 'doubt.js.label' })
      return 'label'
    }
    for (const { key, value, isHeading, role: innerRole, isDone } of branches) {
      if (collector.isFull()) return
      let inner = isDone ? { ...context, done: true } : context
      if (isHeading && GENERATED_NAME.test(key)) inner = enter(inner, 'list', '')
      else if (isHeading) inner = enter(inner, headingRole ?? findPlaceRole(key) ?? guessRole(key), key)
      if (Array.isArray(value)) collectArray(value, inner, innerRole)
      else collectGroup(value, inner, inner === context && !context.list.name ? 'list' : undefined, innerRole)
    }
  }

  const { name, quantity } = pickJsonMembers(root)
  const isItem = name !== undefined && quantity !== undefined
  const group = findBranches(root).length > 0 ? root : { items: isItem ? [root] : toKeyedItems(root, false) }
  collectGroup(group, { list: { name: '' }, shop: '', category: '', currency: '', expectedCurrency, places }, 'list')
}
