import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { mustFollowOutboxEntry } from '../../../web/outbox/dependencies.ts'
import { recordOutboxEntryOutcome } from '../../../web/outbox/transitions.ts'

const common = { account: '1', list: '/listas/1', at: 0 }

test('an addition waits only for outbox entries of the items that it names', () => {
  const picture = { ...common, key: 'first', action: 'artigo/7/fotografias', fields: {}, name: 'Chá' }
  const follows = (entry: string) =>
    mustFollowOutboxEntry({ ...common, key: 'second', action: '', fields: { entry }, name: entry }, picture)
  assert.deepEqual(['3 cha @Lidl', 'pão, chá', 'bolachas'].map(follows), [true, true, false])
})

test('an addition does not wait for an item of the same name on another list', () => {
  const tick = { ...common, key: 'first', action: 'marcar', fields: { done: '7' }, name: 'Chá' }
  const follows = (list: string) =>
    mustFollowOutboxEntry({ ...common, list, key: 'second', action: '', fields: { entry: 'chá' }, name: 'chá' }, tick)
  assert.deepEqual(['/listas/1', '/carrinho', '/listas/2'].map(follows), [true, true, false])
})

test('a switch of a price’s basis keeps its order with changes to its item, and a merge with all of the list', () => {
  const tick = { ...common, key: 'first', action: 'marcar', fields: { done: '7' }, name: 'Chá' }
  const checkBothOrders = (action: string, fields: Record<string, string>) => {
    const entry = { ...common, key: 'second', action, fields, name: 'Sal' }
    return [mustFollowOutboxEntry(entry, tick), mustFollowOutboxEntry(tick, entry)]
  }
  assert.deepEqual(checkBothOrders('preco', { base: '7:all' }), [true, true])
  assert.deepEqual(checkBothOrders('preco', { base: '8:all' }), [false, false])
  assert.deepEqual(checkBothOrders('juntar', { artigos: '8' }), [true, true])
})

test('an edit’s offer to merge becomes a notice only if the edit had to wait', () => {
  const edit = { ...common, key: 'first', action: 'artigo/7', fields: {}, name: 'Chá' }
  const outcome = { isAccepted: true, at: 0, json: { status: 'done', message: 'listed twice', action: {} } }
  const findNotice = (isLate: boolean) => recordOutboxEntryOutcome([edit], 'first', outcome, isLate)[0]?.refusal
  assert.deepEqual([true, false].map(findNotice), ['listed twice', undefined])
})

describe('an addition whose items the server has merged into listed ones', () => {
  const addition = (...names: string[]) => ({
    ...common,
    key: 'first',
    action: '',
    fields: { entry: names.join('\n') },
    name: 'chá',
    rows: names.map(type => ({ type, amount: '' }))
  })
  const deletion = { ...common, key: 'second', action: 'apagar', fields: { id: 'first_0' }, name: 'chá' }
  const outcome = (json: { ids: number[] }) => ({
    isAccepted: true,
    at: 0,
    json: { status: 'added', version: 5, rows: json.ids.map(() => ({ outcome: 'merged' })), ...json }
  })

  test('is undone when its only item is deleted', () => {
    const [, undo] = recordOutboxEntryOutcome([addition('chá'), deletion], 'first', outcome({ ids: [7] }), true)
    assert.deepEqual([undo?.action, undo?.fields], ['anular', { version: '5' }])
  })

  test('rejects the pending deletion of one of its several items', () => {
    const [, rejected] = recordOutboxEntryOutcome(
      [addition('chá', 'sal'), deletion],
      'first',
      outcome({ ids: [7, 8] }),
      true
    )
    assert.equal(rejected?.refusal, '')
  })
})
