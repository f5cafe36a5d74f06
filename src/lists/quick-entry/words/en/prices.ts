export const priceWords = {
  /** The names of each currency, as dictation writes them. `pounds`, `libras` and `soles` have other meanings. */
  euro: 'eur, euro, euros',
  dollar: 'dollar, dollars',
  real: '',
  pound: 'quid',
  /** Hundredths of a pound, and of any currency. */
  pence: 'p, pence',
  cents: 'c, cent, cents',
  /** Before a price: `3 limes at $1`, `3 limes for $1`, and `gift under $20`, where it describes the item. */
  at: 'at, x, ×',
  for: 'for',
  limit: 'under, over, max',
  /** Between units and cents. */
  and: 'and',
  /** After a price: `$1 per lb`, `$1 a pound`, `$1 each`, `$1 in total`, `$1/pc`, `$1/doz`. */
  per: 'per, for',
  article: 'a, an, the',
  each: 'each, ea, ea., apiece',
  total: 'in total',
  piece: 'pc, pcs, piece, item, each, ea',
  dozen: 'dozen, doz, dz'
}
