import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fc } from '../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../helper/quick-run.ts'
import { ENGLISH, getRecipes, PANCAKES } from '../helper/recipes.ts'
import { createSharedTestList, createTestList, IF_MATCH_ANY_OPTIONS, setUpSuiteSite, type TestList } from '../helper.ts'

interface Entry {
  version: number
  text: string
  canUndo: boolean
}

const site = setUpSuiteSite('sqlite', { household: true })

async function getHistory({ user, base }: TestList, query = '') {
  const response = await user.get(`${base}/historico${query}`, { ...ENGLISH, accept: 'application/json' })
  return response.json() as { version: number; changes: Entry[]; last: Entry | null }
}

const pick = <T>(values: readonly T[], n: number): T | undefined => values[n % values.length]

async function editItem(list: TestList, n: number, fields: object) {
  const id = pick(await list.getItems(), n)?.id
  return list.user.api.patch(`${list.apiPath}/items/${id}`, fields, IF_MATCH_ANY_OPTIONS)
}

async function moveItem(from: TestList, to: TestList, n: number) {
  return from.user.api.post(`${from.apiPath}/move`, { items: [pick(await from.getItems(), n)?.id], to: to.id })
}

async function pickId({ user, apiPath }: TestList, resource: 'aisles' | 'trips', n: number) {
  const found = ((await user.api.get(`${apiPath}/${resource}`)).json() as Record<string, { id: string }[]>)[resource]
  return pick(found?.slice(-2) ?? [], n)?.id
}

/** A step may be rejected, for example when the list is empty. */
const STEPS: Record<string, (list: TestList, n: number, other: TestList) => Promise<unknown>> = {
  add: (list, n) => list.user.api.post(`${list.apiPath}/add`, { text: pick(['milk', '2 milk', '3 eggs', 'tea'], n) }),
  tick: (list, n) => editItem(list, n, { done: true }),
  untick: (list, n) => editItem(list, n, { done: false }),
  count: (list, n) => editItem(list, n, { quantity: n + 1 }),
  note: (list, n) => editItem(list, n, { note: `note ${n}` }),
  remove: async (list, n) =>
    list.user.api.delete(`${list.apiPath}/items/${pick(await list.getItems(), n)?.id}`, IF_MATCH_ANY_OPTIONS),
  async clear(list) {
    const items = (await list.getItems()).filter(({ done }) => done).map(({ id, version }) => ({ id, version }))
    return list.user.api.post(`${list.apiPath}/clear`, { items })
  },
  pay: async (list, n) =>
    list.user.api.patch(`${list.apiPath}/trips/${await pickId(list, 'trips', n)}`, { paid: n + 1 }),
  moveAway: (list, n, other) => moveItem(list, other, n),
  moveBack: (list, n, other) => moveItem(other, list, n),
  editElsewhere: (_, n, other) => editItem(other, n, { note: 'elsewhere' }),
  rename: (list, n) => list.user.api.patch(list.apiPath, { name: `Name ${n}` }, IF_MATCH_ANY_OPTIONS),
  addAisle: (list, n) => list.user.api.post(`${list.apiPath}/aisles`, { name: `Aisle ${n}` }),
  fileItem: async (list, n) => editItem(list, n, { aisleId: await pickId(list, 'aisles', n) }),
  keepRecipe: list => list.user.api.post(`${list.apiPath}/recipes`, PANCAKES),
  deleteRecipe: async list => list.user.api.delete(`${list.apiPath}/recipes/${(await getRecipes(list))[0]?.id}`),
  restore: async (list, n) =>
    list.user.api.post(`${list.apiPath}/undo`, { since: (await getHistory(list)).version - n })
}

test('History offers Undo for exactly the changes whose undo succeeds, on every page', async () => {
  const anyStep = fc.tuple(fc.constantFrom(...Object.keys(STEPS), 'add', 'tick', 'count'), fc.nat(3))
  const anySteps = fc.array(anyStep, { minLength: 10, maxLength: 14 })
  const property = fc.asyncProperty(
    anySteps,
    fc.array(fc.nat(20), { minLength: 3, maxLength: 3 }),
    async (steps, picks) => {
      const [list, other] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
      await list.add('milk', 'eggs', 'rice')
      await list.buy('rice')
      for (const [name, n] of steps) await STEPS[name]?.(list, n, other)
      for (const n of picks) {
        const { changes } = await getHistory(list)
        const older = await getHistory(list, `?antes=${changes[2]?.version}`)
        const toOffers = (entries: Entry[]) => entries.map(({ version, canUndo }) => [version, canUndo])
        assert.deepEqual(toOffers(older.changes), toOffers(changes.slice(3)))
        const offered =
          pick(
            changes.filter(({ canUndo }) => canUndo),
            n
          ) ?? []
        for (const { version, text, canUndo } of changes.filter(({ canUndo }) => !canUndo).concat(offered)) {
          const { status } = await list.user.api.post(`${list.apiPath}/changes/${version}/undo`)
          assert.equal(status === 200, canUndo, `${version} ${text} ${status}`)
        }
      }
      for (const { apiPath } of [list, other]) await list.user.api.delete(apiPath, IF_MATCH_ANY_OPTIONS)
    }
  )
  await fc.assert(property, { numRuns: reduceCaseCountInQuickRun(10) })
})

test('the menu’s Undo is the user’s last change that can be undone, which may be a restore', async () => {
  const { ana, rui } = await createSharedTestList(site.users)
  const readLast = async () => (await getHistory(ana)).last?.text.replace(/[\u2066-\u2069]/g, '')
  const first = await ana.add('milk')
  await ana.add('tea')
  await rui.edit('tea', { note: 'green' })
  assert.equal(await readLast(), 'Added “milk”.')
  const restore = await ana.post('/undo', { since: first })
  assert.equal(await readLast(), 'Restored an earlier version.')
  await ana.undo(restore)
  assert.equal(await readLast(), 'Added “milk”.')
  await ana.undo(first)
  assert.equal(await readLast(), undefined)
})

test('a version offers no restore once a later change is too old to undo', async () => {
  const list = await createTestList(site.users.ana)
  const version = await list.add('milk')
  await list.add('tea')
  assert.match(await list.getPage(`/historico/${version}`), /\/repor/)
  await site.database.query(`update changes set at = 1 where list_id = ${list.id}`)
  assert.doesNotMatch(await list.getPage(`/historico/${version}`), /\/repor/)
})
