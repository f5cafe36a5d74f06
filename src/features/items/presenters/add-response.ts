import type { FastifyRequest } from 'fastify'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import type { FlashActionButton, FlashMessage } from '../../../http/response/flash.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import { type MessageDescriptor, translateMessage } from '../../../i18n/index.ts'
import { QUANTITY_SCALE } from '../../../lists/amounts/quantity.ts'
import { type Amount, convertQuantity } from '../../../lists/amounts/units.ts'
import type { LabelledItems } from '../../../lists/items/buttons/labels.ts'
import type { AddItemsResult, ChangeApplied, DuplicateItem, NewItem } from '../../../lists/items/service.ts'
import type { TextEntry } from '../../../lists/quick-entry/text-reader.ts'
import { buildItemsAddedMessage, describeDoubts, type QuickEntryParseInfo } from './add-message.ts'
import { buildPriceBasisButtons, describeAddedPrices } from './add-price-message.ts'
import {
  buildAlternativeParseButton,
  buildClearAutofilledShopButton,
  buildDuplicateButtons,
  buildLabelsToShopsButton,
  type FollowUpButtonContext
} from './follow-up-actions.ts'
import type { LegacyListJsonPresenter } from './legacy-list-json.ts'

/** More buttons would not fit beside Undo on a phone. */
export const MAX_BUTTONS = 3

export interface AddItemsInput extends QuickEntryParseInfo {
  items: readonly NewItem[]
  /** The shop filter of the page on which the items were entered. */
  shop?: string | undefined
}

type AddResult = (ChangeApplied<AddItemsResult> | { status: 'again'; again: readonly DuplicateItem[] }) & {
  /** The list's currency after the addition. */
  currency?: string
}

/**
 * Returns the additions, and the requested items with the defaults that the service filled in, such as their usual
 * shop.
 */
function resolveAdditions(result: AddResult, { items }: Pick<AddItemsInput, 'items'>) {
  const added: AddItemsResult =
    'items' in result ? result : { items: [], each: items.map(() => -1), again: result.again }
  const resolved = items.map((item, index) => {
    const { name, thousandths, unit, shop, pricePer = null } = added.completed?.[index] ?? item
    return { ...item, name, thousandths, unit, shop, pricePer }
  })
  return { added, resolved }
}

/** Returns the row id for each requested item, whether the row is new or already existed. */
const getItemIds = ({ items, each, again: duplicates = [] }: AddItemsResult): (number | null)[] =>
  each.map(
    (itemIndex, index) =>
      items[itemIndex]?.id ?? duplicates.find(duplicate => duplicate.index === index)?.item.id ?? null
  )

/** Whether the result is the replay of an addition that found no duplicates. */
const isPlainReplay = (result: AddResult): boolean => result.status === 'already' && result.again === undefined

/** Describes the row of each requested item, and whether it was created, merged or already on the list. */
const describeRows = ({ items, each, again: duplicates = [] }: AddItemsResult, resolved: readonly NewItem[]) =>
  resolved.map(({ name, thousandths, unit, done = false }, index) => {
    const existing = duplicates.find(duplicate => duplicate.index === index)?.item
    const added = items[each[index] ?? -1]
    const row = { name, thousandths, unit, ...(existing ?? added?.row ?? added?.after) }
    const outcome = existing ? 'present' : added?.merged === false ? 'created' : 'merged'
    const { price, pricePer } = added?.after ?? {}
    return {
      name: row.name,
      thousandths: row.thousandths,
      unit: row.unit,
      ...(typeof price === 'number' && { price, pricePer }),
      isTicked: added?.row ? added.row.doneAt !== null : done,
      outcome
    }
  })

export const hasStatedAmount = ({ thousandths, unit }: Amount): boolean => thousandths !== QUANTITY_SCALE || unit !== ''

/** Whether the user wrote a quantity that the item on the list does not have. */
const isQuantityDropped = ({ requested, item }: DuplicateItem): boolean =>
  convertQuantity(requested.thousandths, requested.unit, item.unit) !== item.thousandths && hasStatedAmount(requested)

/**
 * Builds the message that reports what happened to each requested item, or that a retried request was already applied.
 */
export function describeAddItemsResult(
  request: FastifyRequest,
  result: AddResult,
  input: AddItemsInput
): MessageDescriptor {
  const doubts = describeDoubts(input.parsed?.doubts ?? [])
  // The response to the first request may have been lost.
  if (isPlainReplay(result))
    return { key: 'flash.alreadyAdded', params: { type: input.items[0]?.name ?? '' }, also: doubts }
  const { added, resolved } = resolveAdditions(result, input)
  if (added.isShopCleared) return { key: 'flash.shopCleared', params: { type: resolved[0]?.name ?? '' } }
  const format = getPriceFormat(request, { currency: result.currency ?? '' })
  const message = buildItemsAddedMessage(resolved, added, format.language, input)
  return { ...message, also: [...(message.also ?? []), ...describeAddedPrices(resolved, added, format), ...doubts] }
}

/**
 * Builds the response to an addition: status, JSON body, and a flash message with an undo and any follow-up
 * buttons.
 */
export function buildAddItemsResponse(
  request: FastifyRequest,
  legacyListJson: LegacyListJsonPresenter,
  result: AddResult,
  input: AddItemsInput
) {
  const { base } = request.list
  const language = getRequestLanguage(request)
  const message = describeAddItemsResult(request, result, input)
  const { added, resolved } = resolveAdditions(result, input)
  const isNew = result.status === 'done'
  const quantityDropped = added.again?.some(isQuantityDropped) ?? false
  const format = getPriceFormat(request, { currency: result.currency ?? '' })
  const buttons = [
    ...buildDuplicateButtons({ base, language }, added.again ?? []),
    buildLabelsToShopsButton(base, findLabelledItems(added, input.parsed?.entries ?? [])),
    isPlainReplay(result) ? undefined : chooseFollowUpAction({ base, language }, added, resolved, input),
    // What a price buys depends on the amount, so that question comes first.
    ...(quantityDropped ? [] : buildPriceBasisButtons(base, resolved, added, format))
  ]
  const [action, ...moreActions] = buttons.filter(button => button !== undefined).slice(0, MAX_BUTTONS)
  const flash: FlashMessage = {
    kind: result.status === 'again' ? 'info' : 'success',
    ...message,
    ...(isNew && { undo: { path: `${base}/anular`, version: result.version } }),
    ...(action && { action }),
    ...(moreActions.length > 0 && { moreActions })
  }
  return {
    flash,
    status: isNew ? 201 : 200,
    json: {
      status: isNew ? 'added' : result.status,
      message: translateMessage(getRequestTranslator(request), message),
      ...('version' in result && { version: result.version }),
      ids: getItemIds(added),
      rows: describeRows(added, resolved),
      quantityDropped,
      ...(input.parsed?.doubts.length && { hasDoubts: true }),
      ...legacyListJson.getServedBy(request)
    }
  }
}

/** Groups the items by the unknown heading above them. It leaves out those whose line or existing row has a shop. */
function findLabelledItems(added: AddItemsResult, entries: readonly TextEntry[]): LabelledItems[] {
  const idsByLabel = new Map<string, number[]>()
  for (const [index, id] of getItemIds(added).entries()) {
    const { label, shop } = entries[index] ?? {}
    const listedShop = added.again?.find(duplicate => duplicate.index === index)?.item.shop
    if (label && id && !shop && !listedShop) idsByLabel.set(label, [...(idsByLabel.get(label) ?? []), id])
  }
  return Array.from(idsByLabel, ([label, ids]) => ({ label, ids }))
}

/** Chooses the button that corrects the parse of a line, or a filled-in shop. */
function chooseFollowUpAction(
  context: FollowUpButtonContext,
  { items, again: duplicates = [] }: AddItemsResult,
  resolved: readonly NewItem[],
  input: AddItemsInput
): FlashActionButton | undefined {
  const createdIds = items.filter(({ merged }) => !merged).map(({ id }) => id)
  if (createdIds.length === 0 || duplicates.length > 0) return undefined
  const { items: requested, parsed, shop = '' } = input
  const alternatives = parsed?.alternatives ?? []
  if (alternatives.length > 0)
    return buildAlternativeParseButton(
      context,
      alternatives.map(alternative => ({ ...alternative, shop: alternative.shop || shop })),
      createdIds
    )
  const [item] = resolved
  const hasUsualShop =
    resolved.length === 1 && requested[0]?.shop === '' && input.shop === undefined && item?.shop !== ''
  return item && hasUsualShop ? buildClearAutofilledShopButton(context, item, createdIds) : undefined
}
