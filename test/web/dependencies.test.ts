import assert from 'node:assert/strict'
import { test } from 'node:test'
import { mustFollow } from '../../web/outbox/dependencies.ts'

const common = { account: '1', list: '/listas/1', at: 0 }

test('an addition waits for an entry of the item that it names, and for no other', () => {
  const picture = { ...common, key: 'first', action: 'artigo/7/fotografias', fields: {}, name: 'Chá' }
  const follows = (entry: string) =>
    mustFollow({ ...common, key: 'second', action: '', fields: { entry }, name: entry }, picture)
  assert.deepEqual(['3 cha @Lidl', 'pão, chá', 'bolachas'].map(follows), [true, true, false])
})
