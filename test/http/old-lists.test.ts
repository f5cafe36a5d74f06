import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { ENGLISH } from '../helper/recipes.ts'
import { createSharedTestList, createTestList, forEachEngine, setUpSuiteSite, type TestResponse } from '../helper.ts'

const EARLIER_CHANGES = 40

const countRoundTrips = ({ headers }: TestResponse) =>
  Number(/(\d+) round trips/.exec(String(headers['server-timing']))?.[1] ?? assert.fail('no count'))

forEachEngine('a list with a long history', engine => {
  const site = setUpSuiteSite(engine, { household: true })
  type Lists = Awaited<ReturnType<typeof createSharedTestList>>
  const lists: Lists[] = []

  before(async () => {
    const [young, old] = [await createSharedTestList(site.users), await createSharedTestList(site.users)]
    for (let count = 0; count < EARLIER_CHANGES; count++) await old.ana.add(`apple ${count}`, `pear ${count}`)
    lists.push(young, old)
  })

  const addItem = async ({ ana }: Lists, name: string) => {
    await ana.type(name)
    return (await ana.getItem(name)).id
  }

  async function assertSameRoundTrips(send: (lists: Lists) => Promise<TestResponse>) {
    const counts = []
    for (const pair of lists) counts.push(countRoundTrips(await send(pair)))
    assert.equal(counts[1], counts[0])
  }

  test('stops searching for an item’s authors at its addition', () =>
    assertSameRoundTrips(async pair => {
      const response = await pair.rui.user.get(`${pair.rui.base}/artigo/${await addItem(pair, 'milk')}`, ENGLISH)
      assert.match(response.text, /Added by .?Ana/)
      return response
    }))

  test('reads only the latest changes for a tick of what a partner has just ticked', () =>
    assertSameRoundTrips(async pair => {
      const { ana, rui } = pair
      const done = await addItem(pair, 'bread')
      await rui.getPage()
      await ana.edit('bread', { done: true })
      const response = await rui.user.post(`${rui.base}/marcar`, { done }, { accept: 'application/json' })
      assert.match(response.text, /Ana/)
      return response
    }))

  test('does not search for new rows if a partner has only ticked since the last visit', async () => {
    const { ana, rui } = lists[1] as Lists
    await ana.add('salt')
    await ana.getPage()
    await rui.edit('salt', { done: true })
    const afterTick = countRoundTrips(await ana.user.get(`${ana.base}/`))
    assert.equal(afterTick, countRoundTrips(await ana.user.get(`${ana.base}/`)))
  })

  test('still names who first added an item that has left the list and returned', async () => {
    const { ana, rui } = lists[1] as Lists
    const id = await addItem({ ana, rui }, 'rice')
    const other = await createTestList(rui.user)
    await rui.post('/move', { items: [id], to: other.id })
    await rui.add('beans', 'lentils')
    await other.post('/move', { items: [id], to: rui.id })
    assert.match(await rui.getPage(`/artigo/${id}`, ENGLISH), /Added by .?Ana/)
  })
})
