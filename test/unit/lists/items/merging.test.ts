import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ItemContent } from '../../../../src/lists/changes/diff.ts'
import { mergeAdditions } from '../../../../src/lists/items/merge.ts'
import { formatQuantityWithUnit, inflectUnit, toUnitComparisonKey } from '../../../../src/model/amounts/quantity.ts'
import { withItemFieldDefaults } from '../../../../src/model/items/fields.ts'
import { computeRowTotal } from '../../../../src/model/prices/price.ts'
import { NO_FACTS } from '../../../../src/model/row/columns.ts'
import { NO_TIMING } from '../../../../src/model/row/timing.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { guessPriceBasis } from '../../../../src/text/prices/packs.ts'

const item = (name: string, overrides: Partial<ItemContent> = {}): ItemContent => ({
  uid: null,
  ...withItemFieldDefaults({ name }),
  doneAt: null,
  pictures: null,
  ...NO_TIMING,
  ...NO_FACTS,
  ...overrides
})
/** Formats an item as `2 Leite @Lidl`, with `x` before a ticked one. */
const formatItem = ({ name, thousandths, shop, doneAt }: ItemContent) =>
  `${doneAt === null ? '' : 'x '}${thousandths / 1000} ${name}${shop && ` @${shop}`}`

/** Returns the rows after a merge, the listed ones first. */
function merge(existing: ItemContent[], added: ItemContent[]): ItemContent[] {
  const listed = existing.map((content, id) => ({ ...content, id, version: 1, quantity: 1 }))
  const rows = [
    ...new Set(
      mergeAdditions(
        listed,
        added.map(content => ({ content })),
        { language: 'en', mode: 'sum', findPriceBasis: guessPriceBasis }
      ).map(({ row }) => row)
    )
  ]
  return [
    ...listed.map(listedItem => rows.find(row => row.item === listedItem)?.content ?? listedItem),
    ...rows.filter(row => !row.item).map(({ content }) => content)
  ]
}

describe('merging added items into a list', () => {
  const cases: [title: string, existing: ItemContent[], added: ItemContent[], after: string[]][] = [
    [
      'sums quantities for the same name and shop',
      [item('Leite', { shop: 'Lidl' })],
      [item('leite', { shop: 'LÍDL' })],
      ['2 Leite @Lidl']
    ],
    [
      'ignores the kind of apostrophe',
      [item("Kellogg's", { shop: 'Kellogg’s' })],
      [item('Kellogg’s', { shop: 'Kellogg´s' })],
      ["2 Kellogg's @Kellogg’s"]
    ],
    [
      'ignores the order of shops',
      [item('Leite', { shop: 'Lidl, Aldi' })],
      [item('Leite', { shop: 'aldi,lidl' })],
      ['2 Leite @Lidl, Aldi']
    ],
    [
      'keeps a separate row for a different shop',
      [item('Leite', { shop: 'Lidl' })],
      [item('Leite', { shop: 'Aldi' })],
      ['1 Leite @Lidl', '1 Leite @Aldi']
    ],
    ['merges an addition without a shop', [item('Leite', { shop: 'Lidl' })], [item('Leite')], ['2 Leite @Lidl']],
    ['sets the shop on a row that has none', [item('Leite')], [item('Leite', { shop: 'Lidl' })], ['2 Leite @Lidl']],
    [
      'prefers the row with the same shop to one without',
      [item('Leite'), item('Leite', { shop: 'Lidl' })],
      [item('Leite', { shop: 'Lidl' }), item('Leite')],
      ['2 Leite', '2 Leite @Lidl']
    ],
    [
      'unticks a ticked row and replaces its quantity',
      [item('Leite', { doneAt: 5, thousandths: 9000 })],
      [item('Leite'), item('Leite')],
      ['2 Leite']
    ],
    [
      'prefers an unticked row to a ticked one',
      [item('Leite', { doneAt: 5 }), item('Leite')],
      [item('Leite')],
      ['x 1 Leite', '2 Leite']
    ],
    [
      'does not merge a ticked addition into an unticked row',
      [item('Leite')],
      [item('Leite', { doneAt: 7 })],
      ['1 Leite', 'x 1 Leite']
    ],
    [
      'merges a ticked addition into a ticked row, which a later line does not untick',
      [item('Leite', { doneAt: 5 })],
      [item('Leite', { doneAt: 7 }), item('Leite')],
      ['x 2 Leite', '1 Leite']
    ]
  ]
  for (const [title, existing, added, after] of cases)
    test(title, () => assert.deepEqual(merge(existing, added).map(formatItem), after))

  test('combines notes, or adds a separate row if they would be too long', () => {
    const notes = (existing: string, added: string) =>
      merge([item('Leite', { note: existing })], [item('Leite', { note: added })]).map(({ note }) => note)
    assert.deepEqual(notes('magro', 'sem lactose'), ['magro\nsem lactose'])
    assert.deepEqual(notes('magro', ''), ['magro'])
    assert.deepEqual(notes('', 'magro'), ['magro'])
    assert.deepEqual(notes('magro', 'magro'), ['magro'])
    assert.deepEqual(notes('unsalted', 'salted'), ['unsalted\nsalted'])
    assert.deepEqual(notes('12 fatias\nsem sal', '2 fatias\nsem'), ['12 fatias\nsem sal\n2 fatias\nsem'])
    assert.deepEqual(notes('magro\nfresco\nbio', 'fresco'), ['magro\nfresco\nbio'])
    assert.deepEqual(notes('a'.repeat(500), 'a'), ['a'.repeat(500), 'a'])
    assert.deepEqual(notes('a'.repeat(400), 'b'.repeat(100)), ['a'.repeat(400), 'b'.repeat(100)])
  })

  test('merges the singular and plural of a known unit, and inflects the sum', () => {
    const sum = (existing: string, ...added: string[]) => {
      const [first, ...additions] = [existing, ...added].map(text => {
        const [number = '', unit = '', done] = text.split(' ')
        return item('Ovos', { thousandths: Number(number) * 1000, unit, doneAt: done ? 5 : null })
      })
      return merge(first ? [first] : [], additions)
        .map(({ thousandths, unit }) => formatQuantityWithUnit(thousandths, unit, 'en'))
        .join(', ')
    }
    assert.equal(sum('1 caixa', '2 caixas'), '3 caixas')
    assert.equal(sum('2 caixas', '1 caixa'), '3 caixas')
    assert.equal(sum('1 Caixa', '1 caixa'), '2 Caixas')
    assert.equal(sum('2 Caixas', '1 CAIXA'), '3 Caixas')
    assert.equal(sum('0.5 caixa', '0.5 caixas'), '1 caixa')
    assert.equal(sum('3 caixas x', '1 caixas'), '1 caixa', 'a ticked row takes the added quantity')
    assert.equal(sum('1 garrafao', '2 garrafões'), '3 garrafões')
    assert.equal(sum('1 dúzia', '2 duzias'), '3 dúzias')
    assert.equal(sum('1 box', '2 boxes'), '3 boxes')
    assert.equal(sum('2 tins', '1 can'), '3 tins')
    assert.equal(sum('1 packet', '1 package'), '2 packets')
    assert.equal(sum('1 Packung', '1 Päckchen', '2 Pakete'), '4 Packungen')
    assert.equal(sum('1 caja', '2 cajas'), '3 cajas')
    assert.equal(sum('1 pacote', '2 pacotes', '1 pacote'), '4 pacotes')
    assert.equal(sum('1 caixa', '1 caja'), '1 caixa, 1 caja', 'units of different languages do not merge')
    assert.equal(sum('1 palete', '2 paletes'), '1 palete, 2 paletes', 'an unknown unit is compared literally')
    assert.equal(sum('1 kg', '2 kg'), '3 kg')
    assert.equal(sum('1 ', '2 '), '3')
  })

  test('applies a price to all synonyms of its container', () => {
    const listed = item('Nudeln', { thousandths: 2000, unit: 'Päckchen', price: 99 })
    const rows = merge([listed], [item('Nudeln', { thousandths: 2000, unit: 'Packungen' })])
    assert.deepEqual(rows.map(computeRowTotal), [396])
  })

  test('knows the singular and plural of every container unit that quick entry parses', () => {
    const words =
      'caixas pacotes latas garrafas garrafões frascos boiões embalagens packs cuvetes grades maços cajas paquetes botellas botes ' +
      'tarros manojos boxes packets cans tins bottles jars cartons tubs bunches'
    for (const plural of words.split(' ')) {
      const result = parseQuickEntryText(`2 ${plural} ovos`)
      assert.ok(result.ok && result.entries[0]?.unit === plural, plural)
      const singular = inflectUnit(1000, plural)
      assert.notEqual(singular, plural)
      assert.equal(toUnitComparisonKey(singular), toUnitComparisonKey(plural))
      assert.equal(inflectUnit(2000, singular), plural)
    }
  })

  test('combines pictures, or adds a separate row if there would be too many', () => {
    const hash = (digit: string) => digit.repeat(64)
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map(hash) as [string, string, string, string]
    const row = (...pictures: string[]) => item('Leite', { pictures: pictures.join(' ') || null })
    const pictures = (existing: ItemContent, ...added: ItemContent[]) =>
      merge([existing], added).map(content => content.pictures?.split(' '))
    assert.deepEqual(pictures(row(), row(a, b)), [[a, b]])
    assert.deepEqual(pictures(row(a, b), row()), [[a, b]])
    assert.deepEqual(pictures(row(a), row(b)), [[a, b]])
    assert.deepEqual(pictures(row(b, a), row(c, d)), [
      [b, a],
      [c, d]
    ])
    assert.deepEqual(pictures(row(a, b), row(b, a, c)), [[a, b, c]])
    assert.deepEqual(pictures(row(a, b, c), row(d)), [[a, b, c], [d]])
    assert.deepEqual(pictures(row(), row(a), row(b), row(c), row(d)), [[a, b, c], [d]])
    assert.equal(merge([row()], [row()])[0]?.pictures, null)
  })
})
