import { isLayoutDoubt } from '../../../http/request/column-choices.ts'
import type { Language, MessageDescriptor } from '../../../i18n/index.ts'
import { toContent } from '../../../lists/items/add/complete.ts'
import { type AddedItem, type DuplicateItem, listRowChanges, type RowChange } from '../../../lists/items/service.ts'
import { formatAmountLabel } from '../../../model/amounts/quantity.ts'
import { formatAmounts } from '../../../model/amounts/sums.ts'
import { type Amount, areUnitsRelated, convertQuantity, isOnePiece } from '../../../model/amounts/units.ts'
import { hasEnteredAmount } from '../../../model/items/new-rows.ts'
import { decodeRow, listShownAmounts } from '../../../model/row/columns.ts'
import { getTotal, hasOpenNeed, listDishNeeds } from '../../../model/row/row.ts'
import { isSnoozedAnywhere } from '../../../model/row/timing.ts'
import { pickShopSpelling, toShopsComparisonKey } from '../../../model/shops/shop-names.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { isolateBidi, truncate } from '../../../shared/text.ts'
import type { QuickEntryParseResult } from '../../../text/entries.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import { isRecipeFact } from '../../../text/recipes/outline.ts'
import { isInRecipe } from '../../../text/recipes/splitting.ts'
import { VOCABULARIES, withVocabulary } from '../../../text/words/vocabulary.ts'

/**
 * The maximum number of items that a flash message names. Long names are also shortened, because the message has to fit
 * into a cookie.
 */
const MAX_NAMED_ITEMS = 3
const MAX_NAME_LENGTH = 30

type AppliedItem = Extract<AddedItem, { status: 'created' | 'merged' }>

/** Such as `salt to taste`, which never adds up. */
export const isAmountlessIngredient = ({ completed }: AddedItem): boolean =>
  completed.dish !== undefined && !hasEnteredAmount(completed)

export const truncateName = (name: string): string => truncate(name, MAX_NAME_LENGTH)

/** Whether the item's amount should have become a further one of its row, which had no room for it. */
const isWithoutRoom = ({ completed, listed }: DuplicateItem): boolean =>
  !areUnitsRelated(completed.unit, listed.unit) && hasEnteredAmount(completed)

/** What the household enters is compared with its own share. */
export const getComparedAmount = ({ completed, listed }: DuplicateItem): Amount =>
  (!completed.dish && listed.own) || listed

/** Whether the user wrote a quantity that the item on the list does not have. */
export function isQuantityDropped(item: DuplicateItem): boolean {
  const [{ completed }, listed] = [item, getComparedAmount(item)]
  const thousandths = convertQuantity(completed.thousandths, completed.unit, listed.unit)
  if (isWithoutRoom(item) || listShownAmounts(toContent(completed)).length > 1) return true
  return !isOnePiece(completed) && thousandths !== listed.thousandths
}

const hasGainedShop = ({ before, after }: RowChange): boolean => before?.shop === '' && Boolean(after?.shop)
const wasUnticked = ({ before, after }: RowChange): boolean =>
  before !== null && typeof before.doneAt === 'number' && after?.doneAt === null

export interface QuickEntryParseInfo {
  /** Whether the items were entered as quick-entry text, in which case the message shows how they were parsed. */
  isQuick: boolean
  /** How that text was read. */
  parsed?: QuickEntryParseResult & { ok: true }
}

/** Builds the message after an addition, which reports what happened to each requested item. */
export function buildItemsAddedMessage(
  items: readonly AddedItem[],
  language: Language,
  { isQuick, parsed }: QuickEntryParseInfo
): MessageDescriptor {
  const duplicates = items.filter(item => item.status === 'duplicate')
  const applied = items.filter(item => item.status === 'created' || item.status === 'merged')
  const byRecipe = groupBy(applied, ({ requested }) => requested.dish?.title ?? '')
  const messages = Array.from(byRecipe, ([title, group]): MessageDescriptor => {
    const [only, another] = group as [AppliedItem, AppliedItem?]
    if (title === '')
      return another ? describeMultipleAdditions(group) : describeSingleAddition(only, language, isQuick)
    return { ...describeMultipleAdditions(group), key: 'flash.addedForRecipe', params: { count: group.length, title } }
  })
  if (duplicates.length > 0) messages.push(describeDuplicates(duplicates, language))
  messages.push(
    ...describeDroppedAmounts(duplicates, language),
    ...describeOtherShops(items),
    ...describeLostShops(items),
    ...describeTimings(items)
  )
  const note = isQuick && items.length === 1 && items[0]?.requested.note && items[0].change?.after?.note
  if (note) messages.push({ key: 'flash.note', params: { note: joinFirstFew(note.split('\n')) } })
  const leftOut = parsed ? listLeftOut(parsed) : []
  if (leftOut.length > 0) messages.push({ key: 'flash.left', params: { texts: joinFirstFew(leftOut) } })
  const [first, ...others] = messages.flatMap(({ also = [], ...message }) => [message, ...also]) as [
    MessageDescriptor,
    ...MessageDescriptor[]
  ]
  return { ...first, ...(others.length > 0 && { also: others }) }
}

/** Returns the ignored texts, without the title, headings, facts and link that make a text a recipe. */
function listLeftOut({ ignored, outline, recipes = [] }: QuickEntryParseResult & { ok: true }): string[] {
  const isFact = (text: string) => VOCABULARIES.some(language => withVocabulary(language, () => isRecipeFact(text)))
  const ofRecipes = outline.filter(line => {
    const recipe = recipes.find(range => isInRecipe(line, range))
    const isLink = recipe?.url && line.text.endsWith(recipe.url)
    return recipe && (line.kind === 'title' || line.kind === 'section' || isFact(line.text) || isLink)
  })
  return ignored.filter(text => !ofRecipes.some(line => line.text === text))
}

/** Explains the first doubt, and names the lines of the others. */
export function describeDoubts(doubts: readonly LineRemark[]): MessageDescriptor[] {
  // An unknown layout concerns every line.
  const messages: MessageDescriptor[] = doubts.some(isLayoutDoubt) ? [{ key: 'import.layout' }] : []
  const [first, ...others] = doubts.filter(doubt => !isLayoutDoubt(doubt))
  if (!first) return messages
  if (first.text) messages.push({ key: 'flash.doubt', params: { text: truncateName(first.text) } })
  const params = Object.entries(first.why.params ?? {}).map(([name, value]) => [
    name,
    typeof value === 'string' ? truncateName(value) : value
  ])
  messages.push({ key: first.why.key, params: Object.fromEntries(params) })
  const texts = joinFirstFew(others.flatMap(({ text }) => text || []))
  return texts ? [...messages, { key: 'flash.moreDoubts', params: { texts } }] : messages
}

/** Builds the message for items that were already on the list. */
function describeDuplicates(duplicates: readonly DuplicateItem[], language: Language): MessageDescriptor {
  const [only] = duplicates
  const also = describeGainedShops(listRowChanges(duplicates))
  if (duplicates.length > 1 || !only) {
    const names = joinFirstFew(duplicates.map(({ listed }) => listed.name))
    return { key: 'flash.againMany', params: { names }, also }
  }
  const { listed, completed } = only
  if (also.length === 0 && completed.shop === '' && listed.shop !== '') {
    also.push({ key: 'flash.keptShop', params: { shop: listed.shop } })
  }
  if (isOnePiece(completed)) return { key: 'flash.again', params: { type: listed.name }, also }
  const amount = formatAmountLabel(listed.thousandths, listed.unit, language)
  return { key: 'flash.againAmount', params: { type: listed.name, amount }, also }
}

/** Names the amounts that were not added. For a single duplicate, its buttons do that. */
function describeDroppedAmounts(duplicates: readonly DuplicateItem[], language: Language): MessageDescriptor[] {
  const dropped = duplicates.filter(duplicates.length > 1 ? isQuantityDropped : isWithoutRoom)
  if (dropped.length === 0) return []
  const texts = joinFirstFew(
    dropped.map(({ completed }) => `${formatAmounts([completed], language)} ${completed.name}`)
  )
  return [{ key: dropped.every(isWithoutRoom) ? 'flash.noRoom' : 'flash.notAdded', params: { texts } }]
}

function describeOtherShops(items: readonly AddedItem[]): MessageDescriptor[] {
  const texts = items.flatMap(({ completed, otherShop }) => (otherShop ? `${completed.name} @${otherShop}` : []))
  const shop = items.length === 1 && items[0]?.otherShop
  if (shop) return [{ key: 'flash.otherShop', params: { shop: truncateName(shop) } }]
  return texts.length > 0 ? [{ key: 'flash.otherShops', params: { texts: joinFirstFew(texts) } }] : []
}

function describeLostShops(items: readonly AddedItem[]): MessageDescriptor[] {
  const shops = listRowChanges(items).flatMap(({ before, after }) => (after?.shop === '' && before?.shop) || [])
  const params = { count: shops.length, shops: joinFirstShops(shops) }
  return shops.length > 0 ? [{ key: items.length > 1 ? 'flash.manyLostShop' : 'flash.lostShop', params }] : []
}

/** Names the items that are urgent now, and those that have come back from *Later*. */
function describeTimings(items: readonly AddedItem[]): MessageDescriptor[] {
  const describe = (key: 'flash.urgent' | 'flash.backFromLater', group: readonly AddedItem[]): MessageDescriptor[] =>
    group.length > 0 ? [{ key, params: { names: joinFirstFew(group.map(({ completed }) => completed.name)) } }] : []
  const returned = items.filter(
    ({ change }) => change?.before && isSnoozedAnywhere(change.before, Date.now()) && !wasUnticked(change)
  )
  return [
    ...describe(
      'flash.urgent',
      items.filter(({ requested }) => requested.urgent)
    ),
    ...describe('flash.backFromLater', returned)
  ]
}

/** Builds the sentence for items that had no shop and have one now. */
function describeGainedShops(changed: readonly RowChange[]): MessageDescriptor[] {
  const shops = changed.filter(hasGainedShop).map(({ after }) => after?.shop ?? '')
  const [shop] = shops
  if (shop === undefined) return []
  return [changed.length === 1 ? { key: 'flash.gotShop', params: { shop } } : describeManyGainedShops(shops)]
}

const describeManyGainedShops = (shops: readonly string[]): MessageDescriptor => ({
  key: 'flash.manyGotShop',
  params: { count: shops.length, shops: joinFirstShops(shops) }
})

/**
 * Returns the shop of the existing item that an addition without a shop was merged into; otherwise an empty string. The
 * message names that shop, because the user would not expect the addition there.
 */
const getMergedShop = ({ status, completed, change }: AppliedItem): string =>
  status === 'merged' && completed.shop === '' && !hasGainedShop(change) ? (change.row?.shop ?? '') : ''

/** Joins the first few distinct texts with middle dots, because they may contain commas. */
export function joinFirstFew(texts: readonly string[]): string {
  const unique = [...new Set(texts)]
  const named = unique.slice(0, MAX_NAMED_ITEMS).map(text => isolateBidi(truncateName(text)))
  return named.join(' · ') + (unique.length > MAX_NAMED_ITEMS ? ' …' : '')
}

/** Like `joinFirstFew`, but names a shop once, however its items spell it. */
export const joinFirstShops = (shops: readonly string[]): string =>
  joinFirstFew(
    Array.from(groupBy(shops, toShopsComparisonKey).values(), spellings => spellings.reduce(pickShopSpelling))
  )

function describeSingleAddition(item: AppliedItem, language: Language, isQuick: boolean): MessageDescriptor {
  const { status, completed, change } = item
  const content = change.row ?? { ...toContent(completed), ...change.after }
  // A row beside a recent purchase has that one's shop.
  const [{ shop }, { done }] = [status === 'created' ? content : completed, completed]
  const { name, thousandths, unit } = content
  if (!isQuick && status === 'created') return { key: 'flash.added', params: { type: name } }
  const amount = formatAmounts(listShownAmounts(content), language)
  const params = { type: name, amount, shop }
  const mergedShop = getMergedShop(item)
  const shopNotice: MessageDescriptor[] = mergedShop ? [{ key: 'flash.keptShop', params: { shop: mergedShop } }] : []
  if (done) return { key: 'flash.quickDone', params, also: shopNotice }
  if (status === 'created') {
    const isOne = isOnePiece({ thousandths, unit })
    if (shop === '') return { key: isOne ? 'flash.added' : 'flash.quick', params }
    return { key: isOne ? 'flash.addedAt' : 'flash.quickAt', params }
  }
  const also: MessageDescriptor[] = hasGainedShop(change)
    ? [{ key: 'flash.gotShop', params: { type: name, shop } }]
    : shopNotice
  const row = decodeRow(content)
  if (hasOpenNeed(row) && listDishNeeds(row).length > 0 && !wasUnticked(change))
    return {
      key: 'flash.addedBesideRecipe',
      params: { ...params, amount: formatAmounts(getTotal(row), language) },
      also
    }
  return { key: wasUnticked(change) ? 'flash.cameBack' : 'flash.merged', params, also }
}

function describeMultipleAdditions(items: readonly AppliedItem[]): MessageDescriptor {
  const also: MessageDescriptor[] = []
  const ticked = items.filter(({ requested }) => requested.done).length
  if (ticked > 0) also.push({ key: 'flash.manyDone', params: { count: ticked } })
  const merged = listRowChanges(items.filter(({ status }) => status === 'merged'))
  const addedUp = listRowChanges(
    items.filter(item => item.status === 'merged' && !isAmountlessIngredient(item) && !wasUnticked(item.change))
  )
  const returned = merged.filter(wasUnticked).length
  if (returned > 0) also.push({ key: 'flash.untickedMany', params: { count: returned } })
  if (addedUp.length > 0) also.push({ key: 'flash.manyMerged', params: { count: addedUp.length } })
  const shops = merged.filter(hasGainedShop).map(({ after }) => after?.shop ?? '')
  if (shops.length > 0) also.push(describeManyGainedShops(shops))
  const mergedShops = listRowChanges(items.filter(getMergedShop)).map(({ row }) => row?.shop ?? '')
  if (mergedShops.length > 0) {
    also.push({ key: 'flash.manyKeptShop', params: { count: mergedShops.length, shops: joinFirstShops(mergedShops) } })
  }
  return { key: 'flash.quickMany', params: { count: items.length }, ...(also.length > 0 && { also }) }
}
