import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  countTableRows,
  createListViaApi,
  createTestUser,
  deleteAccountViaForm,
  eventually,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  scaledTimeout,
  setUpSuiteSite,
  shareListViaApi
} from '../helper.ts'

const ITEM_COUNT = 10_000
/** Undos and redos of all items: about 270 MB of history. */
const CHANGE_COUNT = 40
const HEAP_OPTION = '--max-old-space-size=256'

forEachEngine('a server with a heap of 256 MB', engine => {
  const site = setUpSuiteSite(engine, {
    pictures: true,
    env: {
      NODE_OPTIONS: HEAP_OPTION,
      HISTORY_LIMIT_MB: '0'
    }
  })

  const countRows = (from: string) => countTableRows(site.database, from)

  test('reads, exports, transfers and deletes a history of 270 MB', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const rows = Array.from({ length: ITEM_COUNT }, (_, n) => `item ${n},${'n'.repeat(499)}`)
    const file = { raw: Buffer.from(['name,note', ...rows].join('\n')), headers: { 'content-type': 'text/csv' } }
    const imported = await ana.api.post('/import', undefined, file)
    assert.equal(imported.status, 201, imported.text.slice(0, 500))
    const list = (imported.json() as { lists: { id: string }[] }).lists[0]?.id ?? ''
    for (const version of [2, 3])
      getChangeVersionFromResponse(await ana.api.post(`/lists/${list}/changes/${version}/undo`))
    // Further rounds would only repeat these two changes, and copying them is quicker.
    const latest = 2 + CHANGE_COUNT
    for (let version = 5; version <= latest; version++) {
      await site.database.query(
        `insert into changes (list_id, version, account_id, change_key, digest, kind, detail, at)
         select list_id, ${version}, account_id, 'copy${version}', digest, kind, detail, at from changes
         where list_id = ${list} and version = ${version - 2}`
      )
    }
    await site.database.query(`update lists set version = ${latest} where id = ${list}`)
    const [item] = await site.database.query(`select min(id_compras) as id from compras where list_id = ${list}`)
    await site.database.query(`update compras set version = ${latest} where list_id = ${list}`)
    await shareListViaApi(ana, list, rui)

    const base = `/listas/${list}`
    const pages = ['historico', `historico?antes=${latest}`, `historico/${latest - 4}`, `artigo/${item?.id}`]
    for (const page of pages) assert.equal((await ana.get(`${base}/${page}`)).status, 200, page)
    assert.equal((await ana.get(`${base}/artigo/2000000000`)).status, 404)

    // The last of these requests waits for all others, which may take longer than the test client does.
    const cookie = [...ana.cookies].map(pair => pair.join('=')).join('; ')
    for (const [path, headers] of [
      [`${base}/artigo/${item?.id}`, { cookie }],
      [`${base}/historico?antes=${latest}`, { cookie }],
      [`/api/v1/lists/${list}/changes?since=${latest - 1}`, { authorization: `Bearer ${ana.api.token}` }],
      [`/api/v1/lists/${list}/history?before=${latest}`, { authorization: `Bearer ${ana.api.token}` }]
    ] as const) {
      const send = async () => {
        const response = await fetch(site.server.url + path, { headers, redirect: 'manual' })
        await response.arrayBuffer()
        return response.status
      }
      const statuses = await Promise.all(Array.from({ length: 30 }, send))
      assert.ok(statuses.includes(200) && statuses.every(status => [200, 503].includes(status)), statuses.join())
    }

    const history = await ana.api.get(`/lists/${list}/history?limit=100&before=${latest + 1}`)
    const { changes, next } = history.json() as { changes: { version: number; items: unknown[] }[]; next: string }
    assert.deepEqual(
      changes.map(({ version, items }) => [version, items.length]),
      [[latest, ITEM_COUNT]]
    )
    assert.ok(next.endsWith(`before=${latest}`), next)
    const since = await ana.api.getChangesSince(1, list)
    assert.deepEqual([since.full, since.items.length], [true, ITEM_COUNT])

    const dataExport = await fetch(`${site.server.url}/conta/copia.json`, { headers: { cookie } })
    let [bytes, end] = [0, '']
    for await (const chunk of dataExport.body ?? []) {
      bytes += chunk.length
      end = (end + Buffer.from(chunk.slice(-3)).toString()).slice(-3)
    }
    assert.deepEqual([bytes > 250e6, end], [true, ']}\n'])

    const timeoutMs = Number(scaledTimeout(120_000))
    await deleteAccountViaForm(ana)
    await eventually(async () => assert.equal(await countRows(`clientes where id_cliente = ${ana.id}`), 0), {
      timeoutMs
    })
    assert.equal(await countRows(`changes where list_id = ${list}`), latest + 2, 'the new owner has the whole history')
    await deleteAccountViaForm(rui)
    await eventually(async () => assert.equal(await countRows(`clientes where id_cliente = ${rui.id}`), 0), {
      timeoutMs
    })
    assert.equal(await countRows(`changes where list_id = ${list}`), 0)
  })

  test('deletes and restores a list that undos have filled beyond the item limit', async t => {
    const ana = await createTestUser(t, site)
    const list = await createListViaApi(ana)
    for (let part = 0; part < 20; part++) {
      const rows = Array.from({ length: 1000 }, (_, n) => `(${ana.id}, ${list}, 'item ${part} ${n}', 1, '')`)
      await site.database.query(
        `insert into compras (id_cliente, list_id, tipo, quantidade, local) values ${rows.join()}`
      )
    }
    getChangeVersionFromResponse(await ana.api.delete(`/lists/${list}`, IF_MATCH_ANY_OPTIONS))
    getChangeVersionFromResponse(await ana.api.post(`/lists/${list}/restore`))
    assert.equal(await countRows(`compras where list_id = ${list}`), 20_000)
  })
})
