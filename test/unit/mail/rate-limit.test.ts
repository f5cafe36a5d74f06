import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getLoginBackoffMs } from '../../../src/accounts/login/throttle.ts'
import { getMailboxRateLimitKey } from '../../../src/mail/mailbox-key.ts'
import type { QueuedMailRow } from '../../../src/mail/queries.ts'
import { mergeDuplicateMails, reserveMailRateLimitSlot } from '../../../src/mail/rate-limit.ts'
import { generateRandomId } from '../../../src/shared/crypto.ts'
import type { MailKind } from '../../../src/store/tables.ts'
import { forEachEngine, setUpSuiteSite } from '../../helper.ts'

const HOUR_MS = 60 * 60_000

test("all aliases of a mailbox share one rate-limit key, which differs from the canonical address's", () => {
  for (const [canonical, ...aliases] of [
    ['ana@example.org', 'ana+1@example.org', 'ANA+a+b@Example.org', 'ana@example.org.', 'ana@ｅxample.org'],
    ['ana@example.org', 'ana+@example.org', '<<ana@example.org>', '"a\\na"@example.org', 'ana@example.org(1)'],
    ['anasilva@gmail.com', 'ana.silva@gmail.com', 'a.nasilva+1@googlemail.com'],
    ['ana@maçã.example', 'ana+1@maçã.example', 'ana@xn--ma-tiap.example']
  ] as const) {
    const keys = new Set(aliases.map(getMailboxRateLimitKey))
    assert.deepEqual([...keys], [`alias of ${canonical}`])
    assert.equal(getMailboxRateLimitKey(canonical.toUpperCase()), canonical)
  }
})

test('dots distinguish mailboxes outside Gmail', () => {
  assert.equal(getMailboxRateLimitKey('ana.silva@example.org'), 'ana.silva@example.org')
})

forEachEngine('mail rate limit', engine => {
  const servers = setUpSuiteSite(engine, { server: 'none' })
  const reserve = (address: string, kind: MailKind = 'password', id = generateRandomId(), server: 0 | 1 = 0) =>
    reserveMailRateLimitSlot(servers.stores[server], servers.dbSessions[server], { id, kind }, address)
  /** Tries `count` new mails at once, on both servers, and returns how many got a slot. */
  const reserveMany = async (count: number, address: string, kind: MailKind = 'password') => {
    const results = await Promise.all(
      Array.from({ length: count }, (_, n) => reserve(address, kind, generateRandomId(), n % 2 === 0 ? 0 : 1))
    )
    return results.filter(result => result.status === 'reserved').length
  }
  const shiftSlots = (ms: number) => servers.database.query(`update login_failures set failed_at = failed_at + ${ms}`)

  test('admits exactly three concurrent notifications, and three more after an hour', async () => {
    assert.equal(await reserveMany(10, 'ana@example.org'), 3)
    await shiftSlots(-HOUR_MS / 2)
    assert.equal(await reserveMany(10, 'ana@example.org'), 0)
    await shiftSlots(-HOUR_MS / 2)
    assert.equal(await reserveMany(10, 'ana@example.org'), 3)
  })

  test('admits every reset link that the throttle allows in an hour, after any number of notifications', async () => {
    for (const kind of ['password', 'email', 'formerEmail'] as const) await reserveMany(5, 'bia@example.org', kind)
    const requests: number[] = []
    for (let now = 0; now < HOUR_MS; now += getLoginBackoffMs(requests, { freeFailures: 5 }, now)) requests.unshift(now)
    assert.equal(await reserveMany(20, 'bia@example.org', 'reset'), requests.length)
  })

  test('counts a retried mail once', async () => {
    const id = generateRandomId()
    for (let n = 0; n < 4; n++) assert.equal((await reserve('cid@example.org', 'password', id)).status, 'reserved')
    assert.equal(await reserveMany(5, 'cid@example.org'), 2)
    assert.equal((await reserve('cid@example.org', 'password', id)).status, 'reserved')
  })

  test('ignores slots that a wrong clock dated far ahead', async () => {
    await reserveMany(3, 'dan@example.org')
    await shiftSlots(24 * HOUR_MS)
    assert.equal(await reserveMany(5, 'dan@example.org'), 3)
  })

  test('merges only untried mails of the same account, kind and address, into the newest', async () => {
    const [[store], [db]] = [servers.stores, servers.dbSessions]
    const base = {
      accountId: 1,
      kind: 'password',
      language: 'pt',
      languageTag: null,
      address: 'eva@example.org',
      queuedAt: 1,
      dueAt: 0,
      tries: 0
    } as const
    const claimed: QueuedMailRow = { ...base, id: 'claimed', queuedAt: 2, tries: 1 }
    const merged: QueuedMailRow[] = [claimed, { ...base, id: 'older', address: 'EVA@example.org' }]
    const retained: QueuedMailRow[] = [
      { ...base, id: 'newest', queuedAt: 3 },
      { ...base, id: 'other-account', accountId: 2 },
      { ...base, id: 'other-address', address: 'éva@example.org' },
      { ...base, id: 'other-kind', kind: 'email' },
      { ...base, id: 'retried', tries: 1 }
    ]
    for (const mail of [...merged, ...retained]) await store.mails.add(db, mail)
    await mergeDuplicateMails(store, db, claimed)
    const remaining = await store.mails.listDue(db, 0, 10)
    assert.deepEqual(
      remaining.map(({ id }) => id).sort(),
      retained.map(({ id }) => id)
    )
  })
})
