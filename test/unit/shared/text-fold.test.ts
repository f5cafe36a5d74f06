import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { fc } from '../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../helper/quick-run.ts'

describe('name folding', () => {
  const equivalentNames = [
    ['Pão', 'pao', 'PÃO', 'pa\u0303o', ' Pão '],
    ['Açúcar  amarelo', 'acucar amarelo', 'AÇÚCAR\u00a0AMARELO', 'Açúcar\tamarelo'],
    ['Piña', 'pina', 'PIÑA'],
    ['ΣΟΦΟΣ', 'σοφος', 'σοφοσ'],
    ['İstanbul', 'istanbul'],
    ['le\u00adite', 'leite', 'le\u200bite'],
    ['ﬁambre', 'fiambre'],
    [
      "Kellogg's",
      "kellogg's",
      'Kellogg’s',
      'Kellogg‘s',
      'Kellogg´s',
      'Kellogg`s',
      'Kelloggʼs',
      'KELLOGG′S',
      'Kellogg＇s'
    ],
    ['Coca–Cola', 'coca-cola', 'Coca‑Cola', 'Coca—Cola', 'Coca−Cola'],
    ['“Bio”', '"bio"', '„Bio“', '＂Bio＂'],
    ['Weißbier', 'weissbier', 'WEISSBIER', 'WEIẞBIER'],
    ['Smørrebrød', 'smorrebrod', 'SMØRREBRØD', 'smörrebröd'],
    ['Œufs', 'oeufs'],
    ['Æbler', 'aebler'],
    ['Żółty', 'zolty'],
    ['Salı', 'sali']
  ]
  for (const names of equivalentNames) {
    test(`gives the same result for ${names.map(name => `“${name}”`).join(', ')}`, () => {
      assert.deepEqual([...new Set(names.map(foldCaseAndAccents))], [foldCaseAndAccents(names[1] ?? '')])
    })
  }

  test('keeps different names distinct', () => {
    const names = ['leite', 'leites', 'leite meio gordo', '7up', 'coca-cola', '🥚', '🥛', '牛奶', '牛肉']
    assert.equal(new Set(names.map(foldCaseAndAccents)).size, names.length)
  })

  test('keeps combining marks that distinguish words in other scripts', () => {
    assert.notEqual(foldCaseAndAccents('が'), foldCaseAndAccents('か'))
    assert.notEqual(foldCaseAndAccents('कि'), foldCaseAndAccents('क'))
  })

  test('folds ASCII text in the same way with and without an accented letter after it', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary-ascii', maxLength: 60 }), name => {
        assert.equal(foldCaseAndAccents(`${name}e`), foldCaseAndAccents(`${name}é`))
      }),
      { numRuns: reduceCaseCountInQuickRun(5000) }
    )
  })

  test('folds Latin-1 text in the same way with and without a letter of another script after it', () => {
    const unit = fc.oneof(
      fc.constant(' '),
      fc.integer({ min: 0x20, max: 0xff }).map(code => String.fromCharCode(code))
    )
    fc.assert(
      fc.property(fc.string({ unit, maxLength: 8 }), name => {
        assert.equal(foldCaseAndAccents(name), foldCaseAndAccents(`${name} ж`).slice(0, -1).trim())
      }),
      { numRuns: reduceCaseCountInQuickRun(5000) }
    )
  })

  test('is idempotent', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 300 }), name => {
        assert.equal(foldCaseAndAccents(foldCaseAndAccents(name)), foldCaseAndAccents(name))
      }),
      { numRuns: reduceCaseCountInQuickRun(5000) }
    )
  })
})
