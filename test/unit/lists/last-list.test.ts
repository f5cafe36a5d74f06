import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import type { ListInfo } from '../../../src/lists/items/service.ts'
import { createLastListService } from '../../../src/lists/last-used/service.ts'
import type { ListStore } from '../../../src/lists/store.ts'

test('a view writes the last list only if it changes, and only reports a failed write', async () => {
  const written: number[] = []
  const errors: unknown[] = []
  const failure = new Error('read-only')
  const set = async (_db: unknown, _accountId: number, listId: number) => {
    written.push(listId)
    throw failure
  }
  const store = { lastLists: { set }, createJobSession() {} } as unknown as ListStore
  const { recordView } = createLastListService(store, error => errors.push(error))
  for (const id of [7, 8]) {
    const list = { id, isFirst: false, putAwayAt: null } as ListInfo
    recordView(1, { list, isShared: false, viewer: { lastListId: 7, mayHaveInvitations: false } })
  }
  await setImmediate()
  assert.deepEqual([written, errors], [[8], [failure]])
})
