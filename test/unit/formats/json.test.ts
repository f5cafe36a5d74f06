import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readLists } from '../../../src/lists/import-export/parsers/parse.ts'
import { read, shown, told } from './parse-helpers.ts'

const readJson = (json: unknown) => read(JSON.stringify(json, null, 2))

describe('JSON', () => {
  test('is read as the API has lists and items', () => {
    const items = [
      {
        id: 'a',
        name: 'Laranjas',
        quantity: 1.5,
        unit: 'kg',
        shop: 'Mercado',
        note: 'doces',
        done: false,
        doneAt: null
      },
      {
        id: 'b',
        name: '2 em 1',
        quantity: 1,
        unit: '',
        shop: '',
        note: '',
        done: true,
        doneAt: '2026-11-26T18:30:00.000Z'
      }
    ]
    const expected = ['1.5 kg Laranjas @Mercado (doces)', '1 2 em 1 ✓']
    assert.deepEqual(
      shown(readJson({ items, version: 12 })),
      expected.map(it => `: ${it}`)
    )
    assert.deepEqual(
      shown(readJson({ lists: [{ id: '7', name: 'Festa', items }] })),
      expected.map(it => `Festa: ${it}`)
    )
    assert.deepEqual(shown(readJson(items)).length, 2)
  })

  test('is read as `GET /carrinho/` answers, which may be a part', () => {
    const item = {
      id: 1,
      tipo: 'Maçãs',
      quantidade: 2,
      local: 'Lidl',
      note: '',
      thousandths: 1500,
      unit: 'kg',
      done: false
    }
    const whole = { items: [item], server: 'web01', databaseNode: null, next: null }
    assert.deepEqual(shown(readJson(whole)), [': 1.5 kg Maçãs @Lidl'])
    assert.deepEqual(told(readJson({ ...whole, next: '/carrinho/?before=1' }).doubts), ['file.part'])
  })

  test('is read as the copy of an account has its lists, without those that were removed', () => {
    const list = { version: 3, createdAt: '2026-11-26T18:30:00.000Z', putAwayAt: null, removedAt: null, isTemplate: 0 }
    const item = {
      uid: null,
      unit: '',
      shop: '',
      note: '',
      doneAt: null,
      pictures: null,
      quantity: 2,
      thousandths: null
    }
    const copy = {
      madeAt: '2026-11-26T18:30:00.000Z',
      account: { id: 4, name: 'Ana' },
      lists: [
        { ...list, id: 7, firstOf: 4, name: '' },
        { ...list, id: 8, firstOf: null, name: 'Usuais', isTemplate: 1 },
        { ...list, id: 9, firstOf: null, name: 'Velha', removedAt: '2026-11-27T18:30:00.000Z' }
      ],
      memberships: [],
      items: [
        { ...item, id: 1, listId: 0, type: 'Leite' },
        { ...item, id: 2, listId: 8, type: 'Pão', doneAt: '2026-11-26T18:30:00.000Z' }
      ],
      remembered: []
    }
    const file = readJson(copy)
    assert.deepEqual(shown(file), [': 2 Leite', 'Usuais: 2 Pão ✓'])
    assert.deepEqual(
      file.lists.map(it => it.isTemplate),
      [false, true]
    )
  })

  test('may be names alone, and says what it has no item of', () => {
    const file = readJson(['leite', '2 kg arroz', { quantity: 2 }, { name: 'sal', quantity: 0 }])
    assert.deepEqual(shown(file), [': 1 leite', ': 2 kg arroz'])
    assert.deepEqual(told(file.unread), ['file.noName', 'field.amount'])
  })

  test('that is cut off, or about something else, is refused', () => {
    assert.deepEqual(readLists('{"lists":[{"name":"Fes'), { why: { key: 'file.cutOff' } })
    assert.deepEqual(readLists('{"compilerOptions":{}}'), { why: { key: 'file.noLists' } })
  })

  test('keeps the shop and the tick that are written in a name, and an unusable unit as a note', () => {
    const items = [{ name: '[x] 2 pães @Lidl' }, { name: 'atum', quantity: 2, unit: 'embalagens familiares' }]
    assert.deepEqual(shown(read(JSON.stringify(items))), [': 2 pães @Lidl ✓', ': 2 atum (embalagens familiares)'])
  })
})
