import assert from 'node:assert/strict'
import { addItemForm, assertFormPreserved, type Client } from './client.ts'
import { visibleText } from './html.ts'
import { request, type TestResponse } from './requests.ts'
import type { TestServer } from './servers.ts'
import { eventually } from './timeouts.ts'

const english = { 'accept-language': 'en' }

export interface RejectedAddition {
  /** What was acknowledged before. */
  added: string[]
  /** The fields of the page that came back. */
  form: Record<string, string>
}

/**
 * Adds items until there is no room for one, and looks at that answer; at most `most`. Where a large write found no room a
 * smaller one may: those come after it, until they find none either.
 */
export async function addUntilFull(client: Client, maxItems: number): Promise<RejectedAddition> {
  const added: string[] = []
  while (added.length < maxItems) {
    await client.get('/carrinho/', english)
    // Long ones, as a short one often finds room in a page that is there.
    const tipo = `${added.length} `.padEnd(20, '.') + '🥖'.repeat(100)
    const sent = addItemForm(client, { tipo, local: 'Praça'.padEnd(140, '.') })
    const response = await client.postRaw('/carrinho/', sent, english)
    if (response.status === 303) {
      added.push(tipo)
      continue
    }
    assertStorageFullResponse(response)
    const form = assertFormPreserved(client, sent)
    for (let n = 0; n < maxItems; n++) {
      const small = { ...form, product_type: `small ${n}`, local: 'x', operation: `small-${n}` }
      const smallResponse = await client.postRaw('/carrinho/', small, { accept: 'application/json' })
      if (smallResponse.status !== 201) {
        assertStorageFullResponse(smallResponse)
        return { added, form }
      }
      added.push(small.product_type)
    }
  }
  return assert.fail(`the storage was still not full after ${maxItems} items`)
}

export function assertStorageFullResponse(response: TestResponse): void {
  assert.equal(response.status, 503, visibleText(response.text).slice(0, 500))
  assert.ok(Number(response.headers['retry-after']) > 0, 'the response has a Retry-After header')
  if (response.headers['content-type']?.includes('json')) {
    assert.equal((response.json() as { error: string }).error, 'storage_full')
  } else assert.match(visibleText(response.text), /no room to save/)
}

/** Not ready, alive, and what is on the list can be read. */
export async function assertServerReportsFull(server: TestServer, client: Client, added: string[]): Promise<void> {
  const ready = await request(`${server.url}/health/ready`)
  assert.equal(ready.status, 503)
  assert.match((ready.json() as { reasons: string[] }).reasons.join(), /full/)
  assert.equal((await request(`${server.url}/health/live`)).status, 200)
  assert.equal((await client.get('/carrinho/')).status, 200, 'the list can be read')
  assert.deepEqual((await client.items()).map(item => item.tipo).toSorted(), added.toSorted())
}

/** Ready by itself, and what was refused is added by the page that kept it, once. */
export async function assertRecovers(
  server: TestServer,
  client: Client,
  { added, form }: RejectedAddition
): Promise<void> {
  await eventually(async () => {
    const ready = await request(`${server.url}/health/ready`)
    assert.equal(ready.status, 200, ready.text)
  })
  for (let attempt = 1; attempt <= 2; attempt++) assert.equal((await client.postRaw('/carrinho/', form)).status, 303)
  assert.deepEqual(
    (await client.items()).map(item => item.tipo).toSorted(),
    [...added, form.product_type ?? ''].toSorted()
  )
}
