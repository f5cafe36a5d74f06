import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import { checkLedger } from '../../lab/checker/ledger.ts'
import type { Line } from '../../lab/workload/history.ts'
import { ListPage, type Row } from '../../lab/workload/list-page.ts'
import { Outbox, type Write } from '../../lab/workload/outbox.ts'
import { Visitor } from '../../lab/workload/session.ts'

const page = () =>
  new ListPage(
    `<body data-user="7"><form id="quick" action="/carrinho/"><input type="hidden" name="csrf_token" value="t"><input type="hidden" name="operation" value="of the page"><textarea name="entry"></textarea><button>+</button></form>
<li id="item-8" data-item="8"><span class="i">leite</span><button name="artigo" value="8">2</button></li>
<li id="item-9" data-item="9"><span class="i">arroz</span><button name="artigo" value="9">1</button></li></body>`,
    true
  )
const rowsOf = ({ rows }: ListPage) => rows.map(({ name, done, thousandths }) => [name, done, thousandths / 1_000])

/** What somebody does without a signal: counts and ticks the milk, takes off the rice, writes down tea. */
function shop(outbox: Outbox): Write[] {
  const { page } = outbox
  const [milk, rice] = page.rows as [Row, Row]
  const tea = { name: 'chá', quantity: 1, unit: '', shop: '' }
  const writes = [
    { what: 'adjust', sending: page.adjust(milk, 1_000), about: { item: 'leite', delta: 1_000 } },
    { what: 'tick', sending: page.tick(milk, true), about: { item: 'leite', done: true } },
    { what: 'remove', sending: page.remove(rice), about: { item: 'arroz' } },
    { what: 'add', sending: page.add(tea, true, 'of the tea'), about: { item: 'chá' } }
  ] as Write[]
  for (const write of writes) outbox.note(write)
  return writes
}

test('a phone without a signal shows what was done there', () => {
  const outbox = new Outbox(page())
  assert.deepEqual(rowsOf(outbox.page), [
    ['leite', false, 2],
    ['arroz', false, 1]
  ])
  shop(outbox)
  assert.deepEqual(rowsOf(outbox.page), [['leite', true, 3]])
})

test('what was done without a signal is sent in its order, again under its key where an answer was lost', async t => {
  const heard: string[] = []
  const server = createServer((request, response) => {
    let body = ''
    request.on('data', part => {
      body += part
    })
    request.on('end', () => {
      const operation = body.startsWith('{') ? JSON.parse(body).operation : new URLSearchParams(body).get('operation')
      heard.push(operation)
      // Done, and nobody is told.
      if (heard.length === 2) request.socket.destroy()
      else response.writeHead(200, { 'content-type': 'application/json', connection: 'close' }).end('{"status":"done"}')
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close())

  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const options = { site, run: 'r', prefix: 'c', customers: 1, perList: 1, probeEveryMs: 0, thinkMs: 0 }
  const history: Line[] = []
  const visitor = new Visitor('c01', options, line => history.push(line))
  t.after(() => visitor.browser.close())
  const outbox = new Outbox(page())
  const keys = shop(outbox).map(({ sending }) => sending.key.split(' /')[0])
  assert.equal(new Set(keys).size, 4, 'each has its own')
  const send = ({ what, sending }: Write) =>
    visitor.untilOk(what, { operation: sending.key }, () => sending.send(visitor.browser))
  await outbox.empty(send)
  assert.deepEqual(heard, [keys[0], keys[1], keys[1], keys[2], keys[3]])
  assert.deepEqual(
    history.map(({ outcome }) => outcome),
    ['ok', 'unknown', 'ok', 'ok', 'ok']
  )
  await outbox.empty(send)
  assert.equal(heard.length, 5, 'nothing is left')
})

let clock = 0
const line = (what: Line['what'], more: Partial<Line>): Line => {
  clock += 10
  return { at: clock, ms: 5, who: 'c01', what, outcome: 'ok', operation: `${what} ${more.item}`, ...more }
}
const final = (...items: string[]) => line('final', { items })
const judge = (...history: Line[]) => {
  const { verdict, evidence } = checkLedger(history)
  return `${verdict}: ${evidence.join()}`
}

test('the ledger demands what was noted on a phone, though no server ever heard of it', () => {
  const [milk, tea] = [line('add', { item: 'leite' }), line('add', { item: 'chá', noted: true })]
  assert.match(judge(milk, tea, final('leite')), /^bad: lost: chá$/)
  assert.match(judge(milk, tea, final('leite', 'chá')), /^good/)
  assert.match(judge(milk, tea, line('add', { item: 'chá', outcome: 'unknown' }), final('leite')), /^bad: lost: chá$/)
  const ticked = line('tick', { item: 'leite', done: true, noted: true })
  const read = (done: string[]) => line('final', { items: ['leite'], ticked: done })
  assert.match(judge(milk, ticked, read([])), /^bad: ticked, yet to buy again: leite$/)
  assert.match(judge(milk, ticked, read(['leite'])), /^good/)
})

test('what was noted on a phone does not have to be on the list before it was sent', () => {
  const milk = line('add', { item: 'leite' })
  const noted = line('remove', { item: 'leite', noted: true })
  const counted = line('adjust', { item: 'leite', delta: 1_000, left: 2_000, who: 'c01/2' })
  const removed = line('remove', { item: 'leite' })
  assert.match(judge(milk, line('add', { item: 'chá' }), noted, counted, removed, final('chá')), /^good/)
})

test('a refusal is no loss where somebody else had taken the item away, and a loss where nobody had', () => {
  const [milk, tea] = [line('add', { item: 'leite' }), line('add', { item: 'chá' })]
  const ticked = line('tick', { item: 'leite', done: true, noted: true })
  const removed = line('remove', { item: 'leite', who: 'c01/2' })
  const refused = line('tick', { item: 'leite', done: true, refused: '404' })
  assert.match(judge(milk, tea, ticked, removed, refused, final('chá')), /^good/)
  const read = line('final', { items: ['leite', 'chá'], ticked: [] })
  assert.match(judge(milk, tea, ticked, refused, read), /^bad: ticked, yet to buy again: leite$/)
})
