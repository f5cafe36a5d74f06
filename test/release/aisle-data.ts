// Writes the own aisles and aisle orders that release 1.3 added into a dump, and checks that a later release still acts
// on them.

import assert from 'node:assert/strict'
import { addAisle, assertAisle, deleteAisle, getAisleIds, getAisles, setAisleOrder } from '../helper/aisles.ts'
import { createTestList, parseSuccessJson, TestList, type TestUser } from '../helper.ts'

/** Stored in the dumps: do not rename the members. */
export interface DumpedAisles {
  list: string
  ownAisle: string
  deletedAisle: string
  deletionVersion: number
  /** The aisles with their names, in the order that was learned for all shops and in the one that was set for Lidl. */
  orders: Awaited<ReturnType<typeof fetchOrders>>
}

const fetchOrders = async (list: TestList) => ({ learned: await getAisles(list), set: await getAisles(list, 'Lidl') })

export async function createAisleData(owner: TestUser): Promise<DumpedAisles> {
  const list = await createTestList(owner)
  const [ownAisle, deletedAisle] = [await addAisle(list, 'Farmácia'), await addAisle(list, 'Jardim')]
  parseSuccessJson(await owner.api.patch(`${list.apiPath}/aisles/dairy`, { name: 'Frescos' }))
  await setAisleOrder(list, [ownAisle, 'frozen'], 'Lidl')

  await list.add('cerveja', 'vinho', 'manteiga', 'cenouras', 'alface')
  await list.buy('cerveja', 'vinho', 'manteiga', 'cenouras', 'alface')
  const learned = await getAisleIds(list)
  assert.ok(learned.indexOf('drinks') < learned.indexOf('produce'), `no order was learned: ${learned}`)

  await list.add('champô', { name: 'pão', aisleId: deletedAisle })
  await list.edit('champô', { aisleId: ownAisle })
  const deletionVersion = await deleteAisle(list, deletedAisle)
  return { list: list.id, ownAisle, deletedAisle, deletionVersion, orders: await fetchOrders(list) }
}

export async function assertAisleDataWorks(owner: TestUser, dumped: DumpedAisles): Promise<void> {
  const list = new TestList(owner, dumped.list)
  assert.deepEqual(await fetchOrders(list), dumped.orders)

  await list.undo(dumped.deletionVersion)
  await assertAisle(list, 'pão', 'bakery', dumped.deletedAisle)

  // The list remembers the product's aisle.
  await list.buy('champô')
  await list.add('champô')
  await assertAisle(list, 'champô', 'personal-care', dumped.ownAisle)
}
