import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { join } from '../helper/invitations.ts'
import {
  additionForm,
  Client,
  cli,
  cliFile,
  defer,
  earlierRelease,
  eventually,
  forEachEngine,
  freshDatabase,
  patiently,
  type Reply,
  restoredBackup,
  type Scope,
  signedIn,
  skipWithout,
  skipWithoutBackup,
  skipWithoutHaproxy,
  startHaproxy,
  startServer,
  tempFolder,
  untilByTurns,
  wait,
  webBalancer
} from '../helper.ts'
import { releases } from './releases.ts'
import { addUnusualNames, callApi, everythingOf, fillLists, known } from './sample-data.ts'

const THINK_MS = 50

/** Adds one item after the other, by pages and as a program, each again until a server answers. */
function startWriting(t: Scope, site: { url: string }, person: Client, token: string | undefined) {
  const written: string[] = []
  const failures: string[] = []
  let isOver = false
  defer(t, () => {
    isOver = true
  })
  const persist = async (send: () => Promise<Reply>): Promise<Reply> => {
    while (true) {
      const reply = await send().catch((error: Error) => ({ status: 0, text: error.message }))
      if (reply.status > 0 && reply.status < 500) return reply as Reply
      failures.push(`${reply.status} ${reply.text.slice(0, 200)}`)
      assert.ok(!isOver, failures.at(-1))
      await wait(THINK_MS)
    }
  }
  const write = async (name: string, prepare: (tipo: string) => Promise<() => Promise<Reply>>) => {
    for (let n = 1; !isOver; n++) {
      const tipo = `${name} ${n}`
      const { status, text } = await persist(await prepare(tipo))
      assert.ok([201, 303].includes(status), `${tipo}: ${status} ${text}`)
      written.push(tipo)
      await wait(THINK_MS)
    }
  }
  const byPage = write('page', async tipo => {
    await persist(() => person.get('/carrinho/'))
    const form = additionForm(person, { tipo })
    return () => person.postRaw('/carrinho/', form)
  })
  const byProgram =
    token === undefined
      ? undefined
      : write('program', async name => {
          const key = randomUUID()
          return () => callApi(site, token, 'POST', '/lists/first/items', { name }, key)
        })
  const ended = Promise.all([byPage, byProgram])
  ended.catch(() => {})
  return {
    written,
    failures,
    async goesOn() {
      const enough = written.length + 10
      await eventually(() => assert.ok(written.length >= enough, `${written.length} of ${enough} written`))
    },
    stop() {
      isOver = true
      return ended
    }
  }
}

for (const { commit, hasApi } of releases) {
  forEachEngine(`an upgrade from ${commit}, server by server`, engine => {
    const skip = skipWithout(commit) ?? skipWithoutBackup(engine) ?? skipWithoutHaproxy() ?? false
    test('keeps data, backups, open pages and programs, and loses nothing written meanwhile', { skip }, async t => {
      const old = await earlierRelease(commit)
      const database = await freshDatabase(t, engine, { migrate: false })
      const files = await tempFolder(t)
      const patience = {
        DB_CONNECT_MS: patiently(5000),
        DB_STATEMENT_MS: patiently(5000),
        DB_REQUEST_MS: patiently(15_000)
      }
      const env = { ...database.env, ...patience, FILES_DIR: files, DRAIN_MS: '1000' }
      const run = async (args: string[], program = cliFile, where = database) => {
        const { code, stdout, stderr } = await cli(args, { ...where.env, ...patience }, '', program)
        assert.equal(code, 0, stderr)
        return stdout
      }
      await run(['migrate'], old)
      const servers = await Promise.all([1, 2].map(() => startServer(t, env, { cli: old })))
      const site = await startHaproxy(t, webBalancer(servers))
      await untilByTurns(site)

      const signUp = async () => {
        const client = await signedIn(t, site)
        const token = hasApi && (await run(['token', 'add', client.account.email, '--scope', 'write'], old))
        return { client, token: token ? token.trim() : undefined }
      }
      const [ana, rui, writer] = [await signUp(), await signUp(), await signUp()]
      await addUnusualNames(ana.client)
      if (ana.token) await fillLists(site, ana.token)
      const key = randomUUID()
      const addSalt = async () =>
        ana.token && (await callApi(site, ana.token, 'POST', '/lists/first/items', { name: 'Sal' }, key)).json()
      const salt = await addSalt()
      await ana.client.get('/carrinho/')
      const openPage = additionForm(ana.client, { tipo: 'Ovos' })
      const readAll = async (server: { url: string }) => {
        for (const { client } of [ana, rui]) client.moveTo(server)
        return [await everythingOf(ana.client, ana.token), await everythingOf(rui.client, rui.token)]
      }
      const before = await readAll(site)
      if (hasApi) assert.ok(before[0]?.pictures?.length)
      const backup = await restoredBackup(t, database, hasApi ? old : cliFile)

      const writing = startWriting(t, site, writer.client, writer.token)
      await writing.goesOn()
      await run(['migrate'])
      if (hasApi) await writing.goesOn()
      for (const server of servers) {
        assert.equal(await server.stop(), 0)
        await startServer(t, { ...env, PORT: String(server.port), SERVER_NAME: server.name })
        await writing.goesOn()
      }
      assert.doesNotMatch(await run(['migrate']), /held back/)
      await writing.stop()
      t.diagnostic(`${writing.written.length} written, ${writing.failures.length} of them again`)
      if (hasApi) assert.deepEqual(writing.failures, [])
      assert.deepEqual((await writer.client.items()).map(({ tipo }) => tipo).sort(), writing.written.sort())

      assert.deepEqual(known(salt, await addSalt()), salt, 'a program repeats what it sent to the old release')
      assert.deepEqual(known(before, await readAll(site)), before)
      await new Client(t, site).login(ana.client.account)
      for (let time = 1; time <= 2; time++) {
        assert.equal((await ana.client.postRaw('/carrinho/', openPage)).status, 303)
      }
      assert.equal((await ana.client.items()).filter(({ tipo }) => tipo === 'Ovos').length, 1)

      // The way back, after a list was shared, which releases before 1.0 do not support.
      await join(ana.client, rui.client)
      const back = await cli(['migrate'], env, '', old)
      assert.equal(back.code, hasApi ? 0 : 1, back.stderr)
      if (hasApi) {
        await readAll(await startServer(t, env, { cli: old }))
        assert.equal((await ana.client.addItem({ tipo: 'Mel' })).status, 303)
        assert.equal((await ana.client.get('/carrinho/historico')).status, 200)
      }

      await run(['migrate'], cliFile, backup)
      assert.deepEqual(known(before, await readAll(await startServer(t, { ...env, ...backup.env }))), before)
    })
  })
}
