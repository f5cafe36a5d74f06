import assert from 'node:assert/strict'
import { createOwnerListAccess, type ListAccess } from '../../src/lists/access.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createHistoryService } from '../../src/lists/history/service.ts'
import { createItemService, type NewItem } from '../../src/lists/items/service.ts'
import { createListService } from '../../src/lists/service.ts'
import type { TestSiteWith } from './site.ts'
import type { TwoTestStores } from './stores.ts'

export const buildItem = (name: string, overrides: Partial<NewItem> = {}): NewItem => ({
  name,
  thousandths: 2000,
  unit: '',
  shop: 'Praça',
  note: '',
  ...overrides
})

/** Returns the store, database session and services through which a device uses one of the two web servers. */
const createDevice = (site: TwoTestStores, server: 0 | 1) => ({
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

/** Returns two devices, each on one of the site's two stores, with helpers to create and read lists and items. */
export function createListHelpers(site: TestSiteWith<{ server: 'none' }>) {
  const [deviceA, deviceB] = [createDevice(site, 0), createDevice(site, 1)]

  const view = async (access: ListAccess) => {
    const listView = await deviceB.itemService.findListView(deviceB.db, access)
    assert.ok(listView)
    return listView
  }
  const add = async (access: ListAccess, ...items: NewItem[]): Promise<number[]> => {
    const outcome = await deviceA.itemService.addItems(deviceA.db, access, items)
    assert.ok(isSuccess(outcome), JSON.stringify(outcome))
    return outcome.items.map(({ id }) => id ?? assert.fail())
  }
  return {
    deviceA,
    deviceB,
    view,
    add,
    /** Returns the request digest that is stored for an idempotency key. */
    async findDigest(accountId: number, key: string) {
      const [row] = await site.database.query(
        `select digest from changes where account_id = ${accountId} and change_key = '${key}'`
      )
      return row?.digest
    },
    /** Creates an account with these items on its first list. Returns the list access and the item ids. */
    async createAccountWithItems(...names: string[]) {
      const access: ListAccess = createOwnerListAccess(await site.addAccount())
      return { access, ids: names.length > 0 ? await add(access, ...names.map(type => buildItem(type))) : [] }
    },
    async createList(accountId: number, name: string): Promise<ListAccess> {
      const created = await deviceA.lists.create(deviceA.db, accountId, { name })
      assert.ok(isSuccess(created), JSON.stringify(created))
      return createOwnerListAccess(accountId, created.listId)
    },
    find: (access: ListAccess, id: number) => deviceB.itemService.find(deviceB.db, access, id),
    async getItem(access: ListAccess, id: number) {
      const found = await deviceB.itemService.find(deviceB.db, access, id)
      assert.ok(found)
      const { isShared: _, ...item } = found
      return item
    },
    /** Returns the items in display order, each as its name and quantity, with `✓` in front if it is ticked. */
    async describeItems(access: ListAccess) {
      return (await view(access)).items.map(
        ({ name, thousandths, doneAt }) => `${doneAt === null ? '' : '✓'}${name} ${thousandths / 1000}`
      )
    }
  }
}

/** Asserts that a write was applied, and returns the version of its change. */
export function assertAppliedAndGetVersion(outcome: { status: string }): number {
  assert.ok('version' in outcome, JSON.stringify(outcome))
  return outcome.version as number
}
