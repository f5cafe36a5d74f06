import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import type { OutboxEntry } from '../../../web/outbox/entry.ts'
import { startMockHttpServer } from '../../helper/mock-http.ts'

// The type checker would not follow a static import: this project lacks the DOM's types.
const { OfflineOutbox } = await import(new URL('../../../web/outbox/outbox.ts', import.meta.url).href)

test('a change that is made just after its tick was confirmed is sent with that tick’s version', async t => {
  if (!('navigator' in globalThis)) {
    Object.assign(globalThis, { navigator: {} })
    t.after(() => Reflect.deleteProperty(globalThis, 'navigator'))
  }
  const received: (string | null)[] = []
  const { url } = await startMockHttpServer(t, async (request, response) => {
    received.push(new URLSearchParams(await text(request)).get('was'))
    response.writeHead(200, { 'content-type': 'application/json', 'x-served-by': 'web01' })
    response.end(JSON.stringify({ status: 'done', version: 6 }))
  })
  const common = { account: '1', list: url, name: 'leite', at: Date.now() }
  const outcome = { isAccepted: true, at: Date.now(), json: { status: 'done', version: 5 } }
  const tick = { ...common, key: randomUUID(), action: 'marcar', fields: { done: '7' }, outcome }
  const clear = { ...common, key: randomUUID(), action: 'limpar', fields: { was: `7:${tick.key}` } }

  let notify = () => {}
  let clearing: Promise<unknown> | undefined
  const store = {
    entries: [tick] as readonly OutboxEntry[],
    isOutdated: () => false,
    subscribe(listener: () => void) {
      notify = listener
    },
    async add(entry: OutboxEntry) {
      this.entries = [...this.entries, entry]
    },
    async update(change: (entries: readonly OutboxEntry[]) => readonly OutboxEntry[]) {
      this.entries = change(this.entries)
      notify()
      // The user taps while the sender waits for its first update.
      clearing ??= outbox.enqueue(clear, () => {})
    }
  }
  const outbox = new OfflineOutbox('1', store, { getToken: () => '', onChange() {} })
  await outbox.send()
  await clearing
  assert.deepEqual(received, ['7:5'])
})
