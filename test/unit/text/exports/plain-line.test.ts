import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { getAllUnitWords } from '../../../../src/text/amounts/units.ts'
import { parsePlainLine } from '../../../../src/text/exports/plain-line.ts'
import { parseItemLine } from '../../../../src/text/items/line.ts'
import type { LineParseOptions } from '../../../../src/text/items/line-options.ts'
import { ITEM_WORDS, PRICE_WORDS, UNIT_WORDS } from '../../../../src/text/words/index.ts'
import { fc } from '../../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../../helper/quick-run.ts'

const PARSER_FOLDER = new URL('../../../../src/text/', import.meta.url)
const MODES: LineParseOptions[] = [{}, { isOwnFormat: true }, { isOwnFormat: true, readsPrices: false }]

const source = readdirSync(PARSER_FOLDER, { recursive: true, encoding: 'utf8' })
  .filter(name => name.endsWith('.ts'))
  .map(name => readFileSync(new URL(name, PARSER_FOLDER), 'utf8'))
  .join('\n')
/** The words of the parser's patterns and the examples in its comments, so that a new rule is tested too. */
const sourceWords = [...new Set(source.match(/(?<=[|:])\p{L}+(?=[|)])/gu))]
const examples = Array.from(source.matchAll(/`([\p{L}\d][^`$\n]{2,40})`/gu), ([, example = '']) => example)
const wordLists = [ITEM_WORDS, UNIT_WORDS, PRICE_WORDS]
  .flatMap(lists => Object.values(lists))
  .map(list => [...list].flatMap(entry => (entry.includes(':') ? entry.split(/:? /) : entry.replace('# ', ''))))

function assertAgreesWithParser(text: string): void {
  const plain = parsePlainLine(text)
  if (!plain) return
  for (const prefix of ['- ', '- [x] ']) {
    for (const mode of MODES) {
      const { name, thousandths, unit, shop, done, price, shelfPrice, note } =
        parseItemLine(prefix + text, mode).value ?? {}
      assert.deepEqual(
        { name, thousandths, unit, shop, done, extra: price ?? shelfPrice ?? note },
        { ...plain, shop: '', done: prefix !== '- ', extra: undefined },
        `${prefix}${text} with ${JSON.stringify(mode)}`
      )
    }
  }
}

describe('parsing a plain line', () => {
  test('reads a count or an amount before a name', () => {
    assert.deepEqual(['6 pão de forma', '1,5 kg laranjas', '2 latas Coca-Cola Zero 330ml'].map(parsePlainLine), [
      { name: 'pão de forma', thousandths: 6000, unit: '' },
      { name: 'laranjas', thousandths: 1500, unit: 'kg' },
      { name: 'Coca-Cola Zero 330ml', thousandths: 2000, unit: 'latas' }
    ])
  })

  for (const text of [
    '2 leite @Lidl',
    '2 leite 3 euros',
    '2 cx ovos',
    '2 kg and a half rice',
    '12 pack cola',
    '2 a 3 cebolas',
    '1 cebola picada',
    '2024 agenda x2',
    `2 ${'a'.repeat(141)}`
  ]) {
    test(`leaves “${text.slice(0, 30)}” to the full parser`, () => assert.equal(parsePlainLine(text), undefined))
  }

  test('agrees with the full parser on generated lines, in every mode', () => {
    const number = fc.oneof(
      fc.integer({ min: 1, max: 12 }).map(String),
      fc.constantFrom('0,5', '1.5', '1,29', '01,125', '1.500', '02', '30', '500', '1000', '2024', '99999')
    )
    const word = fc.oneof(
      { weight: 4, arbitrary: fc.constantFrom(...wordLists).chain(list => fc.constantFrom('leite', ...list)) },
      fc.constantFrom(...getAllUnitWords()),
      fc.constantFrom('kg', 'g', 'l', 'de', 'of', 'x', 'e meio', 'and a half', 'pão', 'EUR'),
      fc.constantFrom(...sourceWords),
      fc.constantFrom(...examples),
      number
    )
    const separator = fc.oneof(
      { weight: 12, arbitrary: fc.constant(' ') },
      fc.constantFrom('', '-', '.', ',', "'", '’', '% ', ' & ', ', ', '. ', ' - ', ': ', ' (', ') ', '/', ' @', '  ')
    )
    const part = fc
      .tuple(separator, word, fc.integer({ min: 0, max: 9 }))
      .map(([before, text, roll]) => before + (roll === 9 ? text.toUpperCase() : text))
    fc.assert(
      fc.property(number, fc.array(part, { minLength: 1, maxLength: 5 }), (count, parts) =>
        assertAgreesWithParser(count + parts.join(''))
      ),
      { numRuns: reduceCaseCountInQuickRun(20_000) }
    )
  })
})
