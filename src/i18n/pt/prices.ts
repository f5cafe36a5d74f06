export const priceTexts = {
  'price.js.sum': 'Cesto {basket} de {total}',
  'price.js.own': '{sum}, a sua parte {own}',
  'price.js.unpriced': '{sum}, {count} sem preço',
  'price.js.each': '{price} cada',
  'price.js.forCount': '{amount} por {price}',
  'price.js.choices': 'O preço é',
  'price.js.choice.each': 'cada',
  'price.js.choice.all': 'no total',
  'price.js.choice.unit': 'por {unit}',
  'price.js.choice.amount': 'por {amount}',
  'price.automatic': 'automático',
  'price.eachHint': 'Com gramas ou mililitros, «cada» é por quilo ou litro.',
  'price.toBuy': 'Total {total}',
  'currency.guest': 'Os preços desta lista são em {currency}. Escreva o preço nessa moeda.',
  'flash.price': 'Preço: {price}.',
  'flash.lastPrice': 'Último preço: {price}.',
  'flash.lastPrices': { one: '{count} ficou com o último preço.', other: '{count} ficaram com o último preço.' }
} as const
