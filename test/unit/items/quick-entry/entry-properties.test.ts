import assert from 'node:assert/strict'
import { test } from 'node:test'
import { languages } from '../../../../src/i18n/index.ts'
import { amountForLine, formatAmount, MAX_QUANTITY, MAX_UNIT, ONE } from '../../../../src/lists/items/quantity.ts'
import { readEntries } from '../../../../src/lists/quick-entry/entries.ts'
import { asEntry, listAsText } from '../../../../src/lists/quick-entry/format.ts'
import { joinShops } from '../../../../src/lists/shops/shop-names.ts'
import { isVisible, lengthOf, MAX_TEXT, withoutUnseen } from '../../../../src/shared/text.ts'
import { fc } from '../../../helper/fast-check.ts'
import { cases } from '../../../helper/quick-run.ts'
import { readAll, see } from './entry-helpers.ts'

const piece = fc.constantFrom(
  ...'2 |1,5|½|3x|x3|×| kg |g|L| |de |@|@Lidl|@Lidl: |Lidl:|1.500 |01,500|\u200d|\u200f|"|(|)|(2 kg)|leite|meio |quilo |dúzia |# |- [x] |✓|☐ | ✅|~|~~|( ) |1. |\n|\t|\u00a0|\u200b|\ue000|  > '.split(
    '|'
  )
)
const anything = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 200 }),
  fc.array(piece, { maxLength: 14 }).map(pieces => pieces.join(''))
)

test('any text gives items with a name within their limits, or is told what is wrong with it', () => {
  fc.assert(
    fc.property(anything, text => {
      const read = readEntries(text)
      if (!read.ok) return assert.ok(read.errors.length > 0)
      assert.ok(read.entries.length > 0)
      for (const { name, thousandths, unit, shop, note } of read.entries) {
        assert.ok(isVisible(name) && lengthOf(name) <= MAX_TEXT)
        assert.equal(name, withoutUnseen(name).trim())
        assert.ok(Number.isInteger(thousandths) && thousandths > 0 && thousandths <= MAX_QUANTITY * ONE)
        assert.ok(lengthOf(unit) <= MAX_UNIT && lengthOf(shop) <= MAX_TEXT && lengthOf(note) <= 500)
      }
    }),
    { numRuns: cases(5000) }
  )
})

test('no word is lost: each is in an item, or told to be in none', () => {
  const word = fc.stringMatching(/^[bcfjnpqrtvz]{4,8}$/)
  const lines =
    'W|W W|2 W W|W: 2|W: W|W – 2 L|W (2 W)|W 1 ½ x|W 2 W|W, W|W:|W W:|@W @W:|# W|## W W|# **W**|*W* W|- [x] W|☑ W|W ✅|1. W|➤ W|~~W~~|"W W" 2|' +
    '@W: W|W @W|@W 2 kg W|W @W, W 2 kg|W @W W|  > W|  > W W|W\tW|W\t2\tW|W\t2\tkg\tW\tW|2\tW\t3\tW|W\tW\tW\tW|\t\tW|Artigo\tQtd|Qtd;Artigo;W|W;W;W|2;W;W|' +
    'Loja,Artigo|W,W|¦ W ¦ W ¦|¦---¦---¦|[10:33, 18/12/2026] W: W|[10:33] W|18/12/2026, 10:33 - W: 2 W|18/12/2026, 10:33 - W W|W, [18/12/2026 10:33]|' +
    '18/12/2026, 10:33 - W: <W W>|Lista:|Compras:|> W|-----|W - W - W|W; 2 W|uma dúzia de W|2 caixas de W|W @|@ W|W "W|(W) W|[W] W'
  const line = fc.constantFrom(...lines.split('|').map(it => it.replace(/¦/g, '|')))
  const text = fc.tuple(fc.array(line, { minLength: 1, maxLength: 7 }), fc.infiniteStream(word))
  fc.assert(
    fc.property(text, ([shapes, words]) => {
      const written = shapes.join('\n').replace(/W/g, () => String(words.next().value))
      const read = readEntries(written)
      if (!read.ok) return
      const kept = [
        ...read.entries.flatMap(({ name, unit, shop, note }) => [name, unit, shop, note]),
        ...read.left
      ].join()
      for (const [one] of written.matchAll(/[bcfjnpqrtvz]{4,8}|Artigo|Loja|Lista|Compras/g)) {
        assert.ok(kept.includes(one), `${one} of ${JSON.stringify(written)}`)
      }
    }),
    { numRuns: cases(5000) }
  )
})

test('what was understood is the same when it is written down and read again', () => {
  fc.assert(
    fc.property(anything, fc.constantFrom(...languages), (text, language) => {
      const read = readEntries(text)
      if (!read.ok) return
      const items = read.entries.map(({ said: _said, line: _line, ...item }) => item)
      const shops = [...new Set(['', ...items.map(({ shop }) => shop)])]
      const again = readEntries(listAsText(items, language), { maxLines: Number.POSITIVE_INFINITY })
      assert.ok(again.ok)
      assert.deepEqual(
        again.entries.map(({ said: _said, line: _line, ...item }) => item),
        shops.flatMap(shop => items.filter(it => it.shop === shop))
      )
      // Nobody writes a shop so in a line: one with a tick or an at sign comes from a heading.
      for (const item of items.filter(({ shop }) => !/[@☑✅✔✓🗹🗸]/u.test(shop))) {
        const [entry] = readAll(asEntry(item, language))
        const { name, thousandths, unit, shop, done } = item
        assert.deepEqual(entry && [entry.name, entry.thousandths, entry.unit, entry.shop, entry.done], [
          name,
          thousandths,
          unit,
          // A heading keeps its spaces, a line does not.
          joinShops([shop]).replace(/\s+/g, ' '),
          done
        ])
      }
    }),
    {
      numRuns: cases(5000),
      examples: [
        ['2 @2 ✓ ✅', 'pt'],
        ['@Lidl: 2 "a" @b', 'es']
      ]
    }
  )
})

test('what it would itself write is read: quantity, unit, name and shop', () => {
  const letters = fc.stringMatching(/^[bcçfjnpqrtvz]{3,9}$/)
  const amount = fc.integer({ min: 1, max: MAX_QUANTITY * ONE })
  fc.assert(
    fc.property(
      letters,
      amount,
      fc.constantFrom('kg', 'g', 'l', 'ml'),
      letters,
      fc.constantFrom(...languages),
      (name, thousandths, unit, shop, language) => {
        const number = amountForLine(thousandths, unit, language).split(' ')[0]
        for (const line of [
          `${number} ${unit} ${name}`,
          `${number}${unit} ${name}`,
          `${name} ${number} ${unit}`,
          `${name} (${number} ${unit})`
        ]) {
          see(`${line} @${shop}`, `${formatAmount(thousandths, unit, 'pt')}|${name}|${shop}`)
        }
      }
    )
  )
})
