export const priceWords = {
  euro: 'euro, euros',
  dollar: 'dolar, dolares',
  real: 'r$, reais',
  pound: '',
  pence: '',
  cents: 'centimo, centimos, centavo, centavos',
  at: 'a',
  for: 'por',
  limit: 'maximo, menos, mais',
  and: 'e',
  per: 'por, cada',
  article: 'o, os, a, as, ao',
  each: 'cada, cada um, cada uma, unitario, unitaria',
  total: 'no total',
  piece: 'u, uni, unds, peca',
  dozen: 'duzia, duzias'
}
