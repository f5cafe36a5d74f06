import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  compareAckedWritesWithList,
  createTestWriteLedger,
  findRemovableTestItems,
  type LegacyJsonListItem,
  markTestWriteAcknowledged,
  reconcileLedgerWithList,
  shouldNextTestWriteRemove,
  type TestWriteLedger
} from '../../../web/cluster/test-write-ledger.ts'

const rows = (...names: string[]): LegacyJsonListItem[] => names.map((tipo, index) => ({ id: index + 1, tipo }))

describe('comparing acknowledged writes with the list', () => {
  test('the verdict is good when every acknowledged item is present once', () => {
    assert.deepEqual(compareAckedWritesWithList(['a', 'b', 'c'], ['a'], [], rows('c', 'b')), {
      acknowledged: 2,
      present: 2,
      lost: [],
      duplicated: [],
      resurrected: [],
      inDoubt: 0,
      verdict: 'good'
    })
  })

  test('a ticked item counts as present', () => {
    const list = rows('a', 'b').map(row => ({ ...row, done: row.tipo === 'b' }))
    const { verdict, present } = compareAckedWritesWithList(['a', 'b'], [], [], list)
    assert.deepEqual([verdict, present], ['good', 2])
    assert.equal(
      compareAckedWritesWithList(['a', 'b'], ['b'], [], list).verdict,
      'bad',
      'a ticked item that was removed counts as resurrected'
    )
  })

  test('the verdict is "nothing" while no item is required to be present', () => {
    assert.equal(compareAckedWritesWithList([], [], [], []).verdict, 'nothing')
    assert.equal(compareAckedWritesWithList(['a'], ['a'], [], []).verdict, 'nothing', 'every item was removed')
    assert.equal(
      compareAckedWritesWithList([], [], ['a'], rows('a')).verdict,
      'nothing',
      'the item was never acknowledged'
    )
    assert.equal(compareAckedWritesWithList(['a'], [], ['a'], []).verdict, 'nothing', 'the removal is in flight')
  })

  test('reports lost items', () => {
    const result = compareAckedWritesWithList(['a', 'b'], [], [], rows('a'))
    assert.deepEqual([result.verdict, result.lost, result.acknowledged, result.present], ['bad', ['b'], 2, 1])
    assert.equal(compareAckedWritesWithList(['a'], [], [], []).verdict, 'bad', 'the whole list is lost')
  })

  test('reports duplicated items, including those in doubt', () => {
    assert.deepEqual(compareAckedWritesWithList(['a'], [], [], rows('a', 'a')).duplicated, ['a'])
    const doubtful = compareAckedWritesWithList(['a'], [], ['b'], rows('a', 'b', 'b'))
    assert.deepEqual([doubtful.verdict, doubtful.duplicated], ['bad', ['b']])
  })

  test('reports removed items that reappear, and items that were never written, as resurrected', () => {
    assert.deepEqual(compareAckedWritesWithList(['a', 'b'], ['a'], [], rows('a', 'b')).resurrected, ['a'])
    const foreign = compareAckedWritesWithList(['b'], [], [], rows('b', 'x'))
    assert.deepEqual([foreign.verdict, foreign.resurrected], ['bad', ['x']])
  })

  test('an item in doubt may be present or absent', () => {
    for (const list of [rows('a'), rows('a', 'b')]) {
      const adding = compareAckedWritesWithList(['a'], [], ['b'], list)
      assert.deepEqual([adding.verdict, adding.inDoubt], ['good', 1])
      assert.equal(compareAckedWritesWithList(['a', 'b'], [], ['b'], list).verdict, 'good')
    }
  })
})

describe("the ledger's record of writes", () => {
  const write = (book: TestWriteLedger, kind: 'add' | 'remove', item: string) => {
    book.pending = { kind, item, tries: 1, fields: {} }
    markTestWriteAcknowledged(book)
  }

  test('ignores rows that the ledger did not write', () => {
    const book = createTestWriteLedger('Prova 1')
    write(book, 'add', 'Prova 1 1')
    const list = rows('Prova 1 1', 'Leite', 'Prova 2 1', 'Prova 11')
    assert.equal(reconcileLedgerWithList(book, list).verdict, 'good')
    assert.deepEqual(findRemovableTestItems(book, list), list.slice(0, 1))
  })

  test('treats a write as in doubt from its first attempt until it is acknowledged', () => {
    const book = createTestWriteLedger('p')
    write(book, 'add', 'p 1')
    book.pending = { kind: 'add', item: 'p 2', tries: 0, fields: {} }
    assert.equal(reconcileLedgerWithList(book, rows('p 1', 'p 2')).verdict, 'bad', 'the write has not been sent yet')
    book.pending.tries = 1
    assert.equal(reconcileLedgerWithList(book, rows('p 1', 'p 2')).verdict, 'good')
    assert.equal(reconcileLedgerWithList(book, rows('p 1')).verdict, 'good')
    markTestWriteAcknowledged(book)
    assert.deepEqual(reconcileLedgerWithList(book, rows('p 1')).lost, ['p 2'])
  })

  test('stays bounded over 500 writes, and still detects a resurrected item', () => {
    const book = createTestWriteLedger('p')
    let list: LegacyJsonListItem[] = []
    for (let n = 1; n <= 500; n++) {
      write(book, 'add', `p ${n}`)
      list.push({ id: n, tipo: `p ${n}` })
      while (shouldNextTestWriteRemove(book)) {
        const [row] = findRemovableTestItems(book, list)
        assert.ok(row)
        write(book, 'remove', row.tipo)
        list = list.filter(candidate => candidate !== row)
      }
      assert.equal(reconcileLedgerWithList(book, list).verdict, 'good')
      assert.ok(book.added.length <= 30 && book.removed.length === 0, `${book.added.length} in the book`)
    }
    assert.equal(book.totals.added, 500)
    assert.deepEqual(reconcileLedgerWithList(book, [...list, { id: 1, tipo: 'p 1' }]).resurrected, ['p 1'])
  })

  test('keeps reporting lost and resurrected items after further writes', () => {
    const book = createTestWriteLedger('p')
    for (const n of [1, 2, 3]) write(book, 'add', `p ${n}`)
    let list = rows('p 2', 'p 3')
    assert.deepEqual(reconcileLedgerWithList(book, list).lost, ['p 1'])
    write(book, 'remove', 'p 2')
    write(book, 'add', 'p 4')
    list = rows('p 3', 'p 4', 'p 9')
    for (let n = 0; n < 3; n++) {
      const { lost, resurrected } = reconcileLedgerWithList(book, list)
      assert.deepEqual([lost, resurrected], [['p 1'], ['p 9']])
    }
    assert.ok(
      !findRemovableTestItems(book, list).some(row => row.tipo === 'p 9'),
      'removing the row would hide the anomaly'
    )
  })

  test('counts a stale read when an item is missing from one read and present in the next', () => {
    const book = createTestWriteLedger('p')
    write(book, 'add', 'p 1')
    assert.equal(reconcileLedgerWithList(book, []).verdict, 'bad')
    assert.equal(reconcileLedgerWithList(book, rows('p 1')).verdict, 'good')
    assert.equal(book.staleReads, 1)
  })
})
