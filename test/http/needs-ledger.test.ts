// Random weeks of a household, compared after every step with a plain ledger of who needs how much. The test uses only
// pages and the API, and none of the application's arithmetic.

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { IF_MATCH_ANY_OPTIONS } from '../helper/api-responses.ts'
import { fc } from '../helper/fast-check.ts'
import { cook, ENGLISH, keepRecipe, postSubmission, takeOff } from '../helper/recipes.ts'
import { createSharedTestList, createTestList, reduceCaseCountInQuickRun, setUpSuiteSite, TestList } from '../helper.ts'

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
  /** What the household has asked for. */
  own: Sums
  /** Set while it wants the product without having said how much. */
  isOpen: boolean
  /** Set if it did so before steps, which lead back to that. */
  wasOpen?: boolean
  dishes: Record<string, Sums>
  /** By how much users have lowered the row below what was asked for. */
  cut: Sums
  /** The note that a user wrote. */
  words: string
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

const negate = (sums: Sums): Sums => Object.fromEntries(Object.entries(sums).map(([key, size]) => [key, -size]))
const getAsked = ({ own, dishes }: Entry): Sums => sumAll([own, ...Object.values(dishes)])
const getTotal = (entry: Entry): Sums => sumAll([getAsked(entry), negate(entry.cut)])
const toProduct = (line: string): string => /([a-z]+)(?:\n|$)/.exec(line)?.[1] as string

function getEntry(ledger: Ledger, name: string): Entry {
  ledger[name] ??= { own: {}, isOpen: false, dishes: {}, cut: {}, words: '', rows: 1 }
  return ledger[name]
}

function addDish(ledger: Ledger, title: string, line: string): void {
  const { dishes } = getEntry(ledger, toProduct(line))
  dishes[title] = toSums(line, 1, dishes[title])
}

function addOwn(entry: Entry, line: string): void {
  Object.assign(entry, { own: toSums(line, 1, entry.own), isOpen: false, wasOpen: false })
}

/** Leaves the smaller of a row's amount and what the others need. */
function takeOffDish(ledger: Ledger, title: string): void {
  for (const [name, entry] of Object.entries(ledger)) {
    const { [title]: share, ...dishes } = entry.dishes
    if (!share) continue
    const rest = { ...entry, dishes }
    const cut = sumAll([getAsked(rest), negate(getTotal(entry))])
    if (Object.keys(dishes).length > 0) ledger[name] = { ...rest, cut }
    else if (entry.isOpen || Object.keys(entry.own).length > 0) {
      const own = sumAll([entry.own, negate(cut)])
      ledger[name] = { ...rest, own, cut: {}, isOpen: entry.isOpen || Object.keys(own).length === 0 }
    } else delete ledger[name]
  }
}

interface World {
  template: TestList
  /** A private list on which Pie was cooked. */
  source: TestList
  /** A list to which rows are moved for a moment. */
  other: TestList
  recipeIds: Record<string, string>
  ledger: Ledger
}

const getOpenRows = async (list: TestList) => (await list.getItems()).filter(({ done }) => !done)
const findOpenRow = async (list: TestList, name: string) => (await getOpenRows(list)).find(row => row.name === name)
const getVersion = async ({ user, apiPath }: TestList) =>
  ((await user.api.get(apiPath)).json() as { version: number }).version

async function type(list: TestList, { ledger }: World, name: string, amount: string, isPriced: boolean, sets: boolean) {
  await list.type(
    [amount, name, isPriced && (amount === '' || PRODUCTS[name]?.rates) ? PRODUCTS[name]?.price : ''].join(' ').trim()
  )
  const entry = getEntry(ledger, name)
  if (amount === '' && Object.keys(entry.own).length === 0) entry.isOpen = true
  if (amount === '') return
  const [dimension = ''] = Object.keys(toSums(amount))
  const page = await list.getPage('/', ENGLISH)
  const isAsked = (entry.own[dimension] ?? 0) > 0 && /class="plain act"[^>]*>(Add up|One more|[^<]* more)/.test(page)
  const replaces = isAsked && sets && page.includes('>Make it ')
  if (isAsked) await list.pressMessageButton(replaces ? /^Make it/ : /^Add up|more$/, page)
  if (replaces) {
    // What was cut comes off the dishes first, as when one is taken off. The rest goes with the household's earlier amount.
    entry.cut[dimension] = Math.min(entry.cut[dimension] ?? 0, sumAll(Object.values(entry.dishes))[dimension] ?? 0)
    delete entry.own[dimension]
  }
  addOwn(entry, amount)
}

async function copyOnPage(source: TestList, id: string[], target: TestList) {
  const { path, form } = getHtmlFormByAction(await source.getPage('/mover'), `${source.base}/mover`).buildSubmission()
  await postSubmission(source.user, { path, form: { ...form, id, to: target.id, do: 'copiar' } })
}

/** Adds another list's rows through the page. */
async function addRows(
  list: TestList,
  { ledger }: World,
  lines: string[],
  title: string | undefined,
  add: () => Promise<unknown>
) {
  await add()
  for (const line of lines) {
    const entry = getEntry(ledger, toProduct(line))
    entry.rows += 1
    if (title !== undefined) addDish(ledger, title, line)
    else addOwn(entry, line)
  }
  await list.acceptMergeOffer()
}

/** Changes a row's quantity by a step, or halves it. */
async function change(list: TestList, { ledger }: World, name: string, how: 'up' | 'down' | 'half', isEdit: boolean) {
  const [row, entry] = [await findOpenRow(list, name), ledger[name]]
  if (!row || !entry) return
  const step = /^(g|ml)$/.test(row.unit) ? 100 : 1
  const by = { up: step, down: -step, half: -Math.floor(row.quantity / 2) }[how]
  const quantity = Number((row.quantity + by).toFixed(3))
  if (by === 0 || quantity <= 0 || quantity > 9999) return
  if (isEdit) await list.edit(name, { quantity })
  else await list.post(`/items/${row.id}/adjust`, { by })

  const [dimension, size] = UNITS[row.unit] as [string, number]
  const isShared = Object.values(entry.dishes).some(dish => dish[dimension])
  // Counting starts at the 1 that stands for no amount.
  const start = entry.isOpen || Object.keys(getTotal(entry)).length === 0 ? 1 : 0
  const sums = by < 0 && isShared ? entry.cut : entry.own
  sums[dimension] = (sums[dimension] ?? 0) + start + (sums === entry.cut ? -by : by) * size
  entry.wasOpen ||= entry.isOpen
  entry.isOpen = Boolean(entry.wasOpen) && !isShared && quantity === 1 && row.unit === ''
  if (entry.isOpen) delete entry.own.count
}

/** Replaces a row's words on its page, or through the API with or without the lines of its amounts. */
async function writeNote(
  list: TestList,
  { ledger }: World,
  name: string,
  words: string,
  how: 'page' | 'with' | 'without'
) {
  const [row, entry] = [await findOpenRow(list, name), ledger[name]]
  if (!row || !entry) return
  const lines = row.note.slice(entry.words.length).trim()
  // Without the lines, one that looks like an amount would be a change of it.
  if (how === 'without' && lines && words.includes('+')) return
  if (how === 'page') await list.submit(`/artigo/${row.id}`, `/artigo/${row.id}`, { note: words })
  else await list.edit(name, { note: how === 'with' ? `${words}\n${lines}`.trim() : words })
  entry.words = words
}

/** Moves a row to another list, and brings it back by a move or in a JSON export. Its dishes lose their titles. */
async function travel(list: TestList, { ledger, other }: World, name: string, isExported: boolean) {
  const [row, entry] = [await findOpenRow(list, name), ledger[name]]
  if (!row || !entry) return
  const owned = new TestList(other.user, list.id)
  // An import would bring a row back from the basket.
  await owned.buy().catch(() => {})
  await owned.post('/move', { items: [row.id], to: other.id })
  if (isExported) {
    const { text: raw } = await other.user.get(`${other.base}/ficheiro.json`)
    await other.user.api.post(`/import?to=${list.id}`, undefined, {
      raw,
      headers: { 'content-type': 'application/json' }
    })
    await other.user.api.delete(`${other.apiPath}/items/${row.id}`)
  } else await other.post('/move', { items: [row.id], to: list.id })
  const dishes = Object.values(entry.dishes)
  if (dishes.length > 0) entry.dishes = { hidden: sumAll(dishes) }
}

const anyName = fc.constantFrom(...Object.keys(PRODUCTS))
const anyTitle = fc.constantFrom(...Object.keys(RECIPES))
const anyWords = fc.constantFrom('', 'organic', '≈ 250 g each', 'if cheap\n+ 2 kg')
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
  {
    arbitrary: fc.tuple(fc.constant('step' as const), anyName, fc.constantFrom('up', 'down', 'half'), fc.boolean()),
    weight: 5
  },
  {
    arbitrary: fc.tuple(fc.constant('note' as const), anyName, anyWords, fc.constantFrom('page', 'with', 'without')),
    weight: 3
  },
  { arbitrary: fc.tuple(fc.constant('travel' as const), anyName, fc.boolean()), weight: 2 },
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
      return change(list, world, action[1], action[2], action[3])
    case 'note':
      return writeNote(list, world, action[1], action[2], action[3])
    case 'travel':
      return travel(list, world, action[1], action[2])
    case 'tick': {
      const row = await findOpenRow(list, action[1])
      // A row that returns from the basket would bring its words back.
      if (row && !action[2]) await writeNote(list, world, action[1], '', 'page')
      delete ledger[action[1]]
      if (row) await list.user.postJson(`${list.base}/marcar`, { done: [row.id] })
      return row && action[2] && list.buy()
    }
    case 'template':
      return addRows(list, world, TEMPLATE, undefined, () =>
        template.user.post('/listas/encher', { from: template.id, to: list.id })
      )
    case 'copy': {
      const items = (await source.getItems()).map(({ id }) => id)
      const lines = ['200 g onions\n+ 1', '2 tbsp flour', '150 g ham']
      return addRows(list, world, lines, 'hidden', () => copyOnPage(source, items, list))
    }
  }
}

async function assertAgrees(list: TestList, ledger: Ledger): Promise<void> {
  const rows = await getOpenRows(list)
  assert.deepEqual(rows.map(({ name }) => name).sort(), Object.keys(ledger).sort())
  for (const { name, quantity, unit, note, total, needs } of rows) {
    const entry = ledger[name] as Entry
    const needed = getTotal(entry)
    // No amount is shown as 1.
    const expected = entry.isOpen || Object.keys(needed).length === 0 ? sumAll([needed, { count: 1 }]) : needed
    const shown = `${quantity} ${unit}\n${note.slice(entry.words.length)}`
    assert.ok(note.startsWith(entry.words), `${name} has the note ${note}`)
    assert.deepEqual(sumAll([toSums(shown)]), expected, `${name}: ${shown}`)
    const own = needs.filter(({ recipe }) => !recipe).flatMap(({ amounts }) => amounts)
    assert.deepEqual(sumAll(own.map(amount => toSums(`${amount.quantity} ${amount.unit}`))), sumAll([entry.own]), name)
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
      // Restoring a version cannot undo one side of a move.
      if (action[0] === 'travel') earlier.length = 0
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
    const other = await createTestList(site.users.ana)
    await template.type(TEMPLATE.join('\n'))
    await cook(source, (await keepRecipe(source, { title: 'Pie', ingredients: RECIPES.Pie })).id)

    const anyWeeks = fc.array(fc.tuple(fc.constantFrom(0, 1), anyAction), { minLength: 1, maxLength: 25, size: 'max' })
    const property = fc.asyncProperty(anyWeeks, async actions => {
      const { ana, rui } = await createSharedTestList(site.users)
      const world: World = { template, source, other, recipeIds: {}, ledger: {} }
      for (const [title, ingredients] of Object.entries(RECIPES))
        world.recipeIds[title] = (await keepRecipe(ana, { title, ingredients })).id
      // An account can have only so many lists.
      await live(world, [ana, rui], actions).finally(() => ana.user.api.delete(ana.apiPath, IF_MATCH_ANY_OPTIONS))
    })
    await fc.assert(property, { numRuns: reduceCaseCountInQuickRun(60) })
  })
})
