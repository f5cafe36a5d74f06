import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { OutboundClient } from '../../../src/outbound/client.ts'
import { createRecipeService } from '../../../src/recipe-links/service.ts'
import type { DbSession } from '../../../src/store/db-session.ts'

test('a read of a recipe that is still waiting at its deadline times out', async () => {
  const db = { deadline: performance.now() + 1000, withRetry: () => new Promise(() => {}), resetDeadline() {} }
  const service = createRecipeService({} as OutboundClient, { outboundAllow: [], recipeLimit: 1 })
  assert.deepEqual(await service.read(db as unknown as DbSession, 1, 'https://a.example'), { status: 'siteTimeout' })
})
