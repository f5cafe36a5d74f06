import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { createPowerCutSimulator } from '../helper/power-cut.ts'
import {
  assertItemsAddedOnce,
  createSignedInClient,
  forEachEngine,
  legacyAddForm,
  startTestServerProcess
} from '../helper.ts'

/** Inserts ten rows, each in its own commit, and then kills itself. */
const WRITER_SCRIPT = `
  const { DatabaseSync } = require('@photostructure/sqlite')
  const [file, mode] = process.argv.slice(1)
  const database = new DatabaseSync(file)
  database.exec('pragma journal_mode = wal')
  database.exec('pragma synchronous = full')
  database.exec('create table rows (n integer)')
  database.exec('pragma synchronous = ' + mode)
  for (let n = 1; n <= 10; n++) database.exec('insert into rows values (' + n + ')')
  process.kill(process.pid, 'SIGKILL')
`
const READER_SCRIPT = `
  const { DatabaseSync } = require('@photostructure/sqlite')
  const [row] = new DatabaseSync(process.argv[1]).prepare('select count(*) as n from rows').all()
  console.log(row.n)
`
const runNode = (script: string, args: string[], env: Record<string, string> = {}) =>
  promisify(execFile)(process.execPath, ['-e', script, ...args], { env: { ...process.env, ...env } })

forEachEngine(
  'a power cut during writes',
  () => {
    test('the simulated disk loses writes that were not flushed', async t => {
      const { createDisk, watch } = createPowerCutSimulator(t)
      const rowCounts: Record<string, string> = {}
      for (const mode of ['off', 'full']) {
        const disk = createDisk()
        const { flushedDir, env } = watch(disk)
        await assert.rejects(runNode(WRITER_SCRIPT, [join(disk, 'rows.db'), mode], env), { signal: 'SIGKILL' })
        assert.ok(existsSync(join(flushedDir, 'rows.db')))
        rowCounts[mode] = (await runNode(READER_SCRIPT, [join(flushedDir, 'rows.db')])).stdout.trim()
        assert.equal(
          (await runNode(READER_SCRIPT, [join(disk, 'rows.db')])).stdout.trim(),
          '10',
          'a kill without a power cut loses no row'
        )
      }
      assert.deepEqual(rowCounts, { off: '0', full: '10' })
    })

    test('loses no acknowledged write, in 5 rounds', async t => {
      const { createDisk, watch } = createPowerCutSimulator(t)
      const secret = { SESSION_SECRET: randomBytes(24).toString('base64url') }
      let disk = createDisk()
      let { flushedDir, env } = watch(disk)
      let server = await startTestServerProcess(t, { DATA_DIR: disk, ...secret, ...env })
      const client = await createSignedInClient(t, server)
      const acknowledged: string[] = []
      for (let round = 1; round <= 5; round++) {
        let isOff = false
        const writers = [1, 2, 3].map(async writer => {
          for (let n = 1; !isOff; n++) {
            const tipo = `round ${round} writer ${writer} item ${n}`
            const item = legacyAddForm(client, { tipo, quantidade: 1 })
            const form = { ...item, operation: randomBytes(16).toString('base64url') }
            const reply = await client
              .postRaw('/carrinho/', form, { accept: 'application/json' })
              .catch(() => undefined)
            if (reply === undefined) return
            assert.equal(reply.status, 201, reply.text)
            acknowledged.push(tipo)
            if (acknowledged.length === round * 20) {
              isOff = true
              await server.kill()
            }
          }
        })
        await Promise.all(writers)
        disk = flushedDir
        ;({ flushedDir, env } = watch(disk))
        server = await startTestServerProcess(t, { DATA_DIR: disk, ...secret, ...env })
        client.moveTo(server)
        const items = await client.items()
        const names = items.map(({ tipo }) => tipo)
        assert.deepEqual(
          acknowledged.filter(name => !names.includes(name)),
          [],
          'acknowledged items were lost'
        )
        assertItemsAddedOnce(items, 1)
      }
      assert.ok(acknowledged.length >= 100)
    })
  },
  { only: ['sqlite'] }
)
