import assert from 'node:assert/strict'
import { test } from 'node:test'
import { estimateCommonness } from '../../../src/lists/suggestions/common-products.ts'
import { condensePurchases, createOfferRanker } from '../../../src/lists/suggestions/purchases.ts'
import { MAX_SHOWN_REGULARS, rankRegulars } from '../../../src/lists/suggestions/tiles.ts'
import { DAY_MS } from '../../../src/shared/time.ts'
import { fc } from '../../helper/fast-check.ts'
import { buildTestItemContent } from '../../helper/item-content.ts'

const NOW = Date.UTC(2027, 0, 8)

/** Purchases at different times, the latest first. */
const purchasesArbitrary = fc
  .array(
    fc.record({
      name: fc.constantFrom('egg', 'Eggs', 'milk', 'tomatoes'),
      unit: fc.constantFrom('', 'tin'),
      shop: fc.constantFrom('', 'Lidl', 'Aldi'),
      thousandths: fc.constantFrom(1000, 6000)
    }),
    { maxLength: 30 }
  )
  .map(items => items.map((item, index) => ({ ...buildTestItemContent(item), doneAt: NOW - index * DAY_MS })))

const describeOffers = (offers: ReturnType<ReturnType<typeof createOfferRanker>>) =>
  offers.map(({ name, shop, thousandths, doneAt, isForShop }) => ({ name, shop, thousandths, doneAt, isForShop }))

test('a basket and condensed purchases rank as all purchases together do', () => {
  fc.assert(
    fc.property(purchasesArbitrary, fc.nat(5), (purchases, basketSize) => {
      const rank = createOfferRanker(condensePurchases(purchases.slice(basketSize)), 'en')
      assert.deepEqual(
        describeOffers(rank(purchases.slice(0, basketSize))),
        describeOffers(createOfferRanker(purchases, 'en')([]))
      )
    })
  )
})

test('a common product is shown although more regulars than fit have a better score', () => {
  const toRegular = (name: string, score: number) => ({
    ...buildTestItemContent({ name }),
    boughtAt: NOW,
    score,
    isFromThisList: true,
    isNew: false
  })
  const others = Array.from({ length: 2 * MAX_SHOWN_REGULARS }, (_, index) => toRegular(`zq${index}`, 1))
  assert.equal(estimateCommonness('zq1', 'en'), 0)
  const names = rankRegulars([...others, toRegular('milk', 0.6), toRegular('bread', 0.5)], 'en').map(({ name }) => name)
  assert.deepEqual([names[0], names.length, names.includes('bread')], ['milk', MAX_SHOWN_REGULARS, false])
})
