import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseImportText } from '../../../../../src/formats/parsers/parse.ts'
import { formatImportedItemsForTest, formatImportRemarksForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

const readJson = (json: unknown) => parseImportFileOrFail(JSON.stringify(json, null, 2))

describe('JSON import', () => {
  test("parses lists and items in the API's format", () => {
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
      formatImportedItemsForTest(readJson({ items, version: 12 })),
      expected.map(line => `: ${line}`)
    )
    assert.deepEqual(
      formatImportedItemsForTest(readJson({ lists: [{ id: '7', name: 'Festa', items }] })),
      expected.map(line => `Festa: ${line}`)
    )
    assert.deepEqual(formatImportedItemsForTest(readJson(items)).length, 2)
  })

  test('parses the response of `GET /carrinho/`, and warns if it is only one page', () => {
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
    const response = { items: [item], server: 'web01', databaseNode: null, next: null }
    assert.deepEqual(formatImportedItemsForTest(readJson(response)), [': 1.5 kg Maçãs @Lidl'])
    assert.deepEqual(formatImportRemarksForTest(readJson({ ...response, next: '/carrinho/?before=1' }).doubts), [
      'file.part'
    ])
  })

  test('parses an account data export, skipping deleted lists', () => {
    const listDefaults = {
      version: 3,
      createdAt: '2026-11-26T18:30:00.000Z',
      putAwayAt: null,
      removedAt: null,
      isTemplate: 0
    }
    const itemDefaults = {
      uid: null,
      unit: '',
      shop: '',
      note: '',
      doneAt: null,
      pictures: null,
      quantity: 2,
      thousandths: null
    }
    const accountExport = {
      madeAt: '2026-11-26T18:30:00.000Z',
      account: { id: 4, name: 'Ana' },
      lists: [
        { ...listDefaults, id: 7, firstOf: 4, name: '' },
        { ...listDefaults, id: 8, firstOf: null, name: 'Usuais', isTemplate: 1 },
        { ...listDefaults, id: 9, firstOf: null, name: 'Velha', removedAt: '2026-11-27T18:30:00.000Z' }
      ],
      memberships: [],
      items: [
        { ...itemDefaults, id: 1, listId: 0, type: 'Leite' },
        { ...itemDefaults, id: 2, listId: 8, type: 'Pão', doneAt: '2026-11-26T18:30:00.000Z' }
      ],
      remembered: []
    }
    const file = readJson(accountExport)
    assert.deepEqual(formatImportedItemsForTest(file), [': 2 Leite', 'Usuais: 2 Pão ✓'])
    assert.deepEqual(
      file.lists.map(parsed => parsed.isTemplate),
      [false, true]
    )
  })

  test('accepts plain strings, and reports entries without a valid item', () => {
    const file = readJson(['leite', '2 kg arroz', { quantity: 2 }, { name: 'sal', quantity: 0 }])
    assert.deepEqual(formatImportedItemsForTest(file), [': 1 leite', ': 2 kg arroz'])
    assert.deepEqual(formatImportRemarksForTest(file.unread), ['file.noName', 'field.amount'])
  })

  test('rejects truncated or unrelated JSON', () => {
    assert.deepEqual(parseImportText('{"lists":[{"name":"Fes'), { status: 'rejected', why: { key: 'file.cutOff' } })
    assert.deepEqual(parseImportText('{"compilerOptions":{}}'), { status: 'rejected', why: { key: 'file.noLists' } })
  })

  test('reads a shop and a tick from the name, and keeps an invalid unit as a note', () => {
    const items = [{ name: '[x] 2 pães @Lidl' }, { name: 'atum', quantity: 2, unit: 'embalagens familiares' }]
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail(JSON.stringify(items))), [
      ': 2 pães @Lidl ✓',
      ': 2 atum (embalagens familiares)'
    ])
  })
})
