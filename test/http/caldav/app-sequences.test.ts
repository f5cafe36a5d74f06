import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DAY_MS } from '../../../src/shared/time.ts'
import { readTodoProperty } from '../../helper/caldav.ts'
import { describeRow } from '../../helper/one-row-cases.ts'
import { cookNew, describeRows, readRowRecipes, takeOff } from '../../helper/recipes.ts'
import { Errands, HomeAssistant, ReplayedApp, readShownFields, TasksOrg, tickedAgo } from '../../helper/task-apps.ts'
import { createSharedTestList, forEachEngine, setUpSuiteSite, type TestList } from '../../helper.ts'

interface Scene {
  app: ReplayedApp
  /** The partner, who uses the page. */
  rui: TestList
  /** Moves everything that has happened into the past. */
  wait(ms: number): Promise<unknown>
}

/** The app has read `200 g butter`, and retries each request. `rows` are those of the list afterwards. */
type Sequence = [title: string, apps: (typeof ReplayedApp)[], run: (scene: Scene) => Promise<unknown>, rows: string[]]

const CACHING = [HomeAssistant, Errands, ReplayedApp]
const ALL = [...CACHING, TasksOrg]
const HOUR_MS = 3_600_000
const DUE = { DUE: '20270105T100000Z' }

const raise = (rui: TestList) => rui.post('/add', { text: '300 g butter\n  > + 3 tbsp', merge: true })
const RAISED = '500 g butter (+ 3 tbsp)'
const SPLIT = ['300 g butter (+ 3 tbsp)', '✓ 200 g butter']

const listRows = async (list: TestList) =>
  (await list.getItems()).map(item => `${item.done ? '✓ ' : ''}${describeRow(item)}`).sort()

const SEQUENCES: Sequence[] = [
  [
    'a date keeps a partner’s amounts',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.save(DUE)
    },
    [RAISED]
  ],
  [
    'a new note keeps a partner’s amounts',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.save({ DESCRIPTION: 'salted' })
    },
    ['500 g butter (salted, + 3 tbsp)']
  ],
  [
    'a new name keeps a partner’s amounts',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.save({ SUMMARY: '200 g ghee' })
    },
    ['500 g ghee (+ 3 tbsp)']
  ],
  [
    'a new amount applies, and keeps a partner’s name and further amounts',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { name: 'ghee' })
      await rui.type('3 tbsp ghee')
      await app.save({ SUMMARY: '250 g butter' })
    },
    ['250 g ghee (+ 3 tbsp)']
  ],
  [
    'a typed price keeps a partner’s amounts',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.save({ SUMMARY: '200 g butter 3€' })
    },
    ['500 g butter (+ 3 tbsp) = 7.5']
  ],
  [
    'a typed shop is not shown in the title afterwards',
    ALL,
    async ({ app, rui }) => {
      await app.save({ SUMMARY: '200 g butter @Lidl' })
      assert.equal((await rui.getItem('butter')).shop, 'Lidl')
    },
    ['200 g butter']
  ],
  [
    'a typed title that is sent again keeps a partner’s shop and price',
    [Errands, ReplayedApp],
    async ({ app, rui }) => {
      await app.save({ SUMMARY: 'butter 200g 3€ @Lidl' })
      await rui.edit('butter', { shop: 'Aldi', price: 4 })
      await app.save(DUE)
      assert.equal((await rui.getItem('butter')).shop, 'Aldi')
    },
    ['200 g butter = 4']
  ],
  [
    'an earlier name with a number is not read as an amount',
    [HomeAssistant],
    async ({ app, rui }) => {
      await rui.edit('butter', { name: '19 Crimes', quantity: 1, unit: '' })
      await app.poll()
      await rui.edit('19 Crimes', { name: 'wine', quantity: 2 })
      await app.save(DUE)
    },
    ['2 wine']
  ],
  [
    'a new further amount keeps a partner’s note',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { note: 'salted' })
      await app.save({ DESCRIPTION: '+ 1 tbsp' })
    },
    ['200 g butter (salted, + 1 tbsp)']
  ],
  [
    'a long note keeps the amounts below it',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.poll()
      await app.save({ DESCRIPTION: `${'x'.repeat(600)}\n+ 3 tbsp` })
    },
    [`500 g butter (${'x'.repeat(490)}…, + 3 tbsp)`]
  ],
  [
    'a restated amount follows a new one',
    ALL,
    async ({ app, rui, wait }) => {
      await rui.edit('butter', { done: true })
      await wait(DAY_MS)
      await rui.type('200 g butter\n  > ≈ 1 cup')
      await app.poll()
      await app.save({ SUMMARY: '400 g butter' })
    },
    ['400 g butter (≈ 2 cups)']
  ],
  [
    'an empty title and progress change nothing',
    [ReplayedApp],
    async ({ app }) => {
      await app.save({ SUMMARY: null, 'PERCENT-COMPLETE': '50' })
      assert.doesNotMatch((await app.client.get(app.todo.href)).data, /PERCENT/)
    },
    ['200 g butter']
  ],
  [
    'saving without a change keeps a partner’s amount',
    CACHING,
    async ({ app, rui }) => {
      await rui.edit('butter', { quantity: 500 })
      await app.save({})
    },
    ['500 g butter']
  ],
  [
    'a date keeps a partner’s tick',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { done: true })
      await app.save(DUE)
    },
    ['✓ 200 g butter']
  ],
  [
    'a date on a completed to-do leaves one that is wanted again',
    ALL,
    async ({ app, rui, wait }) => {
      await rui.edit('butter', { done: true })
      await wait(DAY_MS)
      await app.poll()
      await rui.type('1 kg butter')
      await app.save(DUE)
    },
    ['1 kg butter']
  ],
  [
    'a note keeps a partner’s tick',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { done: true })
      await app.save({ DESCRIPTION: 'salted' })
    },
    ['✓ 200 g butter (salted)']
  ],
  [
    'a note keeps a partner’s untick',
    ALL,
    async ({ app, rui }) => {
      await app.tick()
      await rui.edit('butter', { done: false })
      await app.save({ DESCRIPTION: 'salted' })
    },
    ['200 g butter (salted)']
  ],
  [
    'a raise of what a partner has bought is to buy',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { done: true })
      await app.save({ SUMMARY: '500 g butter' })
    },
    ['300 g butter', '✓ 200 g butter']
  ],
  [
    'a tick after an edit applies',
    ALL,
    async ({ app }) => {
      await app.save({ DESCRIPTION: 'salted' })
      await app.tick()
    },
    ['✓ 200 g butter (salted)']
  ],
  [
    'a deletion leaves what a partner has added',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.remove()
    },
    ['300 g butter (+ 3 tbsp)']
  ],
  [
    'a partner’s tick can be taken back',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { done: true })
      await app.poll()
      await app.untick()
    },
    ['200 g butter']
  ],

  [
    'a tick buys what it saw',
    CACHING,
    async ({ app, rui }) => {
      await raise(rui)
      await app.tick()
    },
    SPLIT
  ],
  [
    'a tick in a shop without a connection buys what it saw',
    [TasksOrg],
    async ({ app, rui, wait }) => {
      await wait(2 * HOUR_MS)
      await raise(rui)
      await app.tick(tickedAgo(HOUR_MS))
    },
    SPLIT
  ],
  [
    'a tick after a note, before the app has read the result, buys what it saw',
    CACHING,
    async ({ app, rui }) => {
      await raise(rui)
      const { fields } = app
      await app.save({ DESCRIPTION: 'salted' })
      await app.tick({ ...fields, STATUS: 'COMPLETED' })
    },
    ['300 g butter (salted, + 3 tbsp)', '✓ 200 g butter (salted)']
  ],
  [
    'a tick with its own amount, or from a wrong clock, leaves no rest',
    [TasksOrg],
    async ({ app, rui, wait }) => {
      await wait(2 * HOUR_MS)
      await rui.edit('butter', { quantity: 500 })
      await app.tick({ SUMMARY: '600 g butter', ...tickedAgo(HOUR_MS) })
      await app.untick()
      await app.tick(tickedAgo(DAY_MS))
    },
    ['✓ 600 g butter']
  ],
  [
    'a tick leaves a further amount that it did not see',
    CACHING,
    async ({ app, rui }) => {
      await rui.type('3 tbsp butter')
      await app.tick()
    },
    ['3 tbsp butter', '✓ 200 g butter']
  ],
  [
    'a tick buys all that it saw',
    ALL,
    async ({ app, rui }) => {
      await raise(rui)
      await app.poll()
      await app.tick()
    },
    [`✓ ${RAISED}`]
  ],
  [
    'a tick keeps an amount that a partner lowered',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { quantity: 100, note: 'salted' })
      await app.tick()
    },
    ['✓ 100 g butter (salted)']
  ],
  [
    'a tick of what a partner has bought changes nothing',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { quantity: 500, done: true })
      await app.tick()
    },
    ['✓ 500 g butter']
  ],
  [
    'an untick after a stale tick keeps a partner’s note',
    CACHING,
    async ({ app, rui }) => {
      await rui.edit('butter', { note: 'salted' })
      await app.tick()
      await app.untick()
    },
    ['200 g butter (salted)']
  ],
  [
    'a tick by voice, which has no note, keeps the note and buys its amounts',
    [HomeAssistant],
    async ({ app, rui }) => {
      await raise(rui)
      await app.poll()
      await app.tick({ DESCRIPTION: null })
    },
    [`✓ ${RAISED}`]
  ],

  [
    'a tick by voice of what a partner has bought keeps the note',
    [HomeAssistant],
    async ({ app, rui }) => {
      await app.save({ DESCRIPTION: 'salted' })
      await rui.edit('butter', { done: true })
      await app.tick({ DESCRIPTION: null })
    },
    ['✓ 200 g butter (salted)']
  ],
  [
    'an untick with an earlier title and without the note applies',
    [TasksOrg],
    async ({ app, rui }) => {
      await rui.edit('butter', { quantity: 500, note: 'for the party', done: true })
      await app.poll()
      await app.untick({ SUMMARY: '200 g butter', DESCRIPTION: null })
    },
    ['200 g butter']
  ],
  [
    'a tick with a removed date and note applies',
    [TasksOrg],
    async ({ app }) => {
      await app.save({ ...DUE, DESCRIPTION: 'salted' })
      await app.tick({ DUE: null, DESCRIPTION: null })
      assert.equal(readTodoProperty((await app.client.get(app.todo.href)).data, 'DUE'), undefined)
    },
    ['✓ 200 g butter']
  ],
  [
    'a user can take back their own edit',
    ALL,
    async ({ app }) => {
      await app.save({ SUMMARY: '500 g butter', DESCRIPTION: 'salted' })
      await app.save({ SUMMARY: '200 g butter', DESCRIPTION: null })
    },
    ['200 g butter']
  ],
  [
    'a user can take back their own edit together with another',
    ALL,
    async ({ app }) => {
      await app.save({ SUMMARY: '500 g butter', DESCRIPTION: 'salted' })
      await app.save({ SUMMARY: '200 g ghee', DESCRIPTION: null, ...DUE })
    },
    ['200 g ghee']
  ],
  [
    'a partner’s edit can be taken back after another edit',
    [Errands],
    async ({ app, rui }) => {
      await rui.edit('butter', { quantity: 500 })
      for (const changes of [{ SUMMARY: '200 g butter' }, { SUMMARY: '200 g butter' }, DUE]) {
        await app.poll()
        await app.save(changes)
        assert.deepEqual(await listRows(rui), ['500 g butter'])
      }
      await app.save({ SUMMARY: '200 g butter' })
    },
    ['200 g butter']
  ],
  [
    'a partner’s edit can be taken back at once',
    [TasksOrg],
    async ({ app, rui }) => {
      await raise(rui)
      await app.poll()
      await app.save({ SUMMARY: '200 g butter', DESCRIPTION: null })
    },
    // An amount whose line is left out stays.
    ['200 g butter (+ 3 tbsp)']
  ],
  [
    'a partner’s edit can be taken back at the second attempt',
    [HomeAssistant, ReplayedApp],
    async ({ app, rui }) => {
      await rui.edit('butter', { quantity: 500 })
      for (const attempt of [1, 2]) {
        await app.poll()
        assert.equal(app.fields.SUMMARY, '500 g butter', `before attempt ${attempt}`)
        await app.save({ SUMMARY: '200 g butter' })
      }
    },
    ['200 g butter']
  ],
  [
    'a partner’s edit can be taken back a week later',
    [HomeAssistant],
    async ({ app, rui, wait }) => {
      await raise(rui)
      await wait(7 * DAY_MS)
      await app.poll()
      await app.save({ SUMMARY: '200 g butter', DESCRIPTION: null })
    },
    // An amount whose line is left out stays.
    ['200 g butter (+ 3 tbsp)']
  ],
  [
    'a copy of a week ago keeps a partner’s amounts',
    [Errands, ReplayedApp],
    async ({ app, rui, wait }) => {
      await raise(rui)
      await wait(7 * DAY_MS)
      await app.tick()
    },
    SPLIT
  ],

  [
    'removing a completed to-do removes it',
    ALL,
    async ({ app, rui }) => {
      await rui.edit('butter', { done: true })
      await app.remove()
    },
    []
  ],
  [
    'removing a completed to-do leaves one that is wanted again',
    ALL,
    async ({ app, rui }) => {
      await app.tick()
      await rui.type('1 kg butter')
      await app.remove()
    },
    ['1 kg butter']
  ],
  [
    'a to-do that a partner unticked is removed at the second attempt',
    ALL,
    async ({ app, rui }) => {
      for (const done of [true, false]) await rui.edit('butter', { done })
      await app.remove()
      await app.poll()
      assert.equal(app.client.cache.size, 1)
      await app.remove()
    },
    []
  ],
  [
    'a to-do that its user unticked is removed',
    ALL,
    async ({ app }) => {
      await app.tick()
      await app.untick()
      await app.remove()
    },
    []
  ]
]

forEachEngine('CalDAV: apps that write without If-Match', engine => {
  const site = setUpSuiteSite(engine, { household: true, env: { API_LIMIT: '100000', WRITE_LIMIT: '100000' } })

  async function setUp(App: typeof ReplayedApp, entry: string): Promise<Scene> {
    const { ana, rui } = await createSharedTestList(site.users)
    await rui.type(entry)
    const app = new App(ana)
    await app.poll()
    async function wait(ms: number) {
      await site.database.query(`update changes set at = at - ${ms} where list_id = ${ana.id}`)
      await site.database.query(`update compras set done_at = done_at - ${ms} where list_id = ${ana.id}`)
    }
    return { app, rui, wait }
  }

  for (const [title, apps, run, rows] of SEQUENCES) {
    // The other engines store the same decisions.
    for (const App of engine === 'sqlite' ? apps : apps.slice(0, 1)) {
      test(`${App.name}: ${title}`, async () => {
        const scene = await setUp(App, '200 g butter')
        await run(scene)
        const { app, rui } = scene
        assert.deepEqual(await listRows(rui), rows)
        await app.poll()
        assert.equal(app.client.cache.size, rows.length)
        if (rows.length === 0) return
        const shown = readShownFields((await app.client.get(app.todo.href)).data)
        assert.deepEqual(app.fields, { ...app.fields, ...shown }, 'the app shows what is stored')
        if (rows.length > 1) assert.equal(shown.STATUS, 'COMPLETED', 'the ticked to-do keeps its UID')
      })
    }
  }

  test('the rest of a tick is the recipe’s, and one undo joins both rows', async () => {
    const { app, rui } = await setUp(HomeAssistant, '2 eggs @Lidl')
    const recipe = await cookNew(rui, 'Pancakes', '12 eggs')
    const whole = await describeRows(rui)
    await app.tick()
    assert.deepEqual(await listRows(rui), ['12 eggs', '✓ 2 eggs'])
    assert.deepEqual(
      (await rui.getItems()).map(({ shop }) => shop),
      ['Lidl', 'Lidl']
    )
    const { version } = await rui.user.api.getChangesSince(0, rui.id)
    await takeOff(rui, recipe)
    assert.deepEqual(await listRows(rui), ['✓ 2 eggs'])
    for (const undone of [version + 1, version]) await rui.undo(undone)
    assert.deepEqual(await describeRows(rui), whole)
    assert.match(String(readRowRecipes(await rui.getPage()).eggs), /Pancakes/)
  })

  for (const [first, second, totals] of [
    ['2 kg oranges 2€/kg', '1 kg oranges', [2, 4]],
    ['2 beers 1€ each', '4 beers', [4, 2]]
  ] as const) {
    test(`a tick divides the price of “${first}” and “${second}”`, async () => {
      const { app, rui } = await setUp(HomeAssistant, first)
      await rui.post('/add', { text: second, merge: true })
      await app.tick()
      assert.deepEqual(
        (await rui.getItems()).map(({ total }) => total),
        totals
      )
    })
  }
})
