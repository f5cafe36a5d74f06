import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { TestClient } from '../helper.ts'
import { readCompressedJson } from './dump-files.ts'
import { assertMatchesRecording, readStoredData, summarizeResponse } from './recorded-values.ts'
import {
  getRecordingPath,
  type RecordedButton,
  type RecordedButtons,
  sendRecordedRequest,
  startServerOnRecordedDump
} from './recording-files.ts'

const { partnerToken, buttons } = await readCompressedJson<RecordedButtons>(getRecordingPath('1.2', 'buttons.json.gz'))

/** Release 1.2 replaced the item for *Any shop*. It now keeps its id, so all later ids differ, too. */
const withoutIds = (value: unknown, { key }: RecordedButton): unknown =>
  JSON.parse(
    JSON.stringify(value, (name, member) =>
      ['id', 'ids'].includes(name) || (key === 'list.anywhere' && name === 'outcome') ? typeof member : member
    )
  )

async function start(t: TestContext, dump: string) {
  const { database, server } = await startServerOnRecordedDump(t, '1.2', dump)
  const { api } = new TestClient(t, server, partnerToken)
  return {
    database,
    api,
    press: async ({ request }: RecordedButton) => summarizeResponse(await sendRecordedRequest(server, request)),
    readItems: async ({ listId }: RecordedButton) =>
      ((await api.get(`/lists/${listId}/items`)).json() as { items: Record<string, unknown>[] }).items
  }
}

async function forEachButton(check: (button: RecordedButton) => Promise<void>) {
  assert.notEqual(buttons.length, 0)
  for (const button of buttons)
    await check(button).catch((error: Error) => assert.fail(`${button.key}, ${button.client}: ${error.message}`))
}

/**
 * Release 1.2 neither recorded this offer nor sent the page's version with it. The partner's edit before the offer looks
 * like one after it, so the button is refused.
 */
const hasUnknownOffer = ({ key, client }: RecordedButton) => key === 'offer.quantity' && client === 'scripted form'

describe('the confirmation buttons of release 1.2', () => {
  test('get the recorded responses, give the recorded items, and are applied once', async t => {
    const { press, readItems } = await start(t, 'buttons-offered')
    await forEachButton(async button => {
      const items = hasUnknownOffer(button) ? await readItems(button) : button.items
      assertMatchesRecording(withoutIds(await press(button), button), withoutIds(button.response, button))
      assert.equal((await press(button)).status, button.retry.status)
      assertMatchesRecording(withoutIds(await readItems(button), button), withoutIds(items, button))
    })
  })

  test('are replays if that release has already applied them', async t => {
    const { database, press } = await start(t, 'buttons-pressed')
    const data = await readStoredData(database)
    await forEachButton(async button => assertMatchesRecording(await press(button), button.retry))
    assert.deepEqual(await readStoredData(database), data)
  })

  test('keep what a partner has changed since they were offered', async t => {
    const { api, press, readItems } = await start(t, 'buttons-offered')
    const added: Record<string, number> = {
      'offer.one': 1,
      'offer.each': 1,
      'offer.amount': 2,
      'offer.sum': 5,
      'offer.sums': 5
    }
    await forEachButton(async button => {
      const { key, listId, itemId } = button
      const edit = { quantity: 9, shop: 'Aldi', price: 8, pricePer: 2 }
      await api.patch(`/lists/${listId}/items/${itemId}`, edit, { headers: { 'if-match': '*' } })
      await press(button)
      const item = (await readItems(button)).find(({ id }) => id === itemId)
      assertMatchesRecording(item ?? {}, { ...edit, quantity: edit.quantity + (added[key] ?? 0) })
    })
  })
})
