import type { Translations } from '../catalogue.ts'
import type { priceTexts as pt } from '../pt/prices.ts'

export const priceTexts: Translations<typeof pt> = {
  'price.js.sum': 'Basket {basket} of {total}',
  'price.js.own': '{sum}, your part {own}',
  'price.js.unpriced': '{sum}, {count} without a price',
  'price.js.each': '{price} each',
  'price.js.forCount': '{amount} for {price}',
  'price.js.choices': 'The price is',
  'price.js.choice.each': 'each',
  'price.js.choice.all': 'for all',
  'price.js.choice.unit': 'per {unit}',
  'price.js.choice.amount': 'for {amount}',
  'price.automatic': 'automatic',
  'price.eachHint': 'With grams or millilitres, “each” means per kilo or litre.',
  'price.toBuy': 'Total {total}',
  'currency.guest': 'This list’s prices are in {currency}. Type the price in that currency.',
  'flash.price': 'Price: {price}.',
  'flash.lastPrice': 'Last price: {price}.',
  'flash.lastPrices': { one: '{count} got its last price.', other: '{count} got their last price.' }
}
