import type { FastifyRequest } from 'fastify'
import { toAddedRowsJson } from '../../../http/response/added-rows.ts'
import type { Confirmation } from '../../../http/response/confirmation.ts'
import type { FlashActionButton } from '../../../http/response/flash.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import { appendMessages, type MessageDescriptor } from '../../../i18n/index.ts'
import type { Addition } from '../../../lists/items/add/types.ts'
import type { LabelledItems } from '../../../lists/items/buttons/labels.ts'
import type { AcceptedAddition, AddedItem } from '../../../lists/items/service.ts'
import { MAX_RECIPES_PER_LIST } from '../../../model/limits.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import type { TextEntry } from '../../../text/reader.ts'
import { buildOnlyHereButton } from '../forms/only-here-button.ts'
import { buildReplaceRecipeButton } from '../forms/replace-recipe-button.ts'
import { listOpenDoubts } from './add-doubts.ts'
import {
  buildItemsAddedMessage,
  describeDoubts,
  isQuantityDropped,
  joinFirstFew,
  type QuickEntryParseInfo,
  truncateName
} from './add-message.ts'
import { buildPriceBasisButtons, describeAddedPrices } from './add-price-message.ts'
import {
  buildAlternativeParseButton,
  buildClearAutofilledShopButton,
  buildDuplicateButtons,
  buildLabelsToShopsButton,
  type FollowUpButtonContext
} from './follow-up-actions.ts'
import type { LegacyListJsonPresenter } from './legacy-list-json.ts'

type AdditionInput = QuickEntryParseInfo & Pick<Addition, 'shop' | 'viewedShop'>

/** Builds the message that reports what happened to each requested item, or that a retry was already applied. */
export function describeAddition(
  request: FastifyRequest,
  result: AcceptedAddition,
  input: QuickEntryParseInfo
): MessageDescriptor {
  const { status, items, isShopCleared, unkept } = result
  const [first] = items
  const doubts = describeDoubts(listOpenDoubts(items, input.parsed))
  if (result.twin) doubts.unshift({ key: 'flash.recipeTwin', params: { title: truncateName(result.twin.title) } })
  if (unkept)
    doubts.unshift({ key: 'flash.notKept', params: { titles: joinFirstFew(unkept), max: MAX_RECIPES_PER_LIST } })
  // The response to the first request may have been lost, so duplicates and doubts are reported again.
  if (status === 'replayed' && items.every(item => item.status !== 'duplicate' && !item.otherShop))
    return { key: 'flash.alreadyAdded', params: { type: first?.requested.name ?? '' }, also: doubts }
  if (isShopCleared) return { key: 'flash.shopCleared', params: { type: first?.completed.name ?? '' } }
  const format = getPriceFormat(request, result)
  const message = buildItemsAddedMessage(items, format.language, input)
  return appendMessages(message, [...describeAddedPrices(items, format), ...doubts])
}

/** Returns the name or the line that the user should look at first, if there is any. */
function findAttentionText(items: readonly AddedItem[], doubts: readonly LineRemark[]): string | undefined {
  const duplicates = items.filter(item => item.status === 'duplicate')
  return (
    duplicates.find(isQuantityDropped)?.listed.name ??
    doubts.find(({ text }) => text)?.text ??
    items.find(({ otherShop }) => otherShop)?.completed.name ??
    duplicates[0]?.listed.name
  )
}

export function buildAdditionConfirmation(
  request: FastifyRequest,
  legacyListJson: LegacyListJsonPresenter,
  result: AcceptedAddition,
  input: AdditionInput
): Confirmation {
  const { status, items } = result
  const { base } = request.list
  const format = getPriceFormat(request, result)
  const context = { base, language: format.language }
  const isCreated = status === 'applied'
  const version = result.status === 'allDuplicates' ? undefined : result.version
  const duplicates = items.filter(item => item.status === 'duplicate')
  const quantityDropped = duplicates.some(isQuantityDropped)
  const doubts = listOpenDoubts(items, input.parsed)
  const basisButtons = buildPriceBasisButtons(base, items, format, doubts)
  return {
    message: describeAddition(request, result, input),
    kind: status === 'allDuplicates' ? 'info' : 'success',
    undoVersion: isCreated ? version : undefined,
    offeredVersion: result.status === 'allDuplicates' ? result.listVersion : result.version,
    buttons: [
      result.twin && buildReplaceRecipeButton(base, result.twin),
      ...buildDuplicateButtons(context, duplicates),
      ...basisButtons.doubted,
      buildLabelsToShopsButton(base, findLabelledItems(items, input.parsed?.entries ?? [])),
      isCreated && duplicates.length === 0 ? chooseCorrectionButton(context, items, input) : undefined,
      buildOnlyHereButton(base, items, input.viewedShop),
      // What a price buys depends on the amount, so that question comes first.
      ...(quantityDropped ? [] : basisButtons.others)
    ],
    isCreated,
    json: message => ({
      status: isCreated ? 'added' : status,
      message,
      version,
      ...toAddedRowsJson(items),
      quantityDropped,
      attention: result.unkept?.[0] ?? result.twin?.title ?? findAttentionText(items, doubts),
      ...(result.unkept && { hasUnkeptRecipes: true }),
      ...((doubts.length > 0 || result.twin) && { hasDoubts: true }),
      ...legacyListJson.getServedBy(request)
    })
  }
}

/** Groups the items by the unknown heading above them. It leaves out those whose line or existing row has a shop. */
function findLabelledItems(items: readonly AddedItem[], entries: readonly TextEntry[]): LabelledItems[] {
  const idsByLabel = new Map<string, number[]>()
  for (const [index, item] of items.entries()) {
    const { label, shop } = entries[index] ?? {}
    const hasShop = shop || (item.status === 'duplicate' && item.listed.shop)
    if (label && item.id && !hasShop) idsByLabel.set(label, [...(idsByLabel.get(label) ?? []), item.id])
  }
  return Array.from(idsByLabel, ([label, ids]) => ({ label, ids }))
}

/** Chooses the button that corrects the parse of a line, or a filled-in shop. */
function chooseCorrectionButton(
  context: FollowUpButtonContext,
  items: readonly AddedItem[],
  { parsed, shop }: AdditionInput
): FlashActionButton | undefined {
  const createdIds = [...new Set(items.flatMap(({ status, id }) => (status === 'created' ? id : [])))]
  if (createdIds.length === 0) return undefined
  const alternatives = (parsed?.alternatives ?? []).map(item => ({ ...item, shop: item.shop || (shop ?? '') }))
  if (alternatives.length > 0) return buildAlternativeParseButton(context, alternatives, createdIds)
  const [only, another] = items
  const hasUsualShop = !another && only?.requested.shop === '' && shop === undefined && only.completed.shop !== ''
  return hasUsualShop ? buildClearAutofilledShopButton(context, only.completed, createdIds) : undefined
}
