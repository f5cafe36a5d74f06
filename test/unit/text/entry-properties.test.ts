import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePastedText } from '../../../src/formats/parsers/pasted-text.ts'
import { SUPPORTED_LANGUAGES } from '../../../src/i18n/index.ts'
import {
  formatQuantityWithUnit,
  formatRoundTripQuantity,
  inflectUnit,
  MAX_QUANTITY,
  MAX_UNIT_LENGTH,
  QUANTITY_SCALE
} from '../../../src/model/amounts/quantity.ts'
import { joinShopNames } from '../../../src/model/shops/shop-names.ts'
import {
  countCodePoints,
  hasVisibleCharacters,
  MAX_TEXT_FIELD_LENGTH,
  stripInvisible
} from '../../../src/shared/text.ts'
import { parseQuickEntryText } from '../../../src/text/entries.ts'
import { formatItemAsQuickEntry, formatListAsText } from '../../../src/text/exports/format.ts'
import { containsPrice } from '../../../src/text/prices/prices.ts'
import { fc } from '../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../helper/quick-run.ts'
import { assertQuickEntryParsesTo, parseQuickEntryOrFail } from './entry-helpers.ts'

const piece = fc.constantFrom(
  ...'2 |1,5|½|3x|x3|×| kg |g|L| |de |@|@Lidl|@Lidl: |Lidl:|1.500 |01,500|\u200d|\u200f|"|(|)|(2 kg)|leite|€|$|0,35€ |-|/kg| cada|1/3 |⅔| cup |colher de sopa |2-3 | can |Padaria:|meio |quilo |dúzia |# |- [x] |✓|☐ | ✅|~|~~|( ) |1. |\n|\t|\u00a0|\u200b|\ue000|  > '.split(
    '|'
  )
)
const arbitraryText = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 200 }),
  fc.array(piece, { maxLength: 14 }).map(pieces => pieces.join(''))
)

test('any text parses to items within the field limits, or to errors', () => {
  fc.assert(
    fc.property(arbitraryText, text => {
      const result = parseQuickEntryText(text)
      if (!result.ok) return assert.ok(result.errors.length > 0)
      assert.ok(result.entries.length > 0)
      for (const { name, thousandths, unit, shop, note } of result.entries) {
        assert.ok(hasVisibleCharacters(name) && countCodePoints(name) <= MAX_TEXT_FIELD_LENGTH)
        assert.equal(name, stripInvisible(name).trim())
        assert.ok(Number.isInteger(thousandths) && thousandths > 0 && thousandths <= MAX_QUANTITY * QUANTITY_SCALE)
        assert.ok(
          countCodePoints(unit) <= MAX_UNIT_LENGTH &&
            countCodePoints(shop) <= MAX_TEXT_FIELD_LENGTH &&
            countCodePoints(note) <= 500
        )
      }
    }),
    { numRuns: reduceCaseCountInQuickRun(5000) }
  )
})

test('quick entry loses no word: each is in an item or reported as skipped', () => {
  const word = fc.stringMatching(/^[bcfjnpqrtvz]{4,8}$/)
  const lines =
    'W|W W|2 W W|W 1€ W|2€ W, W 3€|W 1€/W|W 1€ por W|1 cup (W) W|2 (3 W) W|1 W/2 W W|2-3 W|Dairy:|W: 2|W: W|W – 2 L|W (2 W)|W 1 ½ x|W 2 W|W, W|W:|W W:|@W @W:|# W|## W W|# **W**|*W* W|- [x] W|☑ W|W ✅|1. W|➤ W|~~W~~|"W W" 2|' +
    '@W: W|W @W|@W 2 kg W|W @W, W 2 kg|W @W W|  > W|  > W W|W\tW|W\t2\tW|W\t2\tkg\tW\tW|2\tW\t3\tW|W\tW\tW\tW|\t\tW|Artigo\tQtd|Qtd;Artigo;W|W;W;W|2;W;W|' +
    'Loja,Artigo|W,W|¦ W ¦ W ¦|¦---¦---¦|[10:33, 18/12/2026] W: W|[10:33] W|18/12/2026, 10:33 - W: 2 W|18/12/2026, 10:33 - W W|W, [18/12/2026 10:33]|' +
    '18/12/2026, 10:33 - W: <W W>|Lista:|Compras:|> W|-----|W - W - W|W; 2 W|uma dúzia de W|2 caixas de W|W @|@ W|W "W|(W) W|[W] W'
  const line = fc.constantFrom(...lines.split('|').map(shape => shape.replace(/¦/g, '|')))
  const text = fc.tuple(fc.array(line, { minLength: 1, maxLength: 7 }), fc.infiniteStream(word))
  fc.assert(
    fc.property(text, ([shapes, words]) => {
      const input = shapes.join('\n').replace(/W/g, () => String(words.next().value))
      const result = parsePastedText(input)
      if (!result.ok) return
      const parsedText = [
        ...result.entries.flatMap(({ name, unit, shop, note }) => [name, unit, shop, note]),
        ...result.ignored
      ].join()
      for (const [token] of input.matchAll(/[bcfjnpqrtvz]{4,8}|Artigo|Loja|Lista|Compras/g)) {
        assert.ok(parsedText.includes(token), `${token} of ${JSON.stringify(input)}`)
      }
    }),
    { numRuns: reduceCaseCountInQuickRun(5000) }
  )
})

test('parsed items survive formatting and parsing again', () => {
  fc.assert(
    fc.property(arbitraryText, fc.constantFrom(...SUPPORTED_LANGUAGES), (text, language) => {
      const result = parseQuickEntryText(text)
      if (!result.ok) return
      // Shared text has no aisles, and its prices have a settled basis.
      const items = result.entries.map(
        ({
          explicit: _said,
          line: _line,
          aisle: _aisle,
          label: _label,
          isBasisAssumed: _assumed,
          hasOwnNote: _own,
          ...item
        }) => ({
          ...item,
          unit: inflectUnit(item.thousandths, item.unit)
        })
      )
      const shops = [...new Set(['', ...items.map(({ shop }) => shop)])]
      const reparsed = parseQuickEntryText(formatListAsText(items, language), { maxLines: Number.POSITIVE_INFINITY })
      assert.ok(reparsed.ok)
      assert.deepEqual(
        reparsed.entries.map(
          ({ explicit: _said, line: _line, isBasisAssumed: _assumed, hasOwnNote: _own, ...item }) => item
        ),
        shops.flatMap(shop => items.filter(item => item.shop === shop))
      )
      // A shop with a check mark, an at sign, or both a colon and a price can only come from a heading, never from a line.
      for (const item of items.filter(
        ({ shop }) => !/[@☑✅✔✓🗹🗸]/u.test(shop) && !(shop.includes(':') && containsPrice(shop))
      )) {
        const [entry] = parseQuickEntryOrFail(formatItemAsQuickEntry(item, language))
        const { name, thousandths, unit, shop, done } = item
        assert.deepEqual(entry && [entry.name, entry.thousandths, entry.unit, entry.shop, entry.done], [
          name,
          thousandths,
          unit,
          // A heading keeps its spaces, a line does not.
          joinShopNames([shop]).replace(/\s+/g, ' '),
          done
        ])
      }
    }),
    {
      numRuns: reduceCaseCountInQuickRun(5000),
      examples: [
        ['2 @2 ✓ ✅', 'pt'],
        ['@Lidl: 2 "a" @b', 'es']
      ]
    }
  )
})

test('parses a formatted quantity and unit before or after the name, with a shop', () => {
  const letters = fc.stringMatching(/^[bcçfjnpqrtvz]{3,9}$/)
  const amount = fc.integer({ min: 1, max: MAX_QUANTITY * QUANTITY_SCALE })
  fc.assert(
    fc.property(
      letters,
      amount,
      fc.constantFrom('kg', 'g', 'l', 'ml'),
      letters,
      fc.constantFrom(...SUPPORTED_LANGUAGES),
      (name, thousandths, unit, shop, language) => {
        const number = formatRoundTripQuantity(thousandths, unit, language).split(' ')[0]
        for (const line of [
          `${number} ${unit} ${name}`,
          `${number}${unit} ${name}`,
          `${name} ${number} ${unit}`,
          `${name} (${number} ${unit})`
        ]) {
          assertQuickEntryParsesTo(
            `${line} @${shop}`,
            `${formatQuantityWithUnit(thousandths, unit, 'pt')}|${name}|${shop}`
          )
        }
      }
    )
  )
})
