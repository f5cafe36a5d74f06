import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import { checkWriteDurability } from '../../lab/checker/write-durability.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'
import { type ScrapedItemRow, ScrapedListPage } from '../../lab/workload/list-page.ts'
import { type PendingWorkloadWrite, SimulatedOutbox } from '../../lab/workload/outbox.ts'
import { RecordingBrowserSession } from '../../lab/workload/session.ts'

const page = () =>
  new ScrapedListPage(
    `<body data-user="7"><form id="quick" action="/carrinho/"><input type="hidden" name="csrf_token" value="t"><input type="hidden" name="operation" value="of the page"><textarea name="entry"></textarea><button>+</button></form>
<li id="item-8" data-item="8"><span class="i">leite</span><button name="artigo" value="8">2</button></li>
<li id="item-9" data-item="9"><span class="i">arroz</span><button name="artigo" value="9">1</button></li></body>`,
    true
  )
const getRows = ({ rows }: ScrapedListPage) =>
  rows.map(({ name, done, thousandths }) => [name, done, thousandths / 1_000])

/** Queues four offline writes: increments and ticks the milk, removes the rice, and adds tea. */
function enqueueWrites(outbox: SimulatedOutbox): PendingWorkloadWrite[] {
  const { page } = outbox
  const [milk, rice] = page.rows as [ScrapedItemRow, ScrapedItemRow]
  const tea = { name: 'chá', quantity: 1, unit: '', shop: '' }
  const writes = [
    { what: 'adjust', request: page.adjust(milk, 1_000), recordFields: { item: 'leite', delta: 1_000 } },
    { what: 'tick', request: page.tick(milk, true), recordFields: { item: 'leite', done: true } },
    { what: 'remove', request: page.remove(rice), recordFields: { item: 'arroz' } },
    { what: 'add', request: page.add(tea, true, 'of the tea'), recordFields: { item: 'chá' } }
  ] as PendingWorkloadWrite[]
  for (const write of writes) outbox.enqueue(write)
  return writes
}

test('SimulatedOutbox applies queued writes to the open page', () => {
  const outbox = new SimulatedOutbox(page())
  assert.deepEqual(getRows(outbox.page), [
    ['leite', false, 2],
    ['arroz', false, 1]
  ])
  enqueueWrites(outbox)
  assert.deepEqual(getRows(outbox.page), [['leite', true, 3]])
})

test('SimulatedOutbox sends queued writes in order, and a lost response is retried with the same idempotency key', async t => {
  const receivedKeys: string[] = []
  const server = createServer((request, response) => {
    let body = ''
    request.on('data', chunk => {
      body += chunk
    })
    request.on('end', () => {
      const operation = body.startsWith('{') ? JSON.parse(body).operation : new URLSearchParams(body).get('operation')
      receivedKeys.push(operation)
      // Simulate a write that is applied but whose response is lost.
      if (receivedKeys.length === 2) request.socket.destroy()
      else response.writeHead(200, { 'content-type': 'application/json', connection: 'close' }).end('{"status":"done"}')
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close())

  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const options = { site, run: 'r', prefix: 'c', customers: 1, perList: 1, probeEveryMs: 0, thinkMs: 0 }
  const history: RequestRecord[] = []
  const session = new RecordingBrowserSession('c01', options, record => history.push(record))
  t.after(() => session.browser.close())
  const outbox = new SimulatedOutbox(page())
  const keys = enqueueWrites(outbox).map(({ request }) => request.key.split(' /')[0])
  assert.equal(new Set(keys).size, 4, 'each write has its own key')
  const send = ({ what, request }: PendingWorkloadWrite) =>
    session.sendWithRetry(what, { operation: request.key }, () => request.send(session.browser))
  await outbox.flush(send)
  assert.deepEqual(receivedKeys, [keys[0], keys[1], keys[1], keys[2], keys[3]])
  assert.deepEqual(
    history.map(({ outcome }) => outcome),
    ['ok', 'unknown', 'ok', 'ok', 'ok']
  )
  await outbox.flush(send)
  assert.equal(receivedKeys.length, 5, 'nothing is left')
})

let clock = 0
const record = (what: RequestRecord['what'], overrides: Partial<RequestRecord>): RequestRecord => {
  clock += 10
  return { at: clock, ms: 5, who: 'c01', what, outcome: 'ok', operation: `${what} ${overrides.item}`, ...overrides }
}
const final = (...items: string[]) => record('final', { items })
const getVerdict = (...history: RequestRecord[]) => {
  const { verdict, evidence } = checkWriteDurability(history)
  return `${verdict}: ${evidence.join()}`
}

test('checkWriteDurability requires a write queued offline to be applied, even if it never reached a server', () => {
  const [milk, tea] = [record('add', { item: 'leite' }), record('add', { item: 'chá', noted: true })]
  assert.match(getVerdict(milk, tea, final('leite')), /^bad: lost: chá$/)
  assert.match(getVerdict(milk, tea, final('leite', 'chá')), /^good/)
  assert.match(
    getVerdict(milk, tea, record('add', { item: 'chá', outcome: 'unknown' }), final('leite')),
    /^bad: lost: chá$/
  )
  const ticked = record('tick', { item: 'leite', done: true, noted: true })
  const read = (done: string[]) => record('final', { items: ['leite'], ticked: done })
  assert.match(getVerdict(milk, ticked, read([])), /^bad: unticked but should be ticked: leite$/)
  assert.match(getVerdict(milk, ticked, read(['leite'])), /^good/)
})

test('checkWriteDurability does not require a write queued offline to take effect before it is sent', () => {
  const milk = record('add', { item: 'leite' })
  const queued = record('remove', { item: 'leite', noted: true })
  const adjusted = record('adjust', { item: 'leite', delta: 1_000, left: 2_000, who: 'c01/2' })
  const removed = record('remove', { item: 'leite' })
  assert.match(getVerdict(milk, record('add', { item: 'chá' }), queued, adjusted, removed, final('chá')), /^good/)
})

test('checkWriteDurability accepts a rejected offline write only if another customer had removed the item', () => {
  const [milk, tea] = [record('add', { item: 'leite' }), record('add', { item: 'chá' })]
  const ticked = record('tick', { item: 'leite', done: true, noted: true })
  const removed = record('remove', { item: 'leite', who: 'c01/2' })
  const rejected = record('tick', { item: 'leite', done: true, refused: '404' })
  assert.match(getVerdict(milk, tea, ticked, removed, rejected, final('chá')), /^good/)
  const read = record('final', { items: ['leite', 'chá'], ticked: [] })
  assert.match(getVerdict(milk, tea, ticked, rejected, read), /^bad: unticked but should be ticked: leite$/)
})
