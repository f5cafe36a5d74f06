import type { FlashActionButton, FlashButtonLabel } from '../../../http/response/flash.ts'
import type { Language } from '../../../i18n/index.ts'
import { toContent } from '../../../lists/items/add/complete.ts'
import type { LabelledItems } from '../../../lists/items/buttons/labels.ts'
import type { DuplicateItem, NewItem } from '../../../lists/items/service.ts'
import { formatAmountLabel, formatItemQuantityLabel, isValidQuantity } from '../../../model/amounts/quantity.ts'
import { type Amount, addAmounts, areUnitsRelated } from '../../../model/amounts/units.ts'
import { FOLLOW_UP_BUTTON_TARGET } from '../../../model/items/follow-up-fields.ts'
import type { ItemPrice } from '../../../model/prices/price.ts'
import { decodeRow, joinNote } from '../../../model/row/columns.ts'
import { getFurtherAmounts, getRestatedAmount } from '../../../model/row/row.ts'
import { formatListAsText, type ItemToFormatAsText } from '../../../text/exports/format.ts'
import { formatLabelButtonValue, LABEL_BUTTON_TARGET } from '../forms/label-button.ts'
import { getComparedAmount, isAmountlessIngredient } from './add-message.ts'

type FollowUpItem = Pick<ItemToFormatAsText, 'name' | 'thousandths' | 'unit' | 'shop'> &
  Partial<ItemPrice> &
  Partial<Pick<NewItem, 'currency' | 'note'>>

/** The base path of the list that a follow-up button posts to, and the language of its text. */
export interface FollowUpButtonContext {
  base: string
  language: Language
}

/** Builds a button that adds items, replacing those in `replacedIds`. */
export function buildAddItemsButton(
  { base, language }: FollowUpButtonContext,
  label: FlashButtonLabel,
  items: readonly FollowUpItem[],
  replacedIds: readonly number[] = []
): FlashActionButton {
  const lines = items.map(({ name, thousandths, unit, shop, note = '', ...prices }) => ({
    // Only a typed price has a currency. Any other is the item's own, which it keeps or gets again as its last price.
    ...(prices.currency && { ...prices, currency: prices.currency }),
    name,
    thousandths,
    unit,
    shop,
    note,
    done: false
  }))
  const value = `${replacedIds.join()}:${formatListAsText(lines, language)}`
  return { ...label, path: `${base}/${FOLLOW_UP_BUTTON_TARGET.path}`, name: FOLLOW_UP_BUTTON_TARGET.field, value }
}

/** Builds the button that gives a listed item the amount that was entered. */
function buildSetAmountButton(
  { base, language }: FollowUpButtonContext,
  { completed, listed }: DuplicateItem
): FlashActionButton {
  const { thousandths, unit } = completed
  // Adding up may change the item's unit before the button is pressed.
  const value = `${listed.id}=${thousandths}${unit || listed.unit ? ` ${unit}` : ''}`
  const params = { amount: formatAmountLabel(thousandths, unit, language) }
  return { key: 'offer.quantity', params, path: `${base}/quantidade`, name: 'step', value }
}

/** Builds the buttons for items that are already on the list: one sets the entered amount, and one adds the amounts up. */
export function buildDuplicateButtons(
  context: FollowUpButtonContext,
  allDuplicates: readonly DuplicateItem[]
): FlashActionButton[] {
  // A line with only a shelf price has no amount to add, and neither has `salt to taste`.
  const duplicates = allDuplicates.filter(
    item => areUnitsRelated(item.completed.unit, item.listed.unit) && !isAmountlessIngredient(item)
  )
  const [only, second] = duplicates
  if (!only) return []
  const items = duplicates.map(({ completed, listed: { name, shop } }) => {
    const { thousandths, unit } = completed
    const row = decodeRow(toContent(completed))
    const note = joinNote(
      { words: '', restated: getRestatedAmount(row), further: getFurtherAmounts(row) },
      context.language
    )
    return { name, shop, thousandths, unit, note }
  })
  const addUp = (label: FlashButtonLabel) => buildAddItemsButton(context, label, items)
  const format = ({ thousandths, unit }: Amount) => formatItemQuantityLabel(thousandths, unit, context.language)
  if (items.every(item => format(item) === '')) return [addUp({ key: second ? 'offer.each' : 'offer.one' })]
  if (second) return [addUp({ key: 'offer.sums' })]
  if (format(only.completed) === format(getComparedAmount(only)))
    return [addUp({ key: 'offer.amount', params: { amount: format(only.completed) } })]
  const sum = addAmounts(only.listed, only.completed)
  const amount = formatAmountLabel(sum.thousandths, sum.unit, context.language)
  return [
    buildSetAmountButton(context, only),
    ...(isValidQuantity(sum.thousandths) ? [addUp({ key: 'offer.sum', params: { amount } })] : [])
  ]
}

/**
 * Builds the button that replaces the items just added with the alternative parse of their line: several items, or one.
 */
export const buildAlternativeParseButton = (
  context: FollowUpButtonContext,
  items: readonly FollowUpItem[],
  replacedIds: readonly number[]
) =>
  buildAddItemsButton(
    context,
    items.length === 1 ? { key: 'offer.isOne' } : { key: 'offer.isMany', params: { count: items.length } },
    items,
    replacedIds
  )

/** Builds the button that makes unknown headings the shops of their items. Returns undefined if there are none. */
export function buildLabelsToShopsButton(
  base: string,
  groups: readonly LabelledItems[]
): FlashActionButton | undefined {
  if (groups.length === 0) return undefined
  const { path, field } = LABEL_BUTTON_TARGET
  const value = formatLabelButtonValue(groups)
  return { key: 'offer.shop', params: { count: groups.length }, path: `${base}/${path}`, name: field, value }
}

/** Builds the button that removes the automatically filled-in shop from a new item. */
export const buildClearAutofilledShopButton = (
  context: FollowUpButtonContext,
  item: NewItem,
  replacedIds: readonly number[]
) => buildAddItemsButton(context, { key: 'list.anywhere' }, [{ ...item, shop: '' }], replacedIds)
