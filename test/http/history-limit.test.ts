import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createLink, createList, type Person, share, siteWithPeople, versionIn } from '../helper/users.ts'
import { anyVersion, assertProblem, Client, forEachEngine, itemIn, listIn, type Reply, visibleText } from '../helper.ts'

const DAY_MS = 86_400_000
const NOTE = 'n'.repeat(500)

forEachEngine('the daily limit of history', engine => {
  const { site, person, items } = siteWithPeople(engine, { HISTORY_LIMIT_MB: '1' })

  /** Adds about 65 KB of history. */
  const addMany = ({ program }: Person, list: string, key?: string) =>
    program.post(
      `/lists/${list}/add`,
      { items: Array.from({ length: 100 }, (_, n) => ({ name: `item ${n}`, note: NOTE })) },
      key ? { headers: { 'idempotency-key': key } } : {}
    )
  const undo = ({ program }: Person, list: string, version: number) =>
    program.post(`/lists/${list}/changes/${version}/undo`)

  /** Repeats a write until it is refused. Returns that response and the number of writes before it. */
  const untilRefused = async (write: () => Promise<Reply>, most: number): Promise<[Reply, number]> => {
    for (let count = 0; count < most; count++) {
      const reply = await write()
      if (reply.status >= 400) return [reply, count]
    }
    assert.fail('no write was refused')
  }

  test('ends a loop of undo and redo, for 24 hours and for that account alone', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    let version = versionIn(await addMany(rui, list))
    const [refused, count] = await untilRefused(async () => {
      const reply = await undo(rui, list, version)
      if (reply.status === 200) version = versionIn(reply)
      return reply
    }, 25)
    assertProblem(refused, 429, 'history_limit')
    assert.ok(count >= 15, `${count} changes of 65 KB`)
    assert.ok(Number(refused.headers['retry-after']) > 23 * 3600)
    versionIn(await addMany(ana, list))
    await site.database.query(`update history_usage set at = at - ${DAY_MS} where account_id = ${rui.id}`)
    versionIn(await addMany(rui, list))
  })

  test('stops growth, small changes included, and keeps what was typed; an undo, a retry, edits and deleting go on', async t => {
    const ana = await person(t)
    const list = await createList(ana)
    const first = versionIn(await addMany(ana, list, 'first'))
    const [, count] = await untilRefused(() => addMany(ana, list), 25)
    const addOne = () => ana.program.post(`/lists/${list}/items`, { name: 'one', note: NOTE })
    const [refused, small] = await untilRefused(addOne, 200)
    assertProblem(refused, 429, 'history_limit')
    await ana.client.get(`/listas/${list}/`)
    const page = await ana.client.post(`/listas/${list}/`, {
      entry: `azeite ${'x'.repeat(130)}
vinagre
sal
alho
louro
pimenta`
    })
    assert.equal(page.status, 429)
    assert.match(visibleText(page.text), /daqui a 24 horas/)
    assert.match(page.text, /azeite/)
    assert.equal(listIn(await ana.program.get(`/lists/${list}`)).open, 100 * (count + 1) + small)
    const all = await items(ana.program, list)

    assert.equal(versionIn(await addMany(ana, list, 'first')), first)
    itemIn(await ana.program.patch(`/lists/${list}/items/${all[0]?.id}`, { done: true }, anyVersion))
    versionIn(await ana.program.delete(`/lists/${list}`, anyVersion))
    versionIn(await ana.program.post(`/lists/${list}/restore`))
    assertProblem(await ana.program.delete(`/lists/${list}`, anyVersion), 429, 'history_limit')
    versionIn(await undo(ana, list, first))
  })

  test('counts the guests of an account’s lists apart from the account', async t => {
    const ana = await person(t)
    const list = await createList(ana)
    const path = `/p/${await createLink(ana, list, { may: 'write' }, 'guest-links')}`
    const guest = new Client(t, site.server)
    await guest.get(path)
    await site.database.query(`insert into history_usage values (${ana.id}, 'used', 1, ${1024 * 1024}, ${Date.now()})`)
    let serial = 0
    const lines = () => Array.from({ length: 200 }, () => `${'x'.repeat(100)}${++serial}`).join('\n')
    const [refused] = await untilRefused(() => guest.post(path, { entry: lines() }), 10)
    assert.equal(refused.status, 429)
    for (let n = 0; n < 4; n++) versionIn(await addMany(ana, list))
  })
})
