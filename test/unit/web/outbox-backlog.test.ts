import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, type TestContext, test } from 'node:test'
import { setImmediate as drainEventLoop } from 'node:timers/promises'
import { isPendingOutboxEntry, type OutboxEntry } from '../../../web/outbox/entry.ts'

// The type checker would not follow a static import: this project lacks the DOM's types.
const { OfflineOutbox } = await import(new URL('../../../web/outbox/outbox.ts', import.meta.url).href)

type Entries = readonly OutboxEntry[]

const createWaitingEntry = (action: string, fields: OutboxEntry['fields']): OutboxEntry => ({
  key: randomUUID(),
  account: '1',
  list: '/listas/1',
  action,
  fields,
  name: 'leite',
  at: Date.now(),
  hasWaited: true
})

/** Returns ticks of the items 1 to `count`. */
const createTicks = (count: number): OutboxEntry[] =>
  Array.from({ length: count }, (_, index) => createWaitingEntry('marcar', { done: String(index + 1) }))

/**
 * Sends a backlog with mocked timers. Request N is confirmed as version N, with the item id N.
 * @param onRequest runs during request N, and may return other members for its response
 */
async function sendBacklog(
  t: TestContext,
  backlog: Entries,
  onRequest: (n: number, update: (change: (entries: Entries) => Entries) => Promise<void>) => unknown = () => {}
) {
  if (!('navigator' in globalThis)) {
    Object.assign(globalThis, { navigator: {} })
    t.after(() => Reflect.deleteProperty(globalThis, 'navigator'))
  }
  t.mock.timers.enable({ apis: ['Date', 'setTimeout'], now: Date.now() })
  let notify = () => {}
  let transactionCount = 0
  let transaction: Promise<void> | undefined
  const store = {
    entries: backlog,
    isOutdated: () => false,
    subscribe(listener: () => void) {
      notify = listener
    },
    /** Like `OutboxStore`, runs simultaneous updates in one transaction. */
    update(change: (entries: Entries) => Entries): Promise<void> {
      store.entries = change(store.entries)
      transaction ??= Promise.resolve().then(() => {
        transaction = undefined
        transactionCount += 1
        notify()
      })
      return transaction
    }
  }
  const countStoredOutcomes = () => store.entries.filter(entry => !isPendingOutboxEntry(entry)).length
  const ticked: (string | null)[] = []
  /** For each request, the number of outcomes that were stored when its response arrived. */
  const storedCounts: number[] = []
  t.mock.method(globalThis, 'fetch', async (_: string, { body }: { body: URLSearchParams }) => {
    const n = ticked.push(body.get('done'))
    const json = { status: 'done', version: n, ids: [n], ...((await onRequest(n, store.update)) as object) }
    storedCounts.push(countStoredOutcomes())
    return Response.json(json, { headers: { 'x-served-by': 'web01' } })
  })
  await new OfflineOutbox('1', store, { getToken: () => '', onChange() {} }).send()
  assert.deepEqual(store.entries.filter(isPendingOutboxEntry), [])
  return { ticked, storedCounts, transactionCount }
}

describe('sending a backlog', () => {
  test('200 changes that refer to each other are sent once and in order, with a few transactions', async t => {
    const backlog = Array.from({ length: 100 }).flatMap(() => {
      const addition = { ...createWaitingEntry('', { entry: 'leite' }), rows: [{ type: 'leite', amount: '1' }] }
      return [addition, createWaitingEntry('marcar', { done: `${addition.key}_0` })]
    })
    const { ticked, transactionCount } = await sendBacklog(t, backlog)
    assert.deepEqual(
      ticked,
      backlog.map((_, index) => (index % 2 === 0 ? null : String(index)))
    )
    assert.ok(transactionCount < 10, `${transactionCount} transactions`)
  })

  test('the first and the last change are sent alone', async t => {
    const { storedCounts } = await sendBacklog(t, createTicks(6))
    assert.deepEqual(storedCounts, [0, 1, 1, 1, 1, 5])
  })

  for (const [description, json] of [
    ['was rejected', { found: false }],
    ['had no effect', { version: undefined }]
  ] as const) {
    test(`the outcome of a change that ${description} is stored before the next change is sent`, async t => {
      const { storedCounts } = await sendBacklog(t, createTicks(6), n => n === 3 && json)
      assert.deepEqual(storedCounts, [0, 1, 1, 3, 3, 5])
    })
  }

  test('a slow request does not hold back the outcomes before it', async t => {
    const { storedCounts } = await sendBacklog(t, createTicks(6), async n => {
      if (n === 4) t.mock.timers.tick(1_500)
      await drainEventLoop()
    })
    assert.deepEqual(storedCounts, [0, 1, 1, 3, 4, 5])
  })

  test('a change that another tab discards meanwhile is not sent', async t => {
    const { ticked } = await sendBacklog(
      t,
      createTicks(6),
      (n, update) => n === 3 && update(entries => entries.filter(({ fields }) => fields.done !== '4'))
    )
    assert.deepEqual(ticked, ['1', '2', '3', '5', '6'])
  })

  test('a page that was suspended reads the outbox again before it continues', async t => {
    const { storedCounts } = await sendBacklog(t, createTicks(6), n => {
      if (n === 3) t.mock.timers.setTime(Date.now() + 60_000)
    })
    assert.deepEqual(storedCounts, [0, 1, 1, 3, 3, 5])
  })
})
