import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { Language, MessageDescriptor } from '../../../i18n/index.ts'
import { formatItemQuantityLabel } from '../../../lists/amounts/quantity.ts'
import type { LabelledItems } from '../../../lists/items/labels.ts'
import type { DuplicateItem, NewItem } from '../../../lists/items/service.ts'
import type { ItemPrice } from '../../../lists/prices/price.ts'
import { formatListAsText, type ItemToFormatAsText } from '../../../lists/quick-entry/format.ts'
import { formatLabelButtonValue, LABEL_BUTTON_TARGET } from '../forms/label-button.ts'

/** The route and the field to which a flash message's follow-up button posts the items that it adds. */
export const FOLLOW_UP_BUTTON_TARGET = { page: 'mais', field: 'linhas' }

/** The maximum size of a follow-up button's value, because its flash message has to fit into a cookie. */
const MAX_VALUE_BYTES = 1500

type FollowUpItem = Pick<ItemToFormatAsText, 'name' | 'thousandths' | 'unit' | 'shop'> &
  Partial<ItemPrice> &
  Partial<Pick<NewItem, 'currency' | 'note'>>

/** The base path of the list that a follow-up button posts to, and the language of its text. */
export interface FollowUpButtonContext {
  base: string
  language: Language
}

/** Builds a button that adds items, replacing those in `replacedIds`. Returns undefined if the items do not fit. */
export function buildAddItemsButton(
  { base, language }: FollowUpButtonContext,
  label: MessageDescriptor,
  items: readonly FollowUpItem[],
  replacedIds: readonly number[] = []
): FlashActionButton | undefined {
  const lines = items.map(({ name, thousandths, unit, shop, note = '', price = null, pricePer = null, currency }) => ({
    name,
    thousandths,
    unit,
    shop,
    // Only a typed price has a currency. Any other is the item's own, which it keeps or gets again as its last price.
    ...(currency && { price, pricePer, currency }),
    note,
    done: false
  }))
  const value = `${replacedIds.join()}:${formatListAsText(lines, language)}`
  return Buffer.byteLength(JSON.stringify(value)) > MAX_VALUE_BYTES
    ? undefined
    : { ...label, path: `${base}/${FOLLOW_UP_BUTTON_TARGET.page}`, name: FOLLOW_UP_BUTTON_TARGET.field, value }
}

/**
 * Parses the value of a follow-up button into the ids to replace and the lines to add. Returns undefined if it is
 * malformed.
 */
export function parseFollowUpButtonValue(value: string): { ids: string[]; text: string } | undefined {
  const [, ids = '', text] = /^([\d,]*):(.+)$/s.exec(value) ?? []
  return text === undefined ? undefined : { ids: ids.split(',').filter(Boolean), text }
}

/**
 * Builds the button for items that are already on the list: it adds more of them, or sets the quantity that was
 * entered.
 */
export function buildAddMoreOfItemButton(
  context: FollowUpButtonContext,
  duplicates: readonly DuplicateItem[]
): FlashActionButton | undefined {
  const items = duplicates.map(({ requested: { thousandths }, item: { name, unit, shop } }) => ({
    name,
    thousandths,
    unit,
    shop
  }))
  const [only, second] = duplicates
  if (!only || second) return buildAddItemsButton(context, { key: 'offer.each' }, items)
  const { requested, item } = only
  const amount = formatItemQuantityLabel(requested.thousandths, item.unit, context.language)
  if (amount === '') return buildAddItemsButton(context, { key: 'offer.one' }, items)
  if (requested.thousandths === item.thousandths)
    return buildAddItemsButton(context, { key: 'offer.amount', params: { amount } }, items)
  const value = `${item.id}=${requested.thousandths}`
  return { key: 'offer.quantity', params: { amount }, path: `${context.base}/quantidade`, name: 'step', value }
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
  const { page, field } = LABEL_BUTTON_TARGET
  const value = formatLabelButtonValue(groups)
  return { key: 'offer.shop', params: { count: groups.length }, path: `${base}/${page}`, name: field, value }
}

/** Builds the button that removes the automatically filled-in shop from a new item. */
export const buildClearAutofilledShopButton = (
  context: FollowUpButtonContext,
  item: NewItem,
  replacedIds: readonly number[]
) => buildAddItemsButton(context, { key: 'list.anywhere' }, [{ ...item, shop: '' }], replacedIds)
