import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertDavError, buildTodo, readTodoProperty, TestTaskApp, withTodoProperties } from '../../helper/caldav.ts'
import { fc } from '../../helper/fast-check.ts'
import {
  createSharedTestList,
  createTestList,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  reduceCaseCountInQuickRun,
  setUpSuiteSite
} from '../../helper.ts'

const WORDS = [
  'milk',
  '2',
  '1,500',
  'kg',
  '@Lidl',
  '5€',
  '"',
  '\\n',
  '\\',
  ';',
  ',',
  '<a>&',
  ']]>',
  '[x]',
  '🍊',
  'e\u0301',
  'חלב',
  '\uffff',
  '\u00a0',
  'END:VTODO'
]
const generateText = (words: string[], maxLength: number) =>
  fc.array(fc.constantFrom(...words), { maxLength, size: 'max' }).map(parts => parts.join(' '))

const generatedItem = fc.record({
  name: fc.tuple(generateText(WORDS, 4), generateText(WORDS, 4)).map(parts => parts.join(' tea ')),
  note: generateText([...WORDS, '\n'], 40),
  quantity: fc.constantFrom(1, 2, 0.5, 1.125, 1500),
  unit: fc.constantFrom('', 'kg', 'g', 'can', 'whatsit'),
  price: fc.constantFrom(null, 1.99)
})

const STEPS = [
  'add',
  'put',
  'putCached',
  'delete',
  'edit',
  'clear',
  'merge',
  'moveOut',
  'moveIn',
  'undo',
  'revert',
  'sync'
] as const

forEachEngine('CalDAV: syncing', engine => {
  const site = setUpSuiteSite(engine, { household: true, env: { API_LIMIT: '100000', WRITE_LIMIT: '100000' } })

  test('GET followed by PUT changes nothing', async () => {
    const list = await createTestList(site.users.ana)
    const app = new TestTaskApp(list)
    await fc.assert(
      fc.asyncProperty(
        generatedItem,
        fc.boolean(),
        fc.boolean(),
        fc.uuid(),
        async (item, isFromApp, isConditional, uid) => {
          const properties = {
            SUMMARY: item.name,
            DESCRIPTION: item.note.repeat(5),
            'X-OWN': item.note,
            CATEGORIES: item.name
          }
          if (isFromApp) await app.send('PUT', uid, withTodoProperties(buildTodo(uid), properties))
          else await list.add(item)
          if (item.quantity > 1) await list.edit((await list.getItems())[0]?.name ?? '', { done: true })
          const [added] = await app.sync()
          const todo = await app.get(added?.href ?? assert.fail('nothing was added'))
          assert.deepEqual(todo, app.cache.get(todo.href))
          assert.ok(todo.data.split('\r\n').every(line => Buffer.byteLength(line) <= 75))
          const { syncToken } = app
          assert.deepEqual(await app.update(todo, {}, isConditional ? { 'if-match': todo.etag } : {}), todo)
          assert.deepEqual([await app.sync(), app.syncToken], [[], syncToken])
        }
      ),
      { numRuns: reduceCaseCountInQuickRun(150), endOnFailure: true }
    )
  })

  test('an app that follows the sync tokens has the list’s items, across undo, merge, move and clear', async () => {
    const steps = fc.array(fc.tuple(fc.constantFrom(...STEPS), fc.nat(99)), { minLength: 40, maxLength: 40 })
    await fc.assert(
      fc.asyncProperty(steps, async generated => {
        const { ana, rui } = await createSharedTestList(site.users)
        const [app, other, { api }] = [new TestTaskApp(ana), await createTestList(rui.user), rui.user]
        const assertInSync = async () => {
          const expected = (await ana.getItems()).map(({ name, quantity }) =>
            quantity === 1 ? name : `${quantity} ${name}`
          )
          assert.deepEqual(await app.syncSummaries(), expected.sort())
          const fresh = new TestTaskApp(ana)
          await fresh.sync()
          assert.deepEqual(app.cache, fresh.cache)
          assert.equal(
            new Set([...app.cache.values()].map(({ data }) => readTodoProperty(data, 'UID'))).size,
            expected.length
          )
        }
        await rui.add('milk', 'milk', 'tea')
        await assertInSync()

        for (const [step, number] of generated) {
          const pick = <T>(values: T[]) => values[number % values.length]
          const { version } = await api.getChangesSince(0, rui.id)
          const [items, cached] = [await rui.getItems(), pick([...app.cache.values()])]
          const [item, name] = [pick(items), pick(['milk', 'tea'])]
          const send = {
            add: () => api.post(`${rui.apiPath}/items`, { id: `id-${number % 3}`, name }),
            put: () =>
              app.send(
                'PUT',
                `${number % 3}.ics`,
                buildTodo(`${number % 4}`, `SUMMARY:${name}`, `PRIORITY:${number % 9}`)
              ),
            putCached: () =>
              cached && app.send('PUT', cached.href, withTodoProperties(cached.data, { STATUS: 'COMPLETED' })),
            delete: () => cached && app.send('DELETE', cached.href),
            edit: () =>
              item &&
              api.patch(
                `${rui.apiPath}/items/${item.id}`,
                { quantity: number + 1, done: number > 50 },
                IF_MATCH_ANY_OPTIONS
              ),
            clear: () =>
              item && api.post(`${rui.apiPath}/clear`, { items: items.map(({ id, version }) => ({ id, version })) }),
            merge: () => rui.acceptMergeOffer(),
            moveOut: () => item && api.post(`${rui.apiPath}/move`, { items: [item.id], to: other.id }),
            moveIn: async () => {
              const away = pick(await other.getItems())
              return away && api.post(`${other.apiPath}/move`, { items: [away.id], to: rui.id })
            },
            undo: () => api.post(`${rui.apiPath}/changes/${version - (number % 3)}/undo`),
            revert: () => api.post(`${rui.apiPath}/undo`, { since: Math.max(1, version - 4) }),
            sync: () => assertInSync().then(() => undefined)
          }
          const response = await send[step]()
          assert.ok(!response || [200, 201, 204, 404, 409].includes(response.status), `${step}: ${response?.text}`)
        }
        await assertInSync()
      }),
      { numRuns: reduceCaseCountInQuickRun(20), endOnFailure: true }
    )
  })

  test('an undo cannot bring back a path that an app has used again', async () => {
    const list = await createTestList(site.users.ana)
    const app = new TestTaskApp(list)
    await list.add('tea')
    const todos = [await app.create('a', 'SUMMARY:milk'), await app.find('tea')]
    const cleared = await list.buy('tea', 'milk')
    for (const { href, data } of todos) assert.equal((await app.send('PUT', href, data)).status, 201)
    await list.undo(cleared)
    assert.deepEqual(await app.syncSummaries(), ['milk', 'milk', 'tea', 'tea'])
    for (const { href, data } of todos) assert.equal((await app.get(href)).data, data)
  })

  test('a sync token of another list, of the future or from before the stored history is refused', async () => {
    const list = await createTestList(site.users.ana)
    const [app, other] = [new TestTaskApp(list), new TestTaskApp(await createTestList(list.user))]
    await Promise.all([app.sync(), other.sync()])
    const version = await list.add('milk')
    await list.add('tea')
    for (const token of ['nonsense', other.syncToken, `${app.syncToken}9`])
      assertDavError(await app.requestSync(token), 403, 'valid-sync-token')
    await site.database.query(`delete from changes where list_id = ${list.id} and version <= ${version}`)
    assertDavError(await app.requestSync(), 403, 'valid-sync-token')
  })

  test('a row of the Flask application with control characters is sent as text, and keeps its name', async () => {
    const list = await createTestList(site.users.ana)
    await list.add('milk')
    const name = 'a\x01\r\nDUE:b'
    await site.database.query(`update compras set tipo = '${name}', version = 0 where list_id = ${list.id}`)
    const app = new TestTaskApp(list)
    await app.update(await app.find('a DUE:b'), { STATUS: 'COMPLETED' })
    assert.equal((await list.getItem(name)).done, true)
  })
})
