export const priceTexts = {
  'price.js.sum': 'Cesto {basket} de {total}',
  'price.js.unpriced': '{sum}, {count} sem preço',
  'price.js.each': '{price} cada',
  'price.js.forCount': '{amount} por {price}',
  'price.js.per': 'Por quantidade',
  'price.js.perUnit': 'Por ({unit})',
  'price.toBuy': 'Total {total}',
  'price.hint': 'Por unidade, quilo ou litro.',
  'price.perHint': 'Se ficar em branco, o preço é por unidade.',
  'price.perUnitHint': 'Em {unit}. Se ficar em branco, o preço é por {amount}.',
  'currency.guest': 'Os preços desta lista são em {currency}. Escreva o preço nessa moeda.',
  'flash.price': 'Preço: {price}.',
  'flash.lastPrice': 'Último preço: {price}.',
  'flash.lastPrices': { one: '{count} ficou com o último preço.', other: '{count} ficaram com o último preço.' }
} as const
