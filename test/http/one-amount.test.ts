import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { fc } from '../helper/fast-check.ts'
import { createTestList, reduceCaseCountInQuickRun, setUpSuiteSite, type TestList } from '../helper.ts'

interface WrittenAmount {
  number: string
  unit: string
  quantity: number
  /** Without a colon or an `x`, a range after a name is a size. */
  isRange?: boolean
}

const count = fc.integer({ min: 2, max: 12 })
const countedUnit = fc.constantFrom('', 'kg', 'l', 'tins', 'bottles', 'packs')
const amounts: fc.Arbitrary<WrittenAmount> = fc.oneof(
  fc.tuple(count, countedUnit).map(([n, unit]) => ({ number: `${n}`, unit, quantity: n })),
  fc
    .tuple(count, fc.constantFrom('-', '–', ' to '), countedUnit)
    .map(([n, dash, unit]) => ({ number: `${n}${dash}${n + 1}`, unit, quantity: n + 1, isRange: true })),
  fc
    .tuple(fc.constantFrom('about ', 'approx. ', '~', '≈ '), count, countedUnit)
    .map(([about, n, unit]) => ({ number: `${about}${n}`, unit, quantity: n })),
  fc
    .tuple(fc.constantFrom('x', '×', 'x '), count, fc.constantFrom('', 'bags', 'tins'))
    .map(([sign, n, unit]) => ({ number: `${sign}${n}`, unit, quantity: n })),
  count.map(n => ({ number: `x${n}-${n + 1}`, unit: '', quantity: n + 1 })),
  fc
    .tuple(
      fc.integer({ min: 1, max: 9 }),
      fc.constantFrom(',', '.', '’'),
      fc.constantFrom(0, 250, 500),
      fc.constantFrom('g', 'ml')
    )
    .map(([thousands, separator, rest, unit]) => ({
      number: `${thousands}${separator}${String(rest).padStart(3, '0')}`,
      unit,
      quantity: 1000 * thousands + rest
    })),
  fc
    .tuple(count, fc.constantFrom('.5', ',5', '½', ' 1/2'), fc.constantFrom('kg', 'l'))
    .map(([n, half, unit]) => ({ number: `${n}${half}`, unit, quantity: n + 0.5 }))
)

async function edit(list: TestList, name: string, values: Record<string, string>) {
  const path = `/artigo/${(await list.getItem(name)).id}`
  return list.submit(path, path, values)
}

async function editNewItem(list: TestList, name: string, values: Record<string, string>): Promise<void> {
  await list.type(name)
  assert.equal((await edit(list, name, values)).status, 303)
}

/** Each way to write an amount gets its own product, so that one list can hold them all. */
const POSITIONS: Record<string, (list: TestList, text: string, amount: WrittenAmount) => Promise<unknown>> = {
  lemons: (list, text) => list.type(`${text} lemons`),
  rice: (list, text) => list.type(`rice: ${text}`),
  cheese: (list, text, { isRange }) => list.type(isRange ? `cheese = ${text}` : `cheese ${text}`),
  'tea (green)': (list, text, { isRange }) => list.type(`tea${isRange ? ':' : ''} ${text} (green)`),
  flour: (list, text) => list.type(`Item\tQuantity\nflour\t${text}`),
  beans: (list, _, { number, unit }) => list.type(`Item\tQuantity\tUnit\nbeans\t${number}\t${unit}`),
  juice: (list, text) => editNewItem(list, 'juice', { quantity: text }),
  oats: (list, _, { number, unit }) => editNewItem(list, 'oats', { quantity: number, unit })
}

describe('one amount', () => {
  const site = setUpSuiteSite('sqlite', { household: true })
  const readItems = async (list: TestList) =>
    (await list.getItems()).map(({ name, quantity, unit }) => `${name}: ${quantity} ${unit}`.trim()).sort()

  test('reads alike before and after its name, in a cell and in the editor', async () => {
    const property = fc.asyncProperty(amounts, async amount => {
      const list = await createTestList(site.users.ana)
      const text = `${amount.number} ${amount.unit}`.trim()
      for (const write of Object.values(POSITIONS)) await write(list, text, amount)
      const expected = Object.keys(POSITIONS).map(name => `${name}: ${amount.quantity} ${amount.unit}`.trim())
      assert.deepEqual(await readItems(list), expected.sort())
    })
    await fc.assert(property, { numRuns: reduceCaseCountInQuickRun(40), endOnFailure: true })
  })

  test('is a size if it is a range after a name, without a colon or an x', async () => {
    const list = await createTestList(site.users.ana)
    const sizes = ['nappies 9-14 kg', 'nappies: 4-8 kg', 'socks 39-42', 'socks: 43-46', 'yoghurt 4 x 125 g']
    for (const size of sizes) await list.type(size)
    assert.deepEqual(await readItems(list), sizes.map(size => `${size}: 1`).sort())
  })

  test('keeps its thousandths of a gram when another field is edited', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('01.125 g saffron')
    await edit(list, 'saffron', { note: 'threads' })
    assert.deepEqual(await readItems(list), ['saffron: 1.125 g'])
  })

  test('is rejected by the editor, with what was typed, if it cannot be read', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('rice')
    const { status, text } = await edit(list, 'rice', { quantity: 'lots' })
    assert.equal(status, 400)
    assert.match(text, /name="quantity"[^>]*value="lots"|value="lots"[^>]*name="quantity"/)
  })
})
