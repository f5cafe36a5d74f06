import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatSummary, parseEditedSummary } from '../../../../src/lists/todos/text.ts'

type Fields = [quantity: number, unit: string, name: string]

const toItem = ([quantity, unit, name]: Fields) => ({ thousandths: quantity * 1000, unit, name })

const EDITS: [before: Fields, summary: string, after: Fields][] = [
  [[2, 'kg', 'oranges'], '500 g oranges', [500, 'g', 'oranges']],
  [[2, 'kg', 'oranges'], '2 kg blood oranges', [2, 'kg', 'blood oranges']],
  [[2, 'kg', 'oranges'], 'oranges', [1, '', 'oranges']],
  [[1, '', 'milk'], 'milk x3', [3, '', 'milk']],
  [[1, '', 'milk'], 'oat milk', [1, '', 'oat milk']],
  [[1, '', '19 Crimes'], '2 19 Crimes', [2, '', '19 Crimes']],
  [[1, '', '19 Crimes'], '19 Crimes red', [1, '', '19 Crimes red']],
  [[2, '', '19 Crimes'], '19 Crimes', [1, '', '19 Crimes']],
  [[1, '', 'voucher 5€'], '2 voucher 5€', [2, '', 'voucher 5€']],
  [[1, '', 'gift @home'], '2 gift @home', [2, '', 'gift @home']],
  [[1, '', '12" pizza'], '2 12" pizza', [2, '', '12" pizza']],
  [[2, '', 'garlic, crushed'], '3 garlic, crushed', [3, '', 'garlic, crushed']],
  [[2, '', 'can openers'], '3 can openers', [3, '', 'can openers']],
  [[2, 'skein', 'wool'], '3 skein wool', [3, 'skein', 'wool']],
  [[2, 'skein', 'wool'], '2 skein red wool', [2, 'skein', 'red wool']],
  [[1, 'can', 'tuna'], '2 cans tuna', [2, 'can', 'tuna']],
  [[1.125, 'g', 'saffron'], '1.125 g good saffron', [1.125, 'g', 'good saffron']]
]

describe('parseEditedSummary', () => {
  for (const [before, summary, after] of EDITS) {
    test(`reads “${formatSummary(toItem(before), 'en')}” edited to “${summary}”`, () => {
      const options = { language: 'en', knownShops: new Map(), currency: 'EUR' } as const
      const { written: _, ...parsed } = parseEditedSummary(summary, toItem(before), options)
      assert.deepEqual(parsed, { ...toItem(after), shop: '', note: '' })
    })
  }
})
