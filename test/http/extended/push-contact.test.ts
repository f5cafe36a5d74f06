import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { isPrivateContact } from '../../../src/push/contact.ts'
import { startTestPushService } from '../../helper/push-service.ts'
import {
  createSharedTestList,
  createTestDatabase,
  createTestHousehold,
  eventually,
  needsOwnProcess,
  startTestServerProcess
} from '../../helper.ts'

/** Starts a server, which sends two messages that the push service rejects. */
async function sendRejectedMessages(t: TestContext, env: Record<string, string>) {
  const [service, database] = [await startTestPushService(t), await createTestDatabase(t, 'sqlite')]
  const server = await startTestServerProcess(t, { ...database.env, ...service.env, ...env })
  const countWarnings = () => server.logs.filter(line => /"level":40.*PUSH_CONTACT/.test(line)).length
  const { ana, rui } = await createSharedTestList(await createTestHousehold(t, { database, server }))
  const warningsAtStart = countWarnings()
  const devices = [await service.subscribe(ana.user), await service.subscribe(ana.user)]
  for (const device of devices) device.respond = response => response.writeHead(403).end('{"reason":"BadJwtToken"}')
  await rui.user.api.post(`${rui.apiPath}/announcements`, { kind: 'shopping' })
  for (const device of devices) await device.waitForRequests(1)
  await eventually(() => assert.match(server.logs.join('\n'), /"serviceReason":"BadJwtToken"/))
  return { server, contact: devices[0]?.messages[0]?.contact, warnings: [warningsAtStart, countWarnings()] }
}

describe('the contact that push services get', needsOwnProcess, () => {
  const PUBLIC_URL = 'https://shop.home.arpa'

  test('is PUSH_CONTACT', async t => {
    const { contact, warnings } = await sendRejectedMessages(t, { PUBLIC_URL, PUSH_CONTACT: 'mailto:ana@example.org' })
    assert.deepEqual([contact, warnings], ['mailto:ana@example.org', [0, 0]])
  })

  test('defaults to PUBLIC_URL, with a warning at the start if that is private', async t => {
    const { contact, warnings } = await sendRejectedMessages(t, { PUBLIC_URL })
    assert.deepEqual([contact, warnings], [PUBLIC_URL, [1, 1]])
  })

  test('is otherwise the subscriber’s origin, with a warning at the first message if that is private', async t => {
    const { server, contact, warnings } = await sendRejectedMessages(t, {})
    assert.deepEqual([contact, warnings], [server.url.replace('http', 'https'), [0, 1]])
  })
})

test('a push contact is private if it has a local name or IP address', () => {
  const hosts = 'localhost nas shop.LOCAL shop.internal shop.lan. shop.home.arpa a.invalid 192.168.1.2 [fd00::1]'
  for (const host of hosts.split(' ')) {
    for (const contact of [`https://${host}:8443`, `mailto:ana@${host}`]) assert.ok(isPrivateContact(contact), contact)
  }
  const publicContacts = ['https://local.example.org/@a.lan', 'mailto:ana.lan@example.org', 'https://8.8.8.8']
  assert.deepEqual(publicContacts.filter(isPrivateContact), [])
})
