// Random weeks of a household, compared after every step with a plain ledger of who needs how much. The test uses only
// pages and the API, and none of the application's arithmetic.

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { IF_MATCH_ANY_OPTIONS } from '../helper/api-responses.ts'
import { fc } from '../helper/fast-check.ts'
import { cook, ENGLISH, keepRecipe, takeOff } from '../helper/recipes.ts'
import {
  createSharedTestList,
  createTestList,
  reduceCaseCountInQuickRun,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

/** Each unit's dimension, and its size in that. */
const UNITS: Record<string, [string, number]> = {
  '': ['count', 1],
  g: ['weight', 1],
  kg: ['weight', 1000],
  ml: ['volume', 1],
  l: ['volume', 1000],
  tsp: ['spoons', 1],
  tbsp: ['spoons', 3]
}

/** What the household may type, and the one price that it knows: that of a pack, or one for each piece or gram. */
const PRODUCTS = {
  flour: { amounts: ['', '1.5 kg', '6000 g', '2', '3 tbsp'], price: '£1.20', pack: 1.2 },
  milk: { amounts: ['', '1 l', '500 ml', '2'], price: '£1.45', pack: 1.45 },
  onions: { amounts: ['', '1', '3', '500 g'], price: '£0.90', pack: 0.9 },
  lemons: { amounts: ['', '1', '4'], price: '£0.30 each', rates: { count: 0.3 } },
  ham: { amounts: ['', '200 g', '1 kg'], price: '£10/kg', rates: { weight: 0.01 } },
  salt: { amounts: ['', '500 g'], price: '£0.65', pack: 0.65 }
} as Record<string, { amounts: string[]; price: string; pack?: number; rates?: Record<string, number> }>

const RECIPES: Record<string, string[]> = {
  Soup: ['2 onions', '300 ml milk', '25 g flour', 'salt', '1 lemons'],
  Cake: ['5000 g flour', '1 l milk', '2 lemons', '1 tsp salt'],
  Pie: ['200 g onions', '1 onions', '2 tbsp flour', '150 g ham']
}
const TEMPLATE = ['200 g flour\n  > + 3 tbsp', '2 lemons', '1 l milk']

type Sums = Record<string, number>

interface Entry {
  /** Negative once a user has lowered the row below what its dishes need. */
  own: Sums
  isListed: boolean
  /** Set while the household wants the product without having said how much. */
  isOpenEnded: boolean
  /** Set if it did so before steps, which lead back to that. */
  wasOpenEnded?: boolean
  dishes: Record<string, Sums>
  /** How many rows were merged into this one, each of which may have cost a pack. */
  rows: number
}
type Ledger = Record<string, Entry>

/** Sums the amounts in a text: the one at its start, and those of its `+` lines. */
function toSums(text: string, factor = 1, sums: Sums = {}): Sums {
  for (const [, number, unit = ''] of text.matchAll(/(?:^|\+ )([\d.,]+)(?: (k?g|m?l|tb?sp)\b)?/g)) {
    const [dimension, size] = UNITS[unit] as [string, number]
    sums[dimension] = (sums[dimension] ?? 0) + factor * size * Number(number?.replace(',', '.'))
  }
  return sums
}

function sumAll(all: Sums[]): Sums {
  const total: Sums = {}
  for (const [dimension, size] of all.flatMap(Object.entries)) total[dimension] = (total[dimension] ?? 0) + size
  return Object.fromEntries(
    Object.entries(total).flatMap(([key, size]) => (size > 1e-6 ? [[key, Number(size.toFixed(3))]] : []))
  )
}

const getTotal = ({ own, dishes }: Entry): Sums => sumAll([own, ...Object.values(dishes)])
const toProduct = (line: string): string => /([a-z]+)(?:\n|$)/.exec(line)?.[1] as string

function getEntry(ledger: Ledger, name: string): Entry {
  ledger[name] ??= { own: {}, isListed: false, isOpenEnded: false, dishes: {}, rows: 1 }
  return ledger[name]
}

function countAsOne(entry: Entry): void {
  if (entry.isOpenEnded) toSums('1', 1, entry.own)
  entry.isOpenEnded = false
}

function addDish(ledger: Ledger, title: string, line: string): void {
  const { dishes } = Object.assign(getEntry(ledger, toProduct(line)), { wasOpenEnded: false })
  dishes[title] = toSums(line, 1, dishes[title])
}

function takeOffDish(ledger: Ledger, title: string): void {
  for (const [name, entry] of Object.entries(ledger)) {
    const { [title]: share, ...dishes } = entry.dishes
    if (!share || Object.keys(share).some(dimension => (entry.own[dimension] ?? 0) < 0)) continue
    const rest = { ...entry, dishes, wasOpenEnded: false }
    const isEmpty = Object.keys(getTotal(rest)).length === 0 && !entry.isOpenEnded
    if (isEmpty && !entry.isListed && Object.keys(dishes).length === 0) delete ledger[name]
    else if (!isEmpty || !entry.isListed)
      ledger[name] = { ...rest, isListed: rest.isListed || Object.keys(dishes).length === 0 }
  }
}

interface World {
  template: TestList
  /** A private list on which Pie was cooked. */
  source: TestList
  recipeIds: Record<string, string>
  ledger: Ledger
}

const getOpenRows = async (list: TestList) => (await list.getItems()).filter(({ done }) => !done)
const findOpenRow = async (list: TestList, name: string) => (await getOpenRows(list)).find(row => row.name === name)
const getVersion = async ({ user, apiPath }: TestList) =>
  ((await user.api.get(apiPath)).json() as { version: number }).version

async function reopen(list: TestList, entry: Entry, name: string): Promise<void> {
  if (!entry.wasOpenEnded || (await findOpenRow(list, name))?.quantity !== 1) return
  toSums('1', -1, entry.own)
  entry.isOpenEnded = true
}

async function type(list: TestList, { ledger }: World, name: string, amount: string, isPriced: boolean, sets: boolean) {
  await list.type(
    [amount, name, isPriced && (amount === '' || PRODUCTS[name]?.rates) ? PRODUCTS[name]?.price : ''].join(' ').trim()
  )
  const entry = getEntry(ledger, name)
  const hasOwnAmount = entry.isListed && Object.keys(sumAll([entry.own])).length > 0
  entry.isListed = true
  if (amount === '' && !hasOwnAmount) entry.isOpenEnded = true
  if (amount === '') return
  const [dimension = ''] = Object.keys(toSums(amount))
  const page = await list.getPage('/', ENGLISH)
  const isAsked = (entry.own[dimension] ?? 0) > 0 && /class="plain act"[^>]*>(Add up|One more|[^<]* more)/.test(page)
  const replaces = isAsked && sets && page.includes('>Make it ')
  if (isAsked) await list.pressMessageButton(replaces ? /^Make it/ : /^Add up|more$/, page)
  if (replaces) entry.own[dimension] = 0
  toSums(amount, 1, entry.own)
  // *Make it* is an edit, like a step.
  entry.wasOpenEnded &&= replaces
  entry.isOpenEnded = false
  if (replaces) await reopen(list, entry, name)
}

/** Adds another list's rows by their sum, and merges those that this leaves apart. */
async function addRows(
  list: TestList,
  { ledger }: World,
  lines: string[],
  title: string | undefined,
  add: () => Promise<unknown>
) {
  const before = await getOpenRows(list)
  await add()
  for (const line of lines) {
    const name = toProduct(line)
    const entry = getEntry(ledger, name)
    if (/^\d+ [a-z]+$/.test(line) && before.find(row => row.name === name)?.unit === '') countAsOne(entry)
    if (title !== undefined) addDish(ledger, title, line)
    else
      Object.assign(entry, { own: toSums(line, 1, entry.own), isListed: true, isOpenEnded: false, wasOpenEnded: false })
  }
  const rows = await getOpenRows(list)
  for (const [name, entry] of Object.entries(ledger)) entry.rows += rows.filter(row => row.name === name).length - 1
  await list.acceptMergeOffer()
}

async function step(list: TestList, { ledger }: World, name: string, sign: number, isEdit: boolean) {
  const row = await findOpenRow(list, name)
  const entry = ledger[name]
  if (!row || !entry || (!entry.isOpenEnded && Object.keys(getTotal(entry)).length === 0)) return
  const by = sign * (/^(g|ml)$/.test(row.unit) ? 100 : 1)
  const quantity = Number((row.quantity + by).toFixed(3))
  if (quantity <= 0 || quantity > 9999) return
  if (isEdit) await list.edit(name, { quantity })
  else await list.post(`/items/${row.id}/adjust`, { by })
  entry.wasOpenEnded ||= entry.isOpenEnded
  countAsOne(entry)
  toSums(`${Math.abs(by)} ${row.unit}`, sign, entry.own)
  await reopen(list, entry, name)
}

const anyName = fc.constantFrom(...Object.keys(PRODUCTS))
const anyTitle = fc.constantFrom(...Object.keys(RECIPES))
const anyTyped = anyName.chain(name =>
  fc.tuple(
    fc.constant('type' as const),
    fc.constant(name),
    fc.constantFrom(...(PRODUCTS[name]?.amounts ?? [])),
    fc.boolean(),
    fc.boolean()
  )
)
const anyAction = fc.oneof(
  { arbitrary: anyTyped, weight: 7 },
  { arbitrary: fc.tuple(fc.constant('cook' as const), anyTitle), weight: 4 },
  { arbitrary: fc.tuple(fc.constant('take off' as const), anyTitle), weight: 3 },
  { arbitrary: fc.tuple(fc.constant('step' as const), anyName, fc.constantFrom(1, -1), fc.boolean()), weight: 3 },
  { arbitrary: fc.tuple(fc.constant('tick' as const), anyName, fc.boolean()), weight: 3 },
  { arbitrary: fc.tuple(fc.constantFrom('template' as const, 'copy' as const)), weight: 2 },
  { arbitrary: fc.tuple(fc.constant('undo' as const)), weight: 2 }
)
type Action = typeof anyAction extends fc.Arbitrary<infer A> ? A : never

async function act(list: TestList, world: World, action: Exclude<Action, ['undo']>): Promise<unknown> {
  const { ledger, recipeIds, template, source } = world
  switch (action[0]) {
    case 'type':
      return type(list, world, action[1], action[2], action[3], action[4])
    case 'cook':
      for (const line of RECIPES[action[1]] ?? []) addDish(ledger, action[1], line)
      return cook(list, recipeIds[action[1]] as string)
    case 'take off':
      takeOffDish(ledger, action[1])
      return takeOff(list, recipeIds[action[1]] as string)
    case 'step':
      return step(list, world, action[1], action[2], action[3])
    case 'tick': {
      const row = await findOpenRow(list, action[1])
      delete ledger[action[1]]
      if (row) await list.user.postJson(`${list.base}/marcar`, { done: [row.id] })
      return row && action[2] && list.buy()
    }
    case 'template':
      return addRows(list, world, TEMPLATE, undefined, () =>
        template.user.api.post(`${list.apiPath}/fill`, { from: template.id })
      )
    case 'copy': {
      const items = (await source.getItems()).map(({ id }) => id)
      const lines = ['200 g onions\n+ 1', '2 tbsp flour', '150 g ham']
      return addRows(list, world, lines, 'hidden', () => source.post('/copy', { items, to: list.id, merge: true }))
    }
  }
}

async function assertAgrees(list: TestList, ledger: Ledger): Promise<void> {
  const rows = await getOpenRows(list)
  assert.deepEqual(rows.map(({ name }) => name).sort(), Object.keys(ledger).sort())
  for (const { name, quantity, unit, note, total } of rows) {
    const entry = ledger[name] as Entry
    const needed = getTotal(entry)
    // No amount is stored as 1.
    const expected = entry.isOpenEnded || Object.keys(needed).length === 0 ? sumAll([needed, { count: 1 }]) : needed
    const shown = `${quantity} ${unit}\n${note}`
    assert.deepEqual(sumAll([toSums(shown)]), expected, `${name}: ${shown}`)
    const { pack = 0, rates = {} } = PRODUCTS[name] ?? {}
    const byAmount = Object.entries(rates).map(([dimension, rate]) => rate * (expected[dimension] ?? 0))
    const limit = Math.max(pack * Math.max(1, entry.own.count ?? 0) * entry.rows, ...byAmount)
    assert.ok((total ?? 0) <= limit + 0.011, `${name}: ${shown} costs ${total}, and at most ${limit} was stated`)
  }
}

/** Lives through the actions on a new list, which Ana and Rui take in turns as their numbers say. */
async function live(world: World, lists: TestList[], actions: [number, Action][]): Promise<void> {
  const earlier: { ledger: Ledger; version: number }[] = []
  for (const [user, action] of actions) {
    const list = lists[user] as TestList
    const version = await getVersion(list)
    if (action[0] !== 'undo') {
      earlier.push({ ledger: structuredClone(world.ledger), version })
      await act(list, world, action)
    } else {
      const last = earlier.pop() ?? { ledger: world.ledger, version }
      // A change without an effect cannot be undone, so the response may be an error.
      if (version === last.version + 1) await list.user.api.post(`${list.apiPath}/changes/${version}/undo`)
      else if (version > last.version) await list.user.api.post(`${list.apiPath}/undo`, { since: last.version })
      world.ledger = last.ledger
    }
    await assertAgrees(list, world.ledger)
  }
}

describe('a list beside a ledger of needs', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  test('loses and invents no amount, and costs no more than its stated prices imply', async () => {
    const [template, source] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
    await template.type(TEMPLATE.join('\n'))
    await cook(source, (await keepRecipe(source, { title: 'Pie', ingredients: RECIPES.Pie })).id)

    const anyWeeks = fc.array(fc.tuple(fc.constantFrom(0, 1), anyAction), { minLength: 1, maxLength: 25, size: 'max' })
    const property = fc.asyncProperty(anyWeeks, async actions => {
      const { ana, rui } = await createSharedTestList(site.users)
      const world: World = { template, source, recipeIds: {}, ledger: {} }
      for (const [title, ingredients] of Object.entries(RECIPES))
        world.recipeIds[title] = (await keepRecipe(ana, { title, ingredients })).id
      // An account can have only so many lists.
      await live(world, [ana, rui], actions).finally(() => ana.user.api.delete(ana.apiPath, IF_MATCH_ANY_OPTIONS))
    })
    await fc.assert(property, { numRuns: reduceCaseCountInQuickRun(60) })
  })
})
