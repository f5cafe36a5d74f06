import type { Translations } from '../catalogue.ts'
import type { priceTexts as pt } from '../pt/prices.ts'

export const priceTexts: Translations<typeof pt> = {
  'price.js.sum': 'Basket {basket} of {total}',
  'price.js.unpriced': '{sum}, {count} without a price',
  'price.js.each': '{price} each',
  'price.js.forCount': '{amount} for {price}',
  'price.js.per': 'Per quantity',
  'price.js.perUnit': 'Per ({unit})',
  'price.toBuy': 'Total {total}',
  'price.hint': 'For one, or per kilo or litre.',
  'price.perHint': 'If left empty, the price is for one.',
  'price.perUnitHint': 'In {unit}. If left empty, the price is for {amount}.',
  'currency.guest': 'This list’s prices are in {currency}. Type the price in that currency.',
  'flash.price': 'Price: {price}.',
  'flash.lastPrice': 'Last price: {price}.',
  'flash.lastPrices': { one: '{count} got its last price.', other: '{count} got their last price.' }
}
