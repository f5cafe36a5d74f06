import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess } from '../../src/lists/access.ts'
import { fc } from '../helper/fast-check.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, reduceCaseCountInQuickRun, setUpSuiteSite } from '../helper.ts'

/** An item as the model tracks it. */
interface ModelItem {
  name: string
  thousandths: number
  note: string
  isDone: boolean
}
type State = ReadonlyMap<number, ModelItem>

interface ModelChange {
  undoneBy?: number
  undoes?: number
  /** For a move: the other list, and the version of the matching change there. */
  pair?: { list: 0 | 1; version: number }
}

/** The model of a list: its state after each change, and the undo links between the changes. */
class ModelList {
  states: State[] = [new Map(), new Map()]
  changes: ModelChange[] = [{}, {}]
  touchedAt = new Map<number, number>()

  get version() {
    return this.states.length - 1
  }

  get current(): State {
    return this.states[this.version] as State
  }

  record(next: Map<number, ModelItem>, change: ModelChange = {}): void {
    const before = this.current
    this.states.push(next)
    this.changes.push(change)
    for (const [id, modelItem] of next) if (!isSame(before.get(id), modelItem)) this.touchedAt.set(id, this.version)
  }
}

const isSame = (a: ModelItem | undefined, b: ModelItem | undefined) => JSON.stringify(a) === JSON.stringify(b)

type Model = [ModelList, ModelList]

/** A device's last read of a list. */
interface DeviceView {
  version: number
  items: Map<number, ModelItem & { version: number }>
}

interface RealSystem {
  lists: [ListAccess, ListAccess]
  /** Indexed by device, then by list. */
  views: DeviceView[][]
}

interface Step {
  action: 'refresh' | 'add' | 'tick' | 'untick' | 'plus' | 'edit' | 'remove' | 'clear' | 'undo' | 'move'
  device: 0 | 1
  list: 0 | 1
  /** Selects the item or, for an undo, the version. Each action uses `pick` and `amount` as it needs. */
  pick: number
  amount: number
  /** Whether the device reads the list first. Otherwise it acts on its earlier view. */
  refreshesFirst: boolean
  /** Whether the request is replayed through the other server. */
  isRepeated: boolean
}

/**
 * Reverts the change from `before` to `after`. Returns undefined if the same fields or items have changed since,
 * or if that would alter a purchase or put more into the basket.
 */
function revertChange(state: State, before: State, after: State): Map<number, ModelItem> | undefined {
  const next = new Map(state)
  for (const id of new Set([...before.keys(), ...after.keys()])) {
    const [previous, changed, current] = [before.get(id), after.get(id), state.get(id)]
    if (isSame(previous, changed)) continue
    if (previous && changed) {
      if (!current) return undefined
      const fields = (Object.keys(previous) as (keyof ModelItem)[]).filter(field => previous[field] !== changed[field])
      if (fields.some(field => current[field] !== changed[field])) return undefined
      if (fields.includes('thousandths') && current.isDone !== changed.isDone) return undefined
      if (previous.isDone && !changed.isDone && current.thousandths > changed.thousandths) return undefined
      next.set(id, { ...current, ...Object.fromEntries(fields.map(field => [field, previous[field]])) })
    } else {
      if (!isSame(current, changed)) return undefined
      if (previous) next.set(id, previous)
      else next.delete(id)
    }
  }
  return next
}

const RUNS = {
  sqlite: reduceCaseCountInQuickRun(800),
  mariadb: reduceCaseCountInQuickRun(100),
  postgres: reduceCaseCountInQuickRun(100)
}

forEachEngine('random operations by two devices on two servers', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, createList } = createListHelpers(site)
  const devices = [deviceA, deviceB] as const

  const readList = async (device: 0 | 1, where: ListAccess): Promise<DeviceView> => {
    const { itemService, db } = devices[device]
    const view = await itemService.findListView(db, where)
    assert.ok(view)
    const items = new Map(
      view.items.map(({ id, name, thousandths, note, doneAt, version }) => [
        id,
        { name, thousandths, note, isDone: doneAt !== null, version }
      ])
    )
    return { version: view.list.version, items }
  }

  let keyCount = 0

  /** Runs the step on the real store, checks its result against the model, and updates the model. */
  const runStep = async (model: Model, real: RealSystem, step: Step): Promise<void> => {
    const { action, device, list, amount, pick } = step
    const where = real.lists[list]
    const modelList = model[list]
    if (step.refreshesFirst || action === 'refresh')
      (real.views[device] as DeviceView[])[list] = await readList(device, where)
    const deviceView = (real.views[device] as DeviceView[])[list] as DeviceView
    const viewedItems = [...deviceView.items]
    const [id, viewedItem] = viewedItems[pick % Math.max(1, viewedItems.length)] ?? [999_999, undefined]
    const currentItem = modelList.current.get(id)
    const key = `m${++keyCount}`
    const next = new Map(modelList.current)
    const sendAndCheck = async (expected: string, send: (to: typeof deviceA) => Promise<{ status: string }>) => {
      const result = await send(devices[device])
      assert.equal(result.status, expected, `${action} ${id}`)
      if (!step.isRepeated) return result
      const replay = await send(devices[device === 0 ? 1 : 0])
      assert.deepEqual(replay.status, expected === 'applied' ? 'replayed' : expected, `${action} again`)
      return result
    }
    switch (action) {
      case 'refresh':
        return
      case 'add': {
        // An untick would join two rows of one product.
        const name = `x ${key}`
        const result = (await sendAndCheck('applied', ({ itemService, db }) =>
          itemService.addItems(db, where, [buildItem(name, { thousandths: amount })], { key })
        )) as unknown as { items: { id: number }[] }
        next.set(result.items[0]?.id as number, { name, thousandths: amount, note: '', isDone: false })
        modelList.record(next)
        return
      }
      case 'tick':
      case 'untick': {
        const isDone = action === 'tick'
        await sendAndCheck('applied', ({ itemService, db }) =>
          itemService.tick(db, where, isDone ? { done: [id] } : { open: [id] }, key)
        )
        if (currentItem) next.set(id, { ...currentItem, isDone })
        modelList.record(next)
        return
      }
      case 'plus': {
        // A delta of zero never occurs.
        const delta = amount - 1500 || 1
        const thousandths = (currentItem?.thousandths ?? 1) + delta
        const isOutOfBounds = thousandths < 1 || thousandths > 9_999_000
        const expected = currentItem === undefined ? 'notFound' : isOutOfBounds ? 'outOfBounds' : 'applied'
        await sendAndCheck(expected, ({ itemService, db }) => itemService.adjust(db, where, id, delta, key))
        if (currentItem === undefined || isOutOfBounds) return
        next.set(id, { ...currentItem, thousandths })
        modelList.record(next)
        return
      }
      case 'edit': {
        // The name is edited conditionally, and the note unconditionally.
        const [name, note] = [`t${amount} i${id}`, `n${amount}`]
        const isConflict =
          currentItem !== undefined &&
          viewedItem !== undefined &&
          currentItem.name !== viewedItem.name &&
          currentItem.name !== name
        const isNoOp = isConflict && currentItem.note === note
        const result = await devices[device].itemService.edit(
          devices[device].db,
          where,
          id,
          { name: { seen: viewedItem?.name ?? '', value: name }, note: { value: note } },
          key
        )
        assert.equal(result.status, currentItem === undefined ? 'notFound' : isConflict ? 'conflict' : 'applied')
        if (currentItem === undefined || isNoOp) return
        next.set(id, { ...currentItem, note, ...(!isConflict && { name }) })
        modelList.record(next)
        return
      }
      case 'remove':
        await sendAndCheck(currentItem ? 'applied' : 'notFound', ({ itemService, db }) =>
          itemService.removeItems(db, where, [id], key)
        )
        if (!currentItem) return
        next.delete(id)
        modelList.record(next)
        return
      case 'clear': {
        const toClear = viewedItems.map(([itemId, { version }]) => ({ id: itemId, version }))
        for (const { id: itemId, version } of toClear) {
          const modelItem = modelList.current.get(itemId)
          if (modelItem?.isDone && modelList.touchedAt.get(itemId) === version) next.delete(itemId)
        }
        const isNoOp = next.size === modelList.current.size
        await sendAndCheck(isNoOp ? 'nothingToDo' : 'applied', ({ itemService, db }) =>
          itemService.clear(db, where, toClear, key)
        )
        // A no-op uses no list version.
        if (isNoOp) return
        modelList.record(next)
        return
      }
      case 'move': {
        const to = list === 0 ? 1 : 0
        await sendAndCheck('applied', ({ itemService, db }) =>
          itemService.move(db, where, [id], real.lists[to].id, key)
        )
        const target = new Map(model[to].current)
        if (currentItem) target.set(id, currentItem)
        next.delete(id)
        modelList.record(next, { pair: { list: to, version: model[to].version + 1 } })
        model[to].record(target, { pair: { list, version: modelList.version } })
        return
      }
      case 'undo': {
        const version = deviceView.version - (pick % 4)
        await sendAndCheck(undo(model, list, version), ({ history, db }) => history.undo(db, where, version, key))
      }
    }
  }

  /** Applies an undo to the model, and returns the expected status. */
  const undo = (model: Model, list: 0 | 1, version: number): string => {
    const modelList = model[list]
    const change = modelList.changes[version]
    const [before, after] = [modelList.states[version - 1], modelList.states[version]]
    // Version 1 created the list.
    if (version < 2 || !change || !before || !after) return 'notFound'
    const isNoOp = [...new Set([...before.keys(), ...after.keys()])].every(id => isSame(before.get(id), after.get(id)))
    if (isNoOp) return 'notFound'
    if (change.undoneBy !== undefined) return 'undone'
    const halves = [{ modelList, version, before, after }]
    const { pair } = change
    if (pair) {
      const other = model[pair.list]
      const [otherBefore, otherAfter] = [other.states[pair.version - 1] as State, other.states[pair.version] as State]
      halves.push({ modelList: other, version: pair.version, before: otherBefore, after: otherAfter })
    }
    const reverted = halves.map(half => revertChange(half.modelList.current, half.before, half.after))
    if (reverted.includes(undefined)) return 'overtaken'
    const nextVersions = halves.map(half => half.modelList.version + 1)
    for (const [n, half] of halves.entries()) {
      const undoneChange = half.modelList.changes[half.version] as ModelChange
      const redone = undoneChange.undoes === undefined ? undefined : half.modelList.changes[undoneChange.undoes]
      if (redone) delete redone.undoneBy
      const otherHalf = pair && { list: n === 0 ? pair.list : list, version: nextVersions[1 - n] as number }
      half.modelList.record(reverted[n] as Map<number, ModelItem>, {
        undoes: half.version,
        ...(otherHalf && { pair: otherHalf })
      })
      undoneChange.undoneBy = half.modelList.version
    }
    return 'applied'
  }

  const toComparable = (
    items: { id: number; name: string; thousandths: number; note: string; doneAt: number | null }[]
  ) =>
    items
      .map(({ id, name, thousandths, note, doneAt }) => ({
        id,
        name,
        thousandths,
        note,
        isDone: doneAt !== null
      }))
      .sort((a, b) => a.id - b.id)
  const stateToComparable = (state: State) =>
    [...state].map(([id, modelItem]) => ({ id, ...modelItem })).sort((a, b) => a.id - b.id)

  class StepCommand implements fc.AsyncCommand<Model, RealSystem> {
    readonly step: Step
    constructor(step: Step) {
      this.step = step
    }

    check = () => true

    async run(model: Model, real: RealSystem): Promise<void> {
      await runStep(model, real, this.step)
      for (const list of [0, 1] as const) {
        const { version, items } = await readList(this.step.device === 0 ? 1 : 0, real.lists[list])
        const actual = [...items]
          .map(([id, { version: _, ...modelItem }]) => ({ id, ...modelItem }))
          .sort((a, b) => a.id - b.id)
        assert.deepEqual(
          { version, items: actual },
          { version: model[list].version, items: stateToComparable(model[list].current) }
        )
        for (const [id, modelItem] of items)
          assert.equal(modelItem.version, model[list].touchedAt.get(id), `version of ${id}`)
      }
    }

    toString = () => JSON.stringify(this.step)
  }

  const step = fc.record<Step>({
    action: fc.constantFrom(
      'refresh',
      'add',
      'tick',
      'tick',
      'untick',
      'plus',
      'edit',
      'remove',
      'clear',
      'undo',
      'undo',
      'move'
    ),
    device: fc.constantFrom(0, 1),
    list: fc.constantFrom(0, 0, 0, 1),
    pick: fc.nat(7),
    amount: fc.integer({ min: 1, max: 3000 }),
    refreshesFirst: fc.boolean(),
    isRepeated: fc.boolean()
  })

  let accountId = 0
  let runs = 0

  test(`match the model, and the history reproduces past states, in ${RUNS[engine]} runs`, async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.commands([step.map(generated => new StepCommand(generated))], { maxCommands: 14, size: '+1' }),
        fc.nat(1000),
        async (commands, seed) => {
          // An account may have 200 lists.
          if (runs++ % 90 === 0) accountId = await site.addAccount()
          const lists: [ListAccess, ListAccess] = [await createList(accountId, 'a'), await createList(accountId, 'b')]
          const model: Model = [new ModelList(), new ModelList()]
          const ids = await add(lists[0], buildItem('x0'), buildItem('x1'))
          model[0].record(
            new Map(ids.map((id, n) => [id, { name: `x${n}`, thousandths: 2000, note: '', isDone: false }]))
          )
          const views = await Promise.all([0, 1].map(() => Promise.all(lists.map(list => readList(0, list)))))
          await fc.asyncModelRun(() => ({ model, real: { lists, views } }), commands)

          for (const list of [0, 1] as const) {
            const where = lists[list]
            const { states, version, current } = model[list]
            const pastVersion = 1 + (seed % version)
            const snapshot = await deviceB.history.findSnapshot(deviceB.db, where, pastVersion)
            assert.deepEqual(
              toComparable(snapshot?.items ?? []),
              stateToComparable(states[pastVersion] as State),
              `snapshot at version ${pastVersion}`
            )
            const delta = await deviceA.history.findChangesSince(deviceA.db, where, pastVersion)
            assert.ok(delta && !delta.full)
            const synced = new Map(states[pastVersion])
            for (const { id } of delta.removed) synced.delete(id)
            for (const { id, name, thousandths, note, doneAt } of delta.items) {
              synced.set(id, { name, thousandths, note, isDone: doneAt !== null })
            }
            assert.deepEqual(
              stateToComparable(synced),
              stateToComparable(current),
              `synced from version ${pastVersion}`
            )
          }
        }
      ),
      { numRuns: RUNS[engine] }
    )
  })
})
