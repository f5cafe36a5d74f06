import assert from 'node:assert/strict'
import { type ListAccess, ownList } from '../../src/lists/access.ts'
import { historyRules } from '../../src/lists/history/service.ts'
import { cartRules, type NewItem } from '../../src/lists/items/service.ts'
import { listRules } from '../../src/lists/service.ts'
import type { Engine } from './engines.ts'
import { type TwoStores, twoStores } from './two-stores.ts'

export const thing = (type: string, some: Partial<NewItem> = {}): NewItem => ({
  type,
  thousandths: 2000,
  unit: '',
  shop: 'Praça',
  note: '',
  ...some
})

/** A device: its rules, on one of two web servers. */
const deviceOn = (site: TwoStores, server: 0 | 1) => ({
  get store() {
    return site.stores[server]
  },
  get db() {
    return site.works[server]
  },
  get carts() {
    return cartRules(site.stores[server])
  },
  get history() {
    return historyRules(site.stores[server])
  },
  get lists() {
    return listRules(site.stores[server])
  }
})

/** Two devices on two web servers, and what tests ask of lists. */
export function family(engine: Engine) {
  const site = twoStores(engine)
  const [one, two] = [deviceOn(site, 0), deviceOn(site, 1)]

  const view = async (where: ListAccess) => {
    const seen = await two.carts.view(two.db, where)
    assert.ok(seen)
    return seen
  }
  const add = async (where: ListAccess, ...things: NewItem[]): Promise<number[]> => {
    const outcome = await one.carts.addItems(one.db, where, things)
    assert.ok('items' in outcome, JSON.stringify(outcome))
    return outcome.items.map(({ id }) => id)
  }
  return {
    site,
    one,
    two,
    view,
    add,
    /** What is kept of what was asked for under a key. */
    async digestOf(accountId: number, key: string) {
      const [row] = await site.database.query(
        `select digest from changes where account_id = ${accountId} and change_key = '${key}'`
      )
      return row?.digest
    },
    /** An account's first list with these on it, and their numbers. */
    async listWith(...types: string[]) {
      const where: ListAccess = ownList(await site.addAccount())
      return { where, ids: types.length > 0 ? await add(where, ...types.map(type => thing(type))) : [] }
    },
    async make(accountId: number, name: string): Promise<ListAccess> {
      const made = await one.lists.make(one.db, accountId, { name })
      assert.ok('listId' in made, JSON.stringify(made))
      return ownList(accountId, made.listId)
    },
    find: (where: ListAccess, id: number) => two.carts.find(two.db, where, id),
    async item(where: ListAccess, id: number) {
      const found = await two.carts.find(two.db, where, id)
      assert.ok(found)
      const { isShared: _, ...item } = found
      return item
    },
    /** As people see a list, top to bottom. */
    async names(where: ListAccess) {
      return (await view(where)).items.map(
        ({ type, thousandths, doneAt }) => `${doneAt === null ? '' : '✓'}${type} ${thousandths / 1000}`
      )
    }
  }
}

/** The number of the change that an outcome tells of. */
export function versionOf(outcome: { status: string }): number {
  assert.ok('version' in outcome, JSON.stringify(outcome))
  return outcome.version as number
}
