// `npm test -- test/release/create-dumps.ts` builds each release that has no stored dump from the git history, fills it through its
// own pages and API, and dumps its database and its site. Existing dumps are never rewritten.

import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { test } from 'node:test'
import {
  buildAddItemFormFields,
  createInvitationLinkViaForm,
  createTempFolder,
  createTestDatabase,
  forEachEngine,
  installEarlierRelease,
  runCliInChildProcess,
  shareFirstListViaForms,
  startTestServerProcess,
  TEST_SESSION_SECRET,
  TestClient,
  type TestUser
} from '../helper.ts'
import { createAisleData } from './aisle-data.ts'
import {
  getReleaseArchivePath,
  getReleaseDumpManifestPath,
  RELEASE_DUMP_CLOCK_EPOCH_MS,
  type ReleaseDumpManifest,
  setFakeTestClock,
  writeReleaseDump
} from './dump-files.ts'
import { createHouseholdData, toTestUser } from './household-data.ts'
import { createPriceChoiceData } from './price-choice-data.ts'
import { createPushData, startDumpPushService } from './push-data.ts'
import { createRecipeData } from './recipe-data.ts'
import { EARLIER_RELEASES } from './releases.ts'
import { createRowFactData } from './row-fact-data.ts'
import {
  addItemsWithUnusualNames,
  callApiInReleaseTest,
  createSampleLists,
  fetchAccountTestSnapshot
} from './sample-data.ts'
import { createTaskAppData } from './task-app-data.ts'

async function readFiles(folder: string): Promise<Record<string, string>> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  const paths = entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
  return Object.fromEntries(
    await Promise.all(paths.map(async path => [relative(folder, path), await readFile(path, 'base64')]))
  )
}

for (const release of EARLIER_RELEASES) {
  const { commit, hasApi, hasSharing, hasHouseholdData, hasFeaturesOf12, hasFeaturesOf13, hasFeaturesOf14 } = release
  forEachEngine(`the dump of ${commit}`, engine => {
    test("is created from the release's own pages and API", {
      skip: existsSync(getReleaseDumpManifestPath(commit, engine)) && 'it exists'
    }, async t => {
      const cliPath = await installEarlierRelease(commit)
      const database = await createTestDatabase(t, engine, { migrate: false })
      const filesDir = await createTempFolder(t)
      const pushService = await startDumpPushService(t, 503)
      const env = {
        ...database.env,
        ...pushService.env,
        ...setFakeTestClock(t, RELEASE_DUMP_CLOCK_EPOCH_MS),
        SESSION_SECRET: TEST_SESSION_SECRET,
        FILES_DIR: filesDir
      }
      const run = async (...args: string[]) => {
        const { code, stdout, stderr } = await runCliInChildProcess(args, env, '', cliPath)
        assert.equal(code, 0, stderr)
        return stdout.trim()
      }
      await run('migrate')
      const server = await startTestServerProcess(t, env, { cli: cliPath })
      const signUp = async (name: string, email: string) => {
        const client = new TestClient(t, server)
        const account = await client.signup({ name, email, password: `palavra-passe de ${name}` })
        const token = hasApi ? await run('token', 'add', email, '--scope', 'write') : undefined
        return toTestUser(database, Object.assign(client, { account }), token)
      }
      const owner = await signUp('Ana Sousa', 'ana@example.org')
      const partner = await signUp('Rui Simões', 'rui@example.org')

      await addItemsWithUnusualNames(owner)
      assert.equal((await partner.addItem({ tipo: 'Café' })).status, 303)
      await owner.get('/carrinho/')
      const sentForm = buildAddItemFormFields(owner, { tipo: 'Ovos' })
      assert.equal((await owner.postRaw('/carrinho/', sentForm)).status, 303)
      const extras: Omit<ReleaseDumpManifest, 'users' | 'sentForm' | 'files'> = {}
      if (owner.api.token) {
        await createSampleLists(server, owner.api.token)
        const [path, body, key] = ['/lists/first/items', { name: 'Sal' }, 'sent-before-the-dump']
        const response = await callApiInReleaseTest(server, owner.api.token, 'POST', path, body, key)
        assert.equal(response.status, 201)
        extras.sentRequest = { path, body, key, response: response.json() }
      }
      if (hasSharing) {
        await shareFirstListViaForms(owner, partner)
        extras.links = {
          invitation: await createInvitationLinkViaForm(owner),
          guest: await createInvitationLinkViaForm(owner, { guest: '1' })
        }
      }
      if (hasFeaturesOf12) {
        extras.priceChoices = await createPriceChoiceData(database, owner)
        extras.push = await createPushData(pushService, { owner, partner }, hasFeaturesOf13 ? 'de' : 'en')
      }
      if (hasFeaturesOf13) {
        extras.aisles = await createAisleData(owner)
        extras.recipes = await createRecipeData(owner)
        extras.taskApp = await createTaskAppData(owner)
      }
      if (hasFeaturesOf14) extras.rowFacts = await createRowFactData(owner)
      // This is last, because it notes rows and ids that any later change would affect.
      if (hasHouseholdData) {
        const leaver = await signUp('Eva Lopes', 'eva@example.org')
        extras.household = await createHouseholdData(database, { owner, partner, leaver })
      }

      // Suggestions are stored shortly after a change, and at the latest when the server stops.
      assert.equal(await server.stop(), 0)
      const restarted = await startTestServerProcess(t, env, { cli: cliPath })
      for (const client of [owner, partner]) client.moveTo(restarted)
      const describeUser = async (client: TestUser) => ({
        account: client.account,
        token: client.api.token,
        responses: await fetchAccountTestSnapshot(client, client.api.token),
        cookies: Object.fromEntries(client.cookies)
      })
      const users: ReleaseDumpManifest['users'] = [await describeUser(owner), await describeUser(partner)]
      assert.equal(await restarted.stop(), 0)
      await writeReleaseDump(t, commit, database, { users, sentForm, ...extras, files: await readFiles(filesDir) })
      if (hasFeaturesOf14) await run('dump', getReleaseArchivePath(commit, engine))
    })
  })
}
