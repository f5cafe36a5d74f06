// A retry may reach a release that parses its file differently. These tests edit the stored change to simulate that.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { computeSha256Digest } from '../../src/shared/crypto.ts'
import {
  assertProblemResponse,
  buildMultipartForm,
  countTableRows,
  createInvitationLinkViaForm,
  createTestUser,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  type TestApi,
  TestClient,
  type TestResponse
} from '../helper.ts'

const TWO_LISTS = '# Bolo\n\n- farinha\n- 3 ovos\n\n# Chá\n\n- 2 limões'
const ONE_LIST = 'sal\nmel\nsal'
const UNREADABLE = '[{"sku":1}]'

/** The stored digest of an import as it was sent. Later releases must compute the same. */
const toTextDigest = (file: string, ...parameters: string[]) =>
  computeSha256Digest('import', computeSha256Digest(file), ...parameters)

forEachEngine('retries of a request that is now parsed differently', engine => {
  const site = setUpSuiteSite(engine)

  /**
   * Gives the changes of the latest account that has any the digest of another parse.
   * @param textDigest replaces the digest of the request as it was sent
   */
  async function simulateOtherParser(textDigest?: string) {
    const assignment = textDigest === undefined ? '' : `, text_digest = '${textDigest}'`
    await site.database.query(
      `update changes set digest = '${'x'.repeat(43)}'${assignment} where account_id = (select latest.id from (select max(account_id) as id from changes) as latest)`
    )
  }

  /** Sends a request, and asserts that it records no change. */
  async function retry(send: () => Promise<TestResponse>) {
    const before = await countTableRows(site.database, 'changes')
    const response = await send()
    assert.equal(await countTableRows(site.database, 'changes'), before)
    return response
  }

  const importByApi = (api: TestApi, raw: string, query = '', key = 'k') =>
    api.post(`/import${query}`, undefined, {
      raw,
      headers: { 'content-type': 'text/plain', 'idempotency-key': key }
    })

  async function assertApiReplay(first: TestResponse, send: () => Promise<TestResponse>) {
    const response = await retry(send)
    assert.equal(response.status, 201, response.text)
    assert.equal(response.headers['idempotency-replayed'], 'true')
    assert.deepEqual(response.json(), first.json())
  }

  function importByPage(client: TestClient, fields: Record<string, string>, file = '') {
    const { type, body } = buildMultipartForm(
      { csrf_token: client.csrf() ?? '', operation: 'k', do: 'import', ...fields },
      [{ field: 'file', name: file && 'Casa.txt', bytes: Buffer.from(file) }]
    )
    return client.send('POST', '/listas/importar', { headers: { 'content-type': type }, body })
  }

  /** Follows the redirect, and returns its URL with the message about the import. */
  async function readPageOutcome(client: TestClient, response: TestResponse) {
    assert.equal(response.status, 303, extractVisibleText(response.text))
    const location = response.headers.location ?? ''
    const page = await client.get(location, { 'accept-language': 'en' })
    const [message] = /Imported [^.]+\./.exec(extractVisibleText(page.text)) ?? []
    assert.ok(message, extractVisibleText(page.text))
    return { location, message }
  }

  for (const to of ['', 'first']) {
    const query = to && `?to=${to}`
    const destination = to ? 'into a list' : 'as new lists'

    test(`the API replays an import ${destination} with the lists as they were imported`, async t => {
      const { api } = await createTestUser(t, site)
      const send = () => importByApi(api, `${TWO_LISTS}\n\n# Vazia\n`, query)
      const first = await send()
      const [list] = (first.json() as { lists: { id: string }[] }).lists
      assert.equal((await api.post(`/lists/${list?.id}/items`, { name: 'Alho' })).status, 201)
      await simulateOtherParser()
      await assertApiReplay(first, send)
    })

    test(`the API replays an import ${destination} whose file now gives other lists, or is rejected`, async t => {
      const { api } = await createTestUser(t, site)
      assertProblemResponse(await importByApi(api, UNREADABLE, query), 400, 'invalid')
      const first = await importByApi(api, TWO_LISTS, query)
      for (const file of [ONE_LIST, UNREADABLE]) {
        await simulateOtherParser(toTextDigest(file, to, '', ''))
        await assertApiReplay(first, () => importByApi(api, file, query))
      }
    })

    test(`the API rejects the key of an import ${destination} with another file or other parameters`, async t => {
      const { api } = await createTestUser(t, site)
      await importByApi(api, ONE_LIST, query)
      await simulateOtherParser()
      for (const [file, otherQuery] of [
        [TWO_LISTS, query],
        [ONE_LIST, `${query}${to ? '&' : '?'}decimal=comma`],
        [ONE_LIST, to ? '' : '?to=first']
      ] as const)
        assertProblemResponse(await retry(() => importByApi(api, file, otherQuery)), 422, 'key_reused')
    })

    test(`the page replays an import ${destination} of a text or a file, and rejects its key for another`, async t => {
      for (const [text, file] of [
        [ONE_LIST, ''],
        ['', TWO_LISTS]
      ] as const) {
        const client = await createTestUser(t, site)
        const first = await readPageOutcome(client, await importByPage(client, { to, text }, file))
        await simulateOtherParser()
        const response = await retry(() => importByPage(client, { to, text }, file))
        assert.deepEqual(await readPageOutcome(client, response), first)
        assert.equal((await retry(() => importByPage(client, { to, text: 'alho' }))).status, 409)
        assert.equal((await retry(() => importByPage(client, { to, text, decimal: 'comma' }, file))).status, 409)
      }
    })

    test(`the page replays an import ${destination} whose text now gives other lists, or is rejected`, async t => {
      const client = await createTestUser(t, site)
      const first = await readPageOutcome(client, await importByPage(client, { to, text: `${ONE_LIST}\nalho` }))
      for (const text of [TWO_LISTS, UNREADABLE]) {
        await simulateOtherParser(toTextDigest(text, to, '', '', '', '', ''))
        assert.deepEqual(await readPageOutcome(client, await retry(() => importByPage(client, { to, text }))), first)
      }
    })
  }

  test('the API rejects an import with a key that was used for another kind of change', async t => {
    const { api } = await createTestUser(t, site)
    const withKey = (key: string) => ({ headers: { 'idempotency-key': key } })
    const list = (await api.post('/lists', { name: 'Casa' }, withKey('list'))).json() as { id: string }
    await api.post('/lists/first/add', { items: [{ name: 'Sal' }] }, withKey('items'))
    await api.post('/lists/first/items', { id: randomUUID(), name: 'Mel' }, withKey('with-id'))
    await importByApi(api, ONE_LIST, `?to=${list.id}`, 'other-list')
    await api.post('/lists/first/items', { name: 'Alho' }, withKey('item'))
    await api.post('/lists/first/add', { text: 'Pão' }, withKey('text'))
    for (const key of ['list', 'items', 'with-id', 'other-list', 'item', 'text']) {
      for (const query of ['', '?to=first'])
        assertProblemResponse(await retry(() => importByApi(api, ONE_LIST, query, key)), 422, 'key_reused')
    }
  })

  test('a retry that is parsed as before has the same unread lines, and a preview is never a replay', async t => {
    const { api } = await createTestUser(t, site)
    const file = 'Artigo;Quantidade\nsal;1\n;2'
    const first = await importByApi(api, file)
    assert.equal((first.json() as { unread: unknown[] }).unread.length, 1)
    await assertApiReplay(first, () => importByApi(api, file))
    await simulateOtherParser()
    assert.equal((await retry(() => importByApi(api, file, '?preview=true'))).status, 200)
  })

  test('a guest’s retry is confirmed with what the first request added', async t => {
    const link = await createInvitationLinkViaForm(await createTestUser(t, site), { guest: '1' })
    const guest = new TestClient(t, site.server)
    await guest.get(link)
    const send = () => guest.post(link, { operation: 'k', entry: 'quinoa' })
    const readPage = async () => extractVisibleText((await guest.get(link)).text)
    assert.equal((await send()).status, 303)
    assert.match(await readPage(), /quinoa/)
    await site.database.query(
      `update changes set digest = '${'x'.repeat(43)}', detail = replace(detail, 'quinoa', 'bulgur') where detail like '%quinoa%'`
    )
    assert.equal((await retry(send)).status, 303)
    assert.match(await readPage(), /bulgur/)
  })

  const REJECTED_LINE = 'a'.repeat(300)
  test('a follow-up button is replayed if its text is now parsed differently, or rejected', async t => {
    const client = await createTestUser(t, site)
    const send = (text: string) => client.postJson('/carrinho/mais', { operation: 'k', linhas: `:${text}` })
    const getVersion = (response: TestResponse) => (response.json() as { version: number }).version
    assert.equal((await send(REJECTED_LINE)).status, 400)
    const version = getVersion(await send('2 kg arroz'))
    assert.ok(version > 0)
    await simulateOtherParser()
    assert.equal(getVersion(await retry(() => send('2 kg arroz'))), version)
    await simulateOtherParser(computeSha256Digest('typed text', 'first', '', REJECTED_LINE))
    assert.equal(getVersion(await retry(() => send(REJECTED_LINE))), version)
  })
})
