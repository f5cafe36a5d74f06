import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Lifecycle } from '../../src/cluster/server-state.ts'

const schema = { found: 1, known: 1, problem: undefined, uncontracted: [] }

test('a database that no server had is told so when another has it back first, whatever was heard of it meanwhile', () => {
  const lifecycle = new Lifecycle('web01', 10_000)
  lifecycle.peers = 1
  const told: [string, boolean][] = []
  lifecycle.onElsewhere((server, wasLost) => void told.push([server, wasLost]))

  lifecycle.databaseAnswered(schema)
  lifecycle.databaseSilent()
  lifecycle.peersAnswered(undefined)
  // A pgpool without a primary takes connections, and answers nothing.
  lifecycle.databaseHeard()
  lifecycle.databaseSilent()
  lifecycle.peersAnswered('web02')
  assert.deepEqual(told, [['web02', true]])

  lifecycle.databaseAnswered(schema)
  lifecycle.databaseHeard()
  lifecycle.databaseSilent()
  lifecycle.peersAnswered('web02')
  assert.deepEqual(told.at(-1), ['web02', false], 'this one alone lost it')
})
