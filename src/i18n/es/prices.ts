import type { Translations } from '../catalogue.ts'
import type { priceTexts as pt } from '../pt/prices.ts'

export const priceTexts: Translations<typeof pt> = {
  'price.js.sum': 'Cesta {basket} de {total}',
  'price.js.unpriced': '{sum}, {count} sin precio',
  'price.js.each': '{price} la unidad',
  'price.js.forCount': '{amount} por {price}',
  'price.js.per': 'Por cantidad',
  'price.js.perUnit': 'Por ({unit})',
  'price.toBuy': 'Total {total}',
  'price.hint': 'Por unidad, kilo o litro.',
  'price.perHint': 'Si lo dejas en blanco, el precio es por unidad.',
  'price.perUnitHint': 'En {unit}. Si lo dejas en blanco, el precio es por {amount}.',
  'currency.guest': 'Los precios de esta lista están en {currency}. Escribe el precio en esa moneda.',
  'flash.price': 'Precio: {price}.',
  'flash.lastPrice': 'Último precio: {price}.',
  'flash.lastPrices': { one: '{count} lleva su último precio.', other: '{count} llevan su último precio.' }
}
