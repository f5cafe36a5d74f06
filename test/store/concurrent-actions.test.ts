import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { createOwnerListAccess, type ListAccess } from '../../src/lists/access.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, reduceCaseCountInQuickRun, setUpSuiteSite } from '../helper.ts'

/** Actions that two devices take on one item: 2 Leite, whose quantity has just been incremented from 1. */
const actions = ['tick', 'untick', 'edit', 'plus', 'delete', 'undo', 'move', 'clear'] as const
type Action = (typeof actions)[number]

/**
 * `expected[first][second]` is the final state and the second device's result (default 'applied'), when the second device
 * acts without knowing of the first. ✓ marks a ticked item and → an item on the other list. A and B are the names that
 * the first and second device enter. Undo reverts the increment. If either action is untick or clear, the item starts
 * ticked.
 */
const expected: Record<Action, Record<Action, [state: string, result?: string]>> = {
  tick: {
    tick: ['✓Leite 2'],
    untick: ['Leite 2'],
    edit: ['✓Leite B 2'],
    plus: ['✓Leite 3'],
    delete: [''],
    undo: ['✓Leite 2', 'overtaken'],
    move: ['→✓Leite 2'],
    clear: ['']
  },
  untick: {
    tick: ['✓Leite 2'],
    untick: ['Leite 2'],
    edit: ['Leite B 2'],
    plus: ['Leite 3'],
    delete: [''],
    undo: ['Leite 2', 'overtaken'],
    move: ['→Leite 2'],
    clear: ['Leite 2', 'kept']
  },
  edit: {
    tick: ['✓Leite A 2'],
    untick: ['Leite A 2'],
    edit: ['Leite A 2', 'conflict'],
    plus: ['Leite A 3'],
    delete: [''],
    undo: ['Leite A 1'],
    move: ['→Leite A 2'],
    clear: ['✓Leite A 2', 'kept']
  },
  plus: {
    tick: ['✓Leite 3'],
    untick: ['Leite 3'],
    edit: ['Leite B 3'],
    plus: ['Leite 4'],
    delete: [''],
    undo: ['Leite 3', 'overtaken'],
    move: ['→Leite 3'],
    clear: ['✓Leite 3', 'kept']
  },
  delete: {
    tick: ['', 'missing'],
    untick: ['', 'missing'],
    edit: ['', 'missing'],
    plus: ['', 'missing'],
    delete: ['', 'missing'],
    undo: ['', 'overtaken'],
    move: ['', 'missing'],
    clear: ['', 'missing']
  },
  undo: {
    tick: ['✓Leite 1'],
    untick: ['Leite 1'],
    edit: ['Leite B 1'],
    plus: ['Leite 2'],
    delete: [''],
    undo: ['Leite 1', 'undone'],
    move: ['→Leite 1'],
    clear: ['✓Leite 1', 'kept']
  },
  move: {
    tick: ['→Leite 2', 'missing'],
    untick: ['→✓Leite 2', 'missing'],
    edit: ['→Leite 2', 'missing'],
    plus: ['→Leite 2', 'missing'],
    delete: ['→Leite 2', 'missing'],
    undo: ['→Leite 2', 'overtaken'],
    move: ['→Leite 2', 'missing'],
    clear: ['→✓Leite 2', 'missing']
  },
  clear: {
    tick: ['', 'missing'],
    untick: ['', 'missing'],
    edit: ['', 'missing'],
    plus: ['', 'missing'],
    delete: ['', 'missing'],
    undo: ['', 'overtaken'],
    move: ['', 'missing'],
    clear: ['', 'missing']
  }
}

const ROUNDS = reduceCaseCountInQuickRun(3)

forEachEngine('two devices acting on one item', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, getItem, describeItems, createList } = createListHelpers(site)
  let where: ListAccess
  let other: ListAccess

  before(async () => {
    where = createOwnerListAccess(await site.addAccount())
    other = await createList(where.ownerId, 'Outra')
  })

  interface ItemSnapshot {
    id: number
    version: number
    /** The version of the change that incremented the quantity. */
    incrementVersion: number
  }

  const addTestItem = async (isDone: boolean): Promise<ItemSnapshot> => {
    const [id = 0] = await add(where, buildItem('Leite', { thousandths: 1000 }))
    if (isDone) await deviceA.itemService.tick(deviceA.db, where, { done: [id] })
    const incrementVersion = assertAppliedAndGetVersion(await deviceB.itemService.adjust(deviceB.db, where, id, 1000))
    return { id, incrementVersion, version: (await getItem(where, id)).version }
  }

  /** Runs the action and returns its result: 'applied', 'missing', 'kept' or the rejection status. */
  const act = async (
    action: Action,
    device: typeof deviceA,
    letter: string,
    { id, version, incrementVersion }: ItemSnapshot
  ): Promise<string> => {
    const { itemService, history, db } = device
    const result = await {
      tick: () => itemService.tick(db, where, { done: [id] }),
      untick: () => itemService.tick(db, where, { open: [id] }),
      edit: () => itemService.edit(db, where, id, { name: { seen: 'Leite', value: `Leite ${letter}` } }),
      plus: () => itemService.adjust(db, where, id, 1000),
      delete: () => itemService.removeItems(db, where, [id]),
      undo: () => history.undo(db, where, incrementVersion),
      move: () => itemService.move(db, where, [id], other.id),
      clear: () => itemService.clear(db, where, [{ id, version }])
    }[action]()
    if (result.status === 'notFound' || ('found' in result && !result.found)) return 'missing'
    if ('missing' in result && result.missing.length > 0) return 'missing'
    if ('kept' in result && (result.kept as number[]).length > 0) return 'kept'
    return result.status === 'applied' ? 'applied' : result.status
  }

  const readState = async () =>
    [...(await describeItems(where)), ...(await describeItems(other)).map(name => `→${name}`)].join()

  const cleanUp = async ({ id }: ItemSnapshot) => {
    for (const list of [where, other]) await deviceA.itemService.removeItems(deviceA.db, list, [id])
    assert.equal(await readState(), '')
  }

  const needsTickedItem = (...pair: Action[]) => pair.some(action => action === 'untick' || action === 'clear')

  for (const first of actions) {
    test(`${first} followed by each other action gives the expected state`, async () => {
      for (const second of actions) {
        const snapshot = await addTestItem(needsTickedItem(first, second))
        assert.equal(await act(first, deviceA, 'A', snapshot), 'applied', `${first} before ${second}`)
        const secondResult = await act(second, deviceB, 'B', snapshot)
        const [state, expectedResult = 'applied'] = expected[first][second]
        assert.deepEqual([await readState(), secondResult], [state, expectedResult], `${first}, then ${second}`)
        await cleanUp(snapshot)
      }
    })

    test(`${first} concurrent with each other action matches one of the two serial orders`, async () => {
      for (const second of actions.slice(actions.indexOf(first))) {
        for (let round = 0; round < ROUNDS; round++) {
          const snapshot = await addTestItem(needsTickedItem(first, second))
          const [a, b] = await Promise.all([act(first, deviceA, 'A', snapshot), act(second, deviceB, 'B', snapshot)])
          const [state, secondResult = 'applied'] = expected[first][second]
          const [otherState, firstResult = 'applied'] = expected[second][first]
          const swapped = otherState.replace(/[AB]/, letter => (letter === 'A' ? 'B' : 'A'))
          const orders = [
            [state, 'applied', secondResult],
            [swapped, firstResult, 'applied']
          ].map(String)
          const actual = String([await readState(), a, b])
          assert.ok(orders.includes(actual), `${first} and ${second}: ${actual}, expected ${orders.join(' or ')}`)
          await cleanUp(snapshot)
        }
      }
    })
  }

  test('an action concurrent with undoing the removal either applies or reports the item as missing', async () => {
    const statesAfterRestore: Record<string, string> = {
      tick: '✓Leite 2',
      edit: 'Leite B 2',
      plus: 'Leite 3',
      delete: '',
      move: '→Leite 2'
    }
    for (const [action, state] of Object.entries(statesAfterRestore)) {
      for (let round = 0; round < 2 * ROUNDS; round++) {
        const snapshot = await addTestItem(false)
        const removal = assertAppliedAndGetVersion(
          await deviceA.itemService.removeItems(deviceA.db, where, [snapshot.id])
        )
        const [undone, secondResult] = await Promise.all([
          deviceA.history.undo(deviceA.db, where, removal),
          act(action as Action, deviceB, 'B', snapshot)
        ])
        assert.equal(undone.status, 'applied')
        const orders = [String([state, 'applied']), String(['Leite 2', 'missing'])]
        const actual = String([await readState(), secondResult])
        assert.ok(orders.includes(actual), `${action}: ${actual}, expected ${orders.join(' or ')}`)
        await cleanUp(snapshot)
      }
    }
  })
})
