import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import type { ListAccess } from '../../src/lists/access.ts'
import { fc } from '../helper/fast-check.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

const anyItem = fc
  .tuple(
    fc.constantFrom('ovo', 'ovos', 'pepper', 'peppers'),
    fc.constantFrom('', 'g', 'kg', 'lb'),
    fc.constantFrom({}, { price: 100 }, { price: 280, isBasisAssumed: true }, { shelfPrice: 899 })
  )
  .map(([name, unit, price]) => buildItem(name, { unit, shop: '', ...price }))

const anyStep = fc.record({
  action: fc.constantFrom('sum', 'report', 'separate', 'fill', 'moveIn', 'moveOut', 'remove', 'edit', 'basis', 'merge'),
  item: anyItem,
  pick: fc.nat()
})
type Step = typeof anyStep extends fc.Arbitrary<infer S> ? S : never

const STORED_COLUMNS = {
  compras: 'id_compras, tipo, thousandths, unit, note, aisle, price, price_per, shelf_price, shelf_unit',
  last_prices: 'item_key, name, unit, price, price_per, version',
  price_bases: 'stem, basis',
  aisle_corrections: 'stem, aisle'
}

forEachEngine('an undo', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, add, view, createAccountWithItems, createList } = createListHelpers(site)

  async function readState({ id }: ListAccess) {
    const state = [await site.database.query(`select currency from lists where id = ${id}`)]
    for (const [table, columns] of Object.entries(STORED_COLUMNS))
      state.push(await site.database.query(`select ${columns} from ${table} where list_id = ${id} order by 1`))
    return state
  }

  async function apply(list: ListAccess, other: ListAccess, { action, item, pick }: Step) {
    const { itemService, db } = deviceA
    const { items } = await view(list)
    const id = items[pick % items.length]?.id ?? 0
    switch (action) {
      case 'fill':
        await add(other, item)
        return itemService.fill(db, list, other.id)
      case 'moveIn':
        return itemService.move(db, other, await add(other, item), list.id)
      case 'moveOut':
        return itemService.move(db, list, [id], other.id)
      case 'remove':
        return itemService.removeItems(db, list, [id])
      case 'edit':
        return itemService.edit(db, list, id, {
          unit: { value: item.unit },
          price: { value: item.price ?? null },
          aisle: { value: 'other' }
        })
      case 'basis':
        return itemService.setPriceBasis(db, list, id, 'all')
      case 'merge':
        return itemService.mergeRows(db, list, [id])
      default:
        return itemService.add(db, list, { items: [item], ifListed: action }, {})
    }
  }

  /** Applies random steps to new lists, and calls `check` with the version and state before each that changed something. */
  async function checkSteps(
    steps: fc.Arbitrary<Step>,
    check: (list: ListAccess, earlier: { version: number; state: unknown }[]) => Promise<void>
  ) {
    const property = fc.asyncProperty(fc.array(steps, { minLength: 10, maxLength: 16 }), async sequence => {
      const { access: other } = await createAccountWithItems()
      const list = await createList(other.ownerId, 'Casa')
      const earlier = []
      let state = await readState(list)
      for (const step of sequence) {
        const { version } = (await view(list)).list
        await apply(list, other, step)
        const next = await readState(list)
        if (!isDeepStrictEqual(state, next)) earlier.push({ version, state })
        state = next
      }
      await check(list, earlier)
    })
    await fc.assert(property, { numRuns: 6 })
  }

  test('of each change in turn restores the items and all that the list remembers', () =>
    checkSteps(anyStep, async (list, earlier) => {
      for (const { version, state } of earlier.toReversed()) {
        assert.equal((await deviceA.history.undo(deviceA.db, list, version + 1)).status, 'applied')
        assert.deepEqual(await readState(list), state)
      }
    }))

  test('of everything since a version does the same, and so does its redo', () =>
    checkSteps(
      anyStep.filter(({ action }) => !action.startsWith('move')),
      async (list, earlier) => {
        const latest = await readState(list)
        const { version, state } = earlier[earlier.length % 3] ?? {}
        if (version === undefined) return
        const undo = await deviceA.history.undoSince(deviceA.db, list, version)
        assert.ok('version' in undo)
        assert.deepEqual(await readState(list), state)
        // A revert that changes no item cannot be undone.
        if (undo.items.length === 0) return
        await deviceA.history.undo(deviceA.db, list, undo.version)
        assert.deepEqual(await readState(list), latest)
      }
    ))
})
