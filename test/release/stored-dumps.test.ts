import assert from 'node:assert/strict'
import { test } from 'node:test'
import { acceptInvitation } from '../helper/invitations.ts'
import {
  Client,
  forEachEngine,
  runCli,
  type Scope,
  signedIn,
  skipWithoutBackup,
  startServer,
  TEST_SESSION_SECRET,
  visibleText
} from '../helper.ts'
import { DUMP_TIME_MS, type DumpedUser, restoreDump, setClock } from './dump-files.ts'
import { EARLIER_RELEASES } from './releases.ts'
import { callApi, pickKnownProperties, readAccountSnapshot } from './sample-data.ts'

const HOUR_MS = 3_600_000

function resumeSession(t: Scope, server: { url: string }, { cookies }: DumpedUser): Client {
  const client = new Client(t, server)
  for (const [name, value] of Object.entries(cookies)) client.cookies.set(name, value)
  return client
}

for (const { commit } of EARLIER_RELEASES) {
  forEachEngine(`an upgrade from the stored dump of ${commit}`, engine => {
    const skip = skipWithoutBackup(engine) ?? false
    test('preserves data, logins, links and idempotency keys, and accepts new writes', { skip }, async t => {
      const { database, filesDir, manifest } = await restoreDump(t, commit, engine)
      const { users, sentForm, sentRequest, links } = manifest
      const clock = setClock(t, DUMP_TIME_MS + HOUR_MS)
      const env = { ...database.env, ...clock, SESSION_SECRET: TEST_SESSION_SECRET, FILES_DIR: filesDir }
      // SQLite is migrated when the server starts.
      if (engine !== 'sqlite') {
        const { code, stdout, stderr } = await runCli(['migrate'], env)
        assert.equal(code, 0, stderr)
        assert.doesNotMatch(stdout, /held back/)
      }
      const server = await startServer(t, env)

      const owner = resumeSession(t, server, users[0])
      const { token = '' } = users[0]
      assert.equal((await owner.postRaw('/carrinho/', sentForm)).status, 303)
      if (sentRequest) {
        const { path, body, key, response } = sentRequest
        const replay = await callApi(server, token, 'POST', path, body, key)
        assert.equal(replay.headers['idempotency-replayed'], 'true')
        assert.deepEqual(pickKnownProperties(response, replay.json()), response)
      }
      // Compare after the retries, which also proves that they changed nothing.
      for (const user of users) {
        const responses = await readAccountSnapshot(resumeSession(t, server, user), user.token)
        assert.deepEqual(pickKnownProperties(user.responses, responses), user.responses)
        await new Client(t, server).login(user.account)
      }

      assert.equal((await owner.addItem({ tipo: 'Mel' })).status, 303)
      const getNames = async () => (await owner.items()).map(({ tipo }) => tipo).sort()
      const oldNames = users[0].responses.list.map(({ tipo }) => tipo)
      assert.deepEqual(await getNames(), [...oldNames, 'Mel'].sort())
      const newcomer = await signedIn(t, server)
      assert.deepEqual(await newcomer.items(), [])
      if (sentRequest) {
        const { version } = sentRequest.response as { version: number }
        const undo = await callApi(server, token, 'POST', `/lists/first/changes/${version}/undo`)
        assert.equal(undo.status, 200, undo.text)
        assert.deepEqual(await getNames(), [...oldNames.filter(name => name !== 'Sal'), 'Mel'].sort())
      }
      if (links) {
        assert.match(visibleText((await new Client(t, server).get(links.guest)).text), /Maçãs/)
        assert.equal((await acceptInvitation(newcomer, links.invitation)).status, 303)
      }
    })
  })
}
