import assert from 'node:assert/strict'
import { additionForm, assertKept, type Client } from './client.ts'
import { visibleText } from './html.ts'
import { type Reply, request } from './requests.ts'
import type { TestServer } from './servers.ts'
import { eventually } from './timeouts.ts'

const english = { 'accept-language': 'en' }

export interface RefusedForm {
  /** What was acknowledged before. */
  added: string[]
  /** The fields of the page that came back. */
  form: Record<string, string>
}

/**
 * Adds items until there is no room for one, and looks at that answer; at most `most`. Where a large write found no room a
 * smaller one may: those come after it, until they find none either.
 */
export async function addUntilFull(client: Client, most: number): Promise<RefusedForm> {
  const added: string[] = []
  while (added.length < most) {
    await client.get('/carrinho/', english)
    // Long ones, as a short one often finds room in a page that is there.
    const tipo = `${added.length} `.padEnd(20, '.') + '🥖'.repeat(100)
    const sent = additionForm(client, { tipo, local: 'Praça'.padEnd(140, '.') })
    const reply = await client.postRaw('/carrinho/', sent, english)
    if (reply.status === 303) {
      added.push(tipo)
      continue
    }
    assertSaysFull(reply)
    const form = assertKept(client, sent)
    for (let n = 0; n < most; n++) {
      const small = { ...form, product_type: `small ${n}`, local: 'x', operation: `small-${n}` }
      const answer = await client.postRaw('/carrinho/', small, { accept: 'application/json' })
      if (answer.status !== 201) {
        assertSaysFull(answer)
        return { added, form }
      }
      added.push(small.product_type)
    }
  }
  return assert.fail(`${most} items were added, and there was room for each`)
}

export function assertSaysFull(reply: Reply): void {
  assert.equal(reply.status, 503, visibleText(reply.text).slice(0, 500))
  assert.ok(Number(reply.headers['retry-after']) > 0, 'it says when to try again')
  if (reply.headers['content-type']?.includes('json')) {
    assert.equal((reply.json() as { error: string }).error, 'storage_full')
  } else assert.match(visibleText(reply.text), /no room to save/)
}

/** Not ready, alive, and what is on the list can be read. */
export async function assertKnownFull(server: TestServer, client: Client, added: string[]): Promise<void> {
  const ready = await request(`${server.url}/health/ready`)
  assert.equal(ready.status, 503)
  assert.match((ready.json() as { reasons: string[] }).reasons.join(), /full/)
  assert.equal((await request(`${server.url}/health/live`)).status, 200)
  assert.equal((await client.get('/carrinho/')).status, 200, 'the list can be read')
  assert.deepEqual((await client.items()).map(item => item.tipo).toSorted(), added.toSorted())
}

/** Ready by itself, and what was refused is added by the page that kept it, once. */
export async function assertRecovers(server: TestServer, client: Client, { added, form }: RefusedForm): Promise<void> {
  await eventually(async () => {
    const ready = await request(`${server.url}/health/ready`)
    assert.equal(ready.status, 200, ready.text)
  })
  for (let time = 1; time <= 2; time++) assert.equal((await client.postRaw('/carrinho/', form)).status, 303)
  assert.deepEqual(
    (await client.items()).map(item => item.tipo).toSorted(),
    [...added, form.product_type ?? ''].toSorted()
  )
}
