import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addAisle, assertAisle, FIVE_PRODUCTS, openItemForm, setAisleOrder } from '../helper/aisles.ts'
import { createTestList, forEachEngine, skipWithoutCommit, skipWithoutHaproxy } from '../helper.ts'
import { startEarlierCluster } from './cluster.ts'
import { toTestUser } from './household-data.ts'
import { RELEASE_1_2 } from './releases.ts'

forEachEngine('own aisles beside a server of release 1.2', engine => {
  const skip = skipWithoutCommit(RELEASE_1_2.commit) ?? skipWithoutHaproxy() ?? false
  test('survive its writes, and fall back when it moves an item', { skip }, async t => {
    const { database, servers, run, signUp, replaceServer } = await startEarlierCluster(t, engine, RELEASE_1_2)
    const { client, token } = await signUp()
    await run(['migrate'])
    const current = await replaceServer(servers[0])
    const user = await toTestUser(database, client, token)
    async function onOldServer<T>(work: () => Promise<T>) {
      user.moveTo(servers[1])
      return work().finally(() => user.moveTo(current))
    }
    user.moveTo(current)
    const [list, other] = [await createTestList(user), await createTestList(user)]
    const own = await addAisle(list, 'Farmácia')
    await setAisleOrder(list, [own])
    await list.add(...FIVE_PRODUCTS)
    for (const name of FIVE_PRODUCTS) await list.edit(name, { aisleId: own })
    const addition = await list.add({ name: 'arroz', aisleId: own })
    const choice = await list.edit('cerveja', { aisle: 'snacks' })
    const submitNewForm = await openItemForm(list, 'champô')

    const { move, submitOldForm } = await onOldServer(async () => {
      for (const version of [addition, choice]) await list.undo(version)
      assert.equal((await submitNewForm({ note: 'suave' })).status, 303)
      await list.edit('leite', { aisle: 'baby' })
      await list.add('cerveja', 'sal')
      for (const path of ['/', '/imprimir', '/historico', '/habituais', '/ficheiro.json'])
        assert.doesNotMatch(await list.getPage(path), /own-[0-9a-f]/)
      return {
        move: await list.post('/move', { items: [(await list.getItem('pão')).id], to: other.id }),
        submitOldForm: await openItemForm(list, 'bananas')
      }
    })

    await assertAisle(list, 'champô', 'personal-care', own)
    await assertAisle(list, 'leite', 'baby')
    await assertAisle(other, 'pão', 'bakery')
    await list.undo(move)
    await assertAisle(list, 'pão', 'bakery', own)
    assert.equal((await submitOldForm({ aisle: 'snacks' })).status, 303)
    await assertAisle(list, 'bananas', 'snacks')
    await list.buy('leite')
    await list.add('leite')
    await assertAisle(list, 'leite', 'baby')
  })
})
