import assert from 'node:assert/strict'
import { test } from 'node:test'
import Fastify from 'fastify'
import { yieldDuringLongBodies } from '../../../src/http/api/long-body.ts'
import { TIME_SLICE_MS } from '../../../src/shared/event-loop.ts'
import { countEventLoopTurns } from '../../helper/event-loop.ts'

test('a long response lets other work run, and arrives as the same JSON', async t => {
  const app = Fastify()
  yieldDuringLongBodies(app)
  app.get<{ Params: { length: string } }>('/:length', async ({ params }) => ({
    note: 'ã'.repeat(Number(params.length))
  }))
  await app.ready()
  const countTurns = (length: number) =>
    countEventLoopTurns(t, TIME_SLICE_MS, async () => {
      const response = await app.inject(`/${length}`)
      assert.equal(response.headers['content-type'], 'application/json; charset=utf-8')
      assert.ok(response.json().note === 'ã'.repeat(length))
    })
  await countTurns(10)
  assert.ok((await countTurns(2_000_000)) > (await countTurns(10)))
})
