export const priceWords = {
  euro: 'euro, euros',
  dollar: 'dolar, dolares, pesos',
  real: '',
  pound: '',
  pence: 'peniques',
  cents: 'centimo, centimos, centavo, centavos, cts, ctms, ctvs',
  at: 'a',
  for: 'por',
  limit: 'maximo, menos, mas',
  and: 'y, con',
  per: 'por, cada',
  article: 'el, la, lo, los, las, al',
  each: 'cada, cada uno, cada una, c/u',
  total: 'en total',
  piece: 'u, pieza',
  dozen: 'docena, docenas'
}
