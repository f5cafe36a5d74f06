import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  createTestDatabase,
  forEachEngine,
  runCliInChildProcess,
  startTestServerProcess
} from '../helper.ts'

forEachEngine(
  'a list whose version counter is behind its change log',
  engine => {
    test('is reported by status and repaired once by migrate', async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      for (const tipo of ['Leite', 'Sal', 'Alho']) assert.equal((await client.addItem({ tipo })).status, 303)
      await database.query('update lists set version = 1')

      assert.match(
        (await runCliInChildProcess(['status'], database.env)).stdout,
        /^lists with a broken version counter: 1 /m
      )
      assert.match(
        (await runCliInChildProcess(['migrate'], database.env)).stdout,
        /^repaired the version counter of 1 list\(s\)$/m
      )
      assert.doesNotMatch((await runCliInChildProcess(['migrate'], database.env)).stdout, /repaired/)
      assert.doesNotMatch((await runCliInChildProcess(['status'], database.env)).stdout, /broken version counter/)

      assert.equal((await client.addItem({ tipo: 'Figos' })).status, 303)
      const names = (await client.items()).map(({ tipo }) => tipo)
      assert.deepEqual(names.sort(), ['Alho', 'Figos', 'Leite', 'Sal'])
    })
  },
  { only: ['mariadb', 'postgres'] }
)
