import assert from 'node:assert/strict'
import { createOwnerAccess, type ListAccess } from '../../src/lists/access.ts'
import { createHistoryService } from '../../src/lists/history/service.ts'
import { createItemService, type NewItem } from '../../src/lists/items/service.ts'
import { createListService } from '../../src/lists/service.ts'
import type { Engine } from './engines.ts'
import { sharedTwoStores, type TwoStores } from './two-stores.ts'

export const buildItem = (type: string, overrides: Partial<NewItem> = {}): NewItem => ({
  type,
  thousandths: 2000,
  unit: '',
  shop: 'Praça',
  note: '',
  ...overrides
})

/** A device: its rules, on one of two web servers. */
const createDevice = (site: TwoStores, server: 0 | 1) => ({
  get store() {
    return site.stores[server]
  },
  get db() {
    return site.dbSessions[server]
  },
  get itemService() {
    return createItemService(site.stores[server])
  },
  get history() {
    return createHistoryService(site.stores[server])
  },
  get lists() {
    return createListService(site.stores[server])
  }
})

/** Two devices on two web servers, and what tests ask of lists. */
export function twoServerFixture(engine: Engine) {
  const site = sharedTwoStores(engine)
  const [deviceA, deviceB] = [createDevice(site, 0), createDevice(site, 1)]

  const view = async (access: ListAccess) => {
    const listView = await deviceB.itemService.findListView(deviceB.db, access)
    assert.ok(listView)
    return listView
  }
  const add = async (access: ListAccess, ...items: NewItem[]): Promise<number[]> => {
    const outcome = await deviceA.itemService.addItems(deviceA.db, access, items)
    assert.ok('items' in outcome, JSON.stringify(outcome))
    return outcome.items.map(({ id }) => id)
  }
  return {
    site,
    deviceA,
    deviceB,
    view,
    add,
    /** What is kept of what was asked for under a key. */
    async findDigest(accountId: number, key: string) {
      const [row] = await site.database.query(
        `select digest from changes where account_id = ${accountId} and change_key = '${key}'`
      )
      return row?.digest
    },
    /** An account's first list with these on it, and their numbers. */
    async createAccountWithItems(...names: string[]) {
      const access: ListAccess = createOwnerAccess(await site.addAccount())
      return { access, ids: names.length > 0 ? await add(access, ...names.map(type => buildItem(type))) : [] }
    },
    async createList(accountId: number, name: string): Promise<ListAccess> {
      const created = await deviceA.lists.create(deviceA.db, accountId, { name })
      assert.ok('listId' in created, JSON.stringify(created))
      return createOwnerAccess(accountId, created.listId)
    },
    find: (access: ListAccess, id: number) => deviceB.itemService.find(deviceB.db, access, id),
    async getItem(access: ListAccess, id: number) {
      const found = await deviceB.itemService.find(deviceB.db, access, id)
      assert.ok(found)
      const { isShared: _, ...item } = found
      return item
    },
    /** As people see a list, top to bottom. */
    async describeItems(access: ListAccess) {
      return (await view(access)).items.map(
        ({ type, thousandths, doneAt }) => `${doneAt === null ? '' : '✓'}${type} ${thousandths / 1000}`
      )
    }
  }
}

/** The number of the change that an outcome tells of. */
export function getChangeVersion(outcome: { status: string }): number {
  assert.ok('version' in outcome, JSON.stringify(outcome))
  return outcome.version as number
}
