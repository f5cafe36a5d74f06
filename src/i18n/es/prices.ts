import type { Translations } from '../catalogue.ts'
import type { priceTexts as pt } from '../pt/prices.ts'

export const priceTexts: Translations<typeof pt> = {
  'price.js.sum': 'Cesta {basket} de {total}',
  'price.js.own': '{sum}, tu parte {own}',
  'price.js.unpriced': '{sum}, {count} sin precio',
  'price.js.each': '{price} la unidad',
  'price.js.forCount': '{amount} por {price}',
  'price.js.choices': 'El precio es',
  'price.js.choice.each': 'por unidad',
  'price.js.choice.all': 'en total',
  'price.js.choice.unit': 'por {unit}',
  'price.js.choice.amount': 'por {amount}',
  'price.automatic': 'automático',
  'price.eachHint': 'Con gramos o mililitros, «por unidad» es por kilo o litro.',
  'price.toBuy': 'Total {total}',
  'currency.guest': 'Los precios de esta lista están en {currency}. Escribe el precio en esa moneda.',
  'flash.price': 'Precio: {price}.',
  'flash.lastPrice': 'Último precio: {price}.',
  'flash.lastPrices': { one: '{count} lleva su último precio.', other: '{count} llevan su último precio.' }
}
