import { hasVisibleCharacters } from '../../../shared/text.ts'
import { findAisleByHeading } from '../../aisles/headings.ts'
import { MAX_IMPORT_LINES } from '../../limits.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../../prices/currency.ts'
import { createKnownShopCheck } from '../../quick-entry/headings.ts'
import type { ImportParseOptions, ListData } from '../types.ts'
import type { ImportCollector } from './collector.ts'
import { collectImportedJsonItems, hasItemDetails, hasItemName, type JsonItemDefaults } from './json-items.ts'
import {
  findJsonMemberKind,
  isJsonObject,
  type JsonMembers,
  type JsonObject,
  jsonValueToText,
  parseJsonCurrency,
  pickJsonMembers
} from './json-members.ts'
import { createJsonBranchFinder, type JsonBranch, type JsonGroupRole } from './json-structure.ts'

/** Collects the lists of any JSON, in which items may be grouped by list, shop and category, in any order. */

interface Context extends JsonItemDefaults {
  /** Creates the list on first use, so that an object around other lists does not become one. */
  getList: () => ListData
  hasListName: boolean
}

/** Matches the names of members that programs generate, such as Home Assistant's `todo.shopping_list`. */
const GENERATED_NAME = /^[a-z_]+\.\w+$/

/** Returns the text of a member such as `lista`, which names the list if it does not hold its items. */
const findListTitle = (object: JsonObject): string =>
  jsonValueToText(
    Object.entries(object).find(([key, value]) => typeof value === 'string' && findJsonMemberKind(key) === 'items')?.[1]
  )

/** Converts a Google Keep note without checkboxes to one with an item for each line. */
function withNoteLines(object: JsonObject): JsonObject {
  const { noteText } = pickJsonMembers(object)
  if (typeof noteText !== 'string') return object
  return { ...object, items: noteText.split('\n', MAX_IMPORT_LINES).filter(hasVisibleCharacters) }
}

export function collectJsonLists(
  root: JsonObject | unknown[],
  collector: ImportCollector,
  { shops = [], expectedCurrency }: ImportParseOptions
): void {
  const isShop = createKnownShopCheck(shops)
  const findBranches = createJsonBranchFinder(isShop)
  const findPlaceRole = (name: string) => (isShop(name) ? 'shop' : findAisleByHeading(name) && 'category')

  function startList(context: JsonItemDefaults, name: string, isTemplate = false): Context {
    let list: ListData | undefined
    return { ...context, hasListName: name !== '', getList: () => (list ??= collector.addList(name, isTemplate)) }
  }

  const enter = (context: Context, role: JsonGroupRole, name: string, isTemplate?: boolean): Context =>
    role === 'list' ? startList(context, name, isTemplate) : { ...context, [role]: name }

  function collectItems(values: readonly unknown[], context: Context): void {
    const list = context.getList()
    if (context.currency) list.currency ??= resolveCurrency(context.currency, expectedCurrency ?? FALLBACK_CURRENCY)
    collectImportedJsonItems(collector, list, values, context)
  }

  function collectArray(values: readonly unknown[], context: Context, role?: JsonGroupRole): void {
    if (values.length === 0 && !context.shop && !context.category) collectItems([], context)
    for (const value of values) {
      if (collector.isFull()) return
      const object = isJsonObject(value) ? withNoteLines(value) : undefined
      if (object && isGroup(object)) collectGroup(object, context, role)
      else collectItems([value], context)
    }
  }

  /** An element with a name is an item, unless a member such as `items` shows otherwise. */
  function isGroup(object: JsonObject): boolean {
    const members = pickJsonMembers(object)
    const isNamed = members.name !== undefined || (hasItemName(members) && hasItemDetails(members))
    const holdsItems = ({ heading, value }: JsonBranch) => heading === undefined && value !== members.envelope
    return findBranches(object).some(branch => !branch.isKeyed && (!isNamed || holdsItems(branch)))
  }

  /** Applies a group's own members: its name, and the shop, category and currency of its items. */
  function enterGroup(object: JsonObject, members: JsonMembers, outer: Context, role?: JsonGroupRole): Context {
    const getText = (value: unknown) => (Array.isArray(value) ? '' : jsonValueToText(value))
    const name = getText(members.listName ?? members.name ?? members.label) || findListTitle(object)
    const shop = getText(members.shop)
    const category = getText(members.category ?? members.aisle)
    const currency = parseJsonCurrency(members.currency)
    const context = { ...outer, ...(shop && { shop }), ...(category && { category }), ...(currency && { currency }) }
    const isTemplate = object.isTemplate === true
    const isNamelessList = role
      ? role === 'list'
      : Array.isArray(object.items) && !context.hasListName && !context.shop && !context.category
    if (name === '') return isNamelessList ? startList(context, '', isTemplate) : context
    return enter(context, role ?? findPlaceRole(name) ?? (outer.hasListName ? 'category' : 'list'), name, isTemplate)
  }

  /**
   * @param role that of the group's name, if known
   * @param headingRole that of the headings among its members, if known
   */
  function collectGroup(object: JsonObject, outer: Context, role?: JsonGroupRole, headingRole?: JsonGroupRole): void {
    if (object.isTrashed === true) {
      collector.reportSkipped(jsonValueToText(object), { key: 'file.aside' })
      return
    }
    const context = enterGroup(object, pickJsonMembers(object), outer, role)
    const branches = findBranches(object)
    const categoryCount = branches.filter(({ heading }) => heading && findPlaceRole(heading) === 'category').length
    const findHeadingRole = (heading: string): JsonGroupRole => {
      const isOnly = branches.length === 1 && !context.hasListName && !context.shop && !context.category
      if (isOnly || !/\p{L}/u.test(heading)) return 'list'
      return context.shop || 2 * categoryCount >= branches.length ? 'category' : 'shop'
    }
    for (const { value, heading, role: innerRole, isDone } of branches) {
      if (collector.isFull()) return
      let inner = isDone ? { ...context, done: true } : context
      if (heading !== undefined && GENERATED_NAME.test(heading)) inner = startList(inner, '')
      else if (heading !== undefined)
        inner = enter(inner, headingRole ?? findPlaceRole(heading) ?? findHeadingRole(heading), heading)
      if (Array.isArray(value)) collectArray(value, inner, innerRole)
      else collectGroup(value, inner, inner === context && !context.hasListName ? 'list' : undefined, innerRole)
    }
  }

  const context = startList({ expectedCurrency }, '')
  const object = Array.isArray(root) ? {} : withNoteLines(root)
  const members = pickJsonMembers(object)
  if (Array.isArray(root)) collectArray(root, context)
  else if (findBranches(object).length > 0) collectGroup(object, context, 'list')
  else if (members.name !== undefined && members.quantity !== undefined) collectItems([object], context)
}
