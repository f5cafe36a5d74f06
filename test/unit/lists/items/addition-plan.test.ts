import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseImportText } from '../../../../src/formats/parsers/parse.ts'
import { toContent } from '../../../../src/lists/items/add/complete.ts'
import { planAddition } from '../../../../src/lists/items/add/plan.ts'
import type { Addition, NewItem } from '../../../../src/lists/items/add/types.ts'
import { mergeRows } from '../../../../src/lists/items/merge.ts'
import { toNewItem } from '../../../../src/lists/items/service.ts'
import { type Amount, addAmounts, convertQuantity, isOnePiece } from '../../../../src/model/amounts/units.ts'
import { updatePriceAfterEdit } from '../../../../src/model/prices/conversion.ts'
import { computeRowTotal } from '../../../../src/model/prices/price.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { fc } from '../../../helper/fast-check.ts'

const RUNS = { numRuns: 500 }

/** The sizes of related units, written down independently of the application's table. */
const DIMENSIONS: Record<string, number>[] = [
  { g: 1, kg: 1000, oz: 453.59237 / 16, lb: 453.59237, lbs: 453.59237 },
  { ml: 1, cl: 10, dl: 100, l: 1000 },
  { tsp: 1, tbsp: 3 },
  { '': 1, dozen: 12, dozens: 12 },
  { cup: 1, cups: 1 }
]
const SIZES: Record<string, number> = Object.assign({}, ...DIMENSIONS)
const getSize = ({ thousandths, unit }: Amount) => thousandths * (SIZES[unit] as number)

const anyAmountIn = (sizes: object) =>
  fc.record({
    thousandths: fc.oneof(fc.integer({ min: 100, max: 9000 }), fc.constantFrom(333, 500, 667, 1000, 2000)),
    unit: fc.constantFrom(...Object.keys(sizes))
  })
const anyRelatedAmounts = fc
  .constantFrom(...DIMENSIONS)
  .chain(sizes => fc.tuple(anyAmountIn(sizes), anyAmountIn(sizes)))
const anyPrice = fc.record({ price: fc.integer({ min: 1, max: 999 }), pricePer: fc.constantFrom(null, 3000, 250_000) })

const buildItem = (fields: Partial<NewItem>): NewItem => ({
  name: 'rice',
  thousandths: 1000,
  unit: '',
  shop: '',
  note: '',
  ...fields
})

/** Plans with frozen inputs, so that any change of them throws. */
function plan(existing: NewItem[], addition: Addition) {
  const listed = existing.map((item, id) => Object.freeze({ ...toContent(item), id, version: 1, quantity: 1 }))
  const memory = {
    corrections: new Map(),
    aisleNames: new Map(),
    remembered: [],
    storedPrices: [],
    priceBases: new Map()
  }
  const state = { currency: 'EUR', itemCount: listed.length, listed: Object.freeze(listed), replaced: [], ...memory }
  return planAddition({ ...addition, items: addition.items.map(item => Object.freeze(item)) }, state, {
    actorId: 1,
    at: 1
  })
}

const assertClose = (actual: number | null, expected: number, tolerance: number) =>
  assert.ok(actual !== null && Math.abs(actual - expected) <= tolerance + 1e-6, `${actual} is not ${expected}`)

/** Returns what an amount costs at an item's price, unrounded. */
const getCost = ({ price, pricePer, unit }: NewItem, amount: Amount) =>
  ((price as number) * getSize(amount)) /
  getSize({ thousandths: pricePer ?? (/^(g|ml)$/.test(unit) ? 1e6 : 1000), unit })

describe('units', () => {
  test('add up in the unit that reads best', () => {
    const parse = (text: string) => ({
      thousandths: Math.round(parseFloat(text) * 1000),
      unit: text.replace(/\S+ ?/, '')
    })
    for (const line of [
      '500 g + 1 kg = 1.5 kg',
      '0.25 kg + 100 g = 350 g',
      '600 g + 600 g = 1200 g',
      '1 kg + 1 lb = 1.454 kg',
      '8 oz + 1 lb = 1.5 lbs',
      '3 tsp + 1 tbsp = 2 tbsp',
      '1 c. sopa + 1 c. chá = 4 c. chá',
      '0.333 cup + 0.333 cup + 0.333 cup = 1 cup',
      '0.333 cup + 0.5 cup + 0.333 cup + 0.333 cup = 1.5 cups',
      '0.333 kg + 0.333 kg + 0.333 kg = 0.999 kg'
    ]) {
      const amounts = line.split(/ [+=] /).map(parse)
      assert.deepEqual(amounts.slice(0, -1).reduce(addAmounts), amounts.at(-1), line)
    }
  })

  test('do not convert between weight and volume, or where countries differ', () => {
    for (const pair of ['g/ml', 'oz/fl oz', 'cup/ml', 'cup/tbsp', 'tbsp/ml', 'pint/l', 'kg/', 'weight/g'])
      assert.equal(convertQuantity(1, ...(pair.split('/') as [string, string])), undefined, pair)
  })
})

describe('the plan of an addition', () => {
  test('preserves the amount and the cost of a merge, whichever item has the price', async () => {
    const property = fc.asyncProperty(
      anyRelatedAmounts,
      anyPrice,
      fc.boolean(),
      async ([a, b], price, isListedPriced) => {
        const priced = buildItem({ ...a, ...price })
        const [listed, added] = isListedPriced ? [priced, buildItem(b)] : [buildItem(b), priced]
        const { merged, created } = await plan([listed], { items: [added], ifListed: 'sum' })
        const row = merged[0]?.content
        assert.ok(row && created.length === 0)
        const rounding = [a, b, row].reduce((sum, { unit }) => sum + getSize({ thousandths: 0.5, unit }), 0)
        assertClose(getSize(row), getSize(a) + getSize(b), rounding)
        assertClose(computeRowTotal(row), getCost(priced, row), 0.5)
      }
    )
    await fc.assert(property, RUNS)
  })

  test('leaves the amount and total of a reported duplicate alone', async () => {
    const property = fc.asyncProperty(anyRelatedAmounts, anyPrice, async ([a, b], price) => {
      const listed = buildItem({ ...a, ...price, aisle: 'pantry', isCounted: true })
      const [line] = (await plan([listed], { items: [buildItem(b)], ifListed: 'report' })).lines
      assert.deepEqual([line?.isDuplicate, line?.row.content], [true, toContent(listed)])
    })
    await fc.assert(property, RUNS)
  })

  test('finds the same rows for the API’s text with `merge`, an import, a template and the API', async () => {
    const products = [
      ['banana', 'Bananas'],
      ['limão', 'LIMÕES'],
      ['pepper'],
      ['peppers'],
      ['red pepper', 'red peppers']
    ]
    const units = [['g', 'kg', 'lb'], ['ml', 'l'], ['']]
    const anyItem = fc.record({ name: fc.constantFrom(...products.flat()), unit: fc.constantFrom(...units.flat()) })
    const toKey = ({ name, unit }: { name: string; unit: string }) =>
      `${products.findIndex(names => names.includes(name))} ${units.findIndex(group => group.includes(unit))}`
    const anyListed = fc.uniqueArray(anyItem, { selector: toKey })
    const property = fc.asyncProperty(anyListed, fc.array(anyItem, { minLength: 1 }), async (listed, added) => {
      const typed = parseQuickEntryText(added.map(({ name, unit }) => `1 ${unit} ${name}`).join('\n'))
      const imported = parseImportText(
        ['Item,Quantity,Unit', ...added.map(({ name, unit }) => `${name},1,${unit}`)].join('\n')
      )
      assert.ok(typed.ok && imported.status === 'parsed')
      const additions: Addition[] = [
        { items: typed.entries.map(toNewItem), ifListed: 'sum' },
        { items: imported.lists.flatMap(({ items }) => items), ifListed: 'sum', source: 'copy' },
        { items: added.map(buildItem), ifListed: 'sum', source: 'template' },
        { items: added.map(buildItem), ifListed: 'sum' }
      ]
      const keys = [...new Set([...listed, ...added].map(toKey))]
      for (const addition of additions) {
        const { lines, created } = await plan(listed.map(buildItem), addition)
        const rowNumbers = lines.map(({ row }) => row.item?.id ?? listed.length + created.indexOf(row))
        assert.deepEqual(
          rowNumbers,
          added.map(item => keys.indexOf(toKey(item)))
        )
      }
    })
    await fc.assert(property, { numRuns: 150 })
  })

  test('rejects a sum above the maximum, unless two units can stay two rows', async () => {
    const listed = [buildItem({ thousandths: 9_999_000, unit: 'kg' })]
    const add = (unit: string) => plan(listed, { items: [buildItem({ unit })], ifListed: 'sum' })
    await assert.rejects(add('kg'), { outcome: { status: 'outOfBounds' } })
    assert.equal((await add('lb')).created.length, 1)
  })
})

describe('typed additions', () => {
  const NAMES = ['milk', 'Milk', 'oat milk', 'onion', 'onions']
  const toProduct = (name: string) => name.toLowerCase().replace(/s$/, '')
  const parse = (lines: string[]) => {
    const parsed = parseQuickEntryText(lines.join('\n'))
    return parsed.ok ? parsed.entries.map(toNewItem) : assert.fail(lines.join())
  }
  const anyAmountText = fc
    .tuple(fc.integer({ min: 2, max: 5 }), fc.constantFrom('', 'g', 'kg', 'ml', 'l', 'tsp', 'tbsp', 'cups'))
    .map(parts => parts.join(' '))
  const anyLine = fc
    .tuple(fc.oneof(anyAmountText, anyAmountText, fc.constant('')), fc.constantFrom(...NAMES))
    .map(parts => parts.join(' ').trim())

  /** Sums the stated amounts by product and dimension, including the lines of notes. */
  function sumAmounts(items: readonly Pick<NewItem, 'name' | 'thousandths' | 'unit' | 'note'>[]) {
    const sums: Record<string, number> = {}
    for (const item of items) {
      const further = Array.from(item.note.matchAll(/^\+ (\S+) ?(.*)$/gm), ([, number, unit = '']) => ({
        thousandths: Math.round(Number(number) * 1000),
        unit
      }))
      for (const amount of [item, ...further].filter(amount => !isOnePiece(amount))) {
        const key = `${toProduct(item.name)} ${DIMENSIONS.findIndex(sizes => amount.unit in sizes)}`
        sums[key] = (sums[key] ?? 0) + getSize(amount)
      }
    }
    return sums
  }

  test('leave one row for each product, with its note and every amount that was not reported', async () => {
    const anyTexts = fc.array(fc.array(anyLine, { minLength: 1, maxLength: 4 }), { minLength: 1 })
    const anyNote = fc.constantFrom('', 'organic', 'x'.repeat(490), 'x'.repeat(500))
    const property = fc.asyncProperty(anyTexts, anyNote, async (texts, note) => {
      const rows = [buildItem({ name: 'milk', note })]
      const accepted: NewItem[] = []
      for (const text of texts) {
        const { lines, merged, created } = await plan(rows, { items: parse(text), ifListed: 'report' })
        for (const { item, content } of merged) rows[item.id] = content
        rows.push(...created.map(({ content }) => content))
        accepted.push(...lines.flatMap(({ isDuplicate, content }) => (isDuplicate ? [] : content)))
      }
      const products = new Set(['milk', ...texts.flatMap(parse).map(({ name }) => toProduct(name))])
      assert.deepEqual(
        rows.map(({ name }) => toProduct(name)),
        [...products]
      )
      assert.ok(rows[0]?.note.startsWith(note))
      const [stored, entered] = [sumAmounts(rows), sumAmounts(accepted)]
      for (const key of Object.keys({ ...stored, ...entered })) {
        // Beside other pieces in one text, a line without an amount is one piece.
        const unstated = accepted.filter(item => isOnePiece(item) && key === `${toProduct(item.name)} 3`)
        const excess = (stored[key] ?? 0) - (entered[key] ?? 0)
        assert.ok(excess >= 0 && excess <= 1000 * unstated.length, key)
      }
    })
    await fc.assert(property, { numRuns: 200 })
  })

  test('give a row at most ten further amounts', async () => {
    const items = [...'abcdefghijk'].map(letter => buildItem({ unit: `size ${letter}` }))
    const { lines } = await plan([buildItem({ unit: 'kg' })], { items, ifListed: 'report' })
    assert.equal(
      lines.findIndex(({ isDuplicate }) => isDuplicate),
      10
    )
    assert.equal(lines[0]?.row.content.note.split('\n').length, 10)
  })

  test('with prices cost the sum of their lines', async () => {
    const anyPricedLine = fc
      .tuple(anyLine, fc.integer({ min: 1, max: 2999 }))
      .map(([line, cents]) => `${line} €${(cents / 100).toFixed(2)}`)
    const sumTotals = (rows: NewItem[]) => rows.reduce((sum, row) => sum + Number(computeRowTotal(toContent(row))), 0)
    const property = fc.asyncProperty(fc.array(anyPricedLine, { minLength: 1 }), async text => {
      const items = parse(text)
      const rows = (await plan([], { items, ifListed: 'report' })).created.map(({ content }) => content)
      assert.equal(sumTotals(rows), sumTotals(items))
      assert.equal(rows.length, new Set(items.map(({ name }) => toProduct(name))).size)
    })
    await fc.assert(property, { numRuns: 200 })
  })
})

test('a new unit converts the price if it is related, and otherwise keeps the total', () => {
  const property = fc.property(anyAmountIn(SIZES), anyAmountIn(SIZES), anyPrice, (from, to, price) => {
    const before = toContent(buildItem({ ...from, ...price }))
    const after = updatePriceAfterEdit(before, { ...before, ...to }, { price: false, pricePer: false })
    const isRelated = DIMENSIONS.some(sizes => from.unit in sizes && to.unit in sizes)
    assertClose(computeRowTotal(after), getCost(before, isRelated ? to : from), 0.5)
  })
  fc.assert(property, RUNS)
})

test('merging two priced rows keeps the sum of their totals', () => {
  const property = fc.property(anyRelatedAmounts, anyPrice, anyPrice, ([a, b], priceA, priceB) => {
    const [target, source] = [
      toContent(buildItem({ ...a, ...priceA, isCounted: true })),
      toContent(buildItem({ ...b, ...priceB, isCounted: true }))
    ]
    const merged = mergeRows(target, source) ?? assert.fail('not merged')
    assertClose(computeRowTotal(merged), Number(computeRowTotal(target)) + Number(computeRowTotal(source)), 0)
  })
  fc.assert(property, RUNS)
})
