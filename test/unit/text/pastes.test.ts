import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MAX_TEXT_FIELD_LENGTH } from '../../../src/shared/text.ts'
import { MAX_QUICK_ENTRY_LINES } from '../../../src/text/entries.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../src/text/markup/text-lines.ts'
import {
  assertParsesWithKnownShops,
  assertQuickEntryParsesTo,
  getQuickEntryErrorsOrFail,
  parseQuickEntryOrFail
} from './entry-helpers.ts'

test('parses a list copied from Mealie', () => {
  assertQuickEntryParsesTo(
    '# Fruta\n- [ ] 2 kg laranjas\n- [x] maçãs\n\n# Talho\n- [ ] frango\n- [ ] \n',
    '2 kg|laranjas',
    '|maçãs',
    '|frango'
  )
  assert.deepEqual(
    parseQuickEntryOrFail('- [ ] a b\n- [x] c d\n☐ e f\n☑ g h\n[X] i j').map(({ done }) => done),
    [false, true, false, true, true]
  )
})

test('parses plain, bulleted and numbered lines with any line ending', () => {
  assertQuickEntryParsesTo('leite\r\npão\rovos\u2028sal\n', '|leite', '|pão', '|ovos', '|sal')
  assertQuickEntryParsesTo('* leite\n• pão\n– 2 ovos', '|leite', '|pão', '2|ovos')
  assertQuickEntryParsesTo('1. leite\n2. 2 kg arroz\n3) 7up', '|leite', '2 kg|arroz', '|7up')
  assertParsesWithKnownShops(
    '# Lidl\n1. leite\n# Aldi\n1. frango\n2. peru',
    '|leite|Lidl',
    '|frango|Aldi',
    '|peru|Aldi'
  )
})

test('keeps leading numbers that do not number the lines', () => {
  assertQuickEntryParsesTo('1. FC Porto cachecol', '|1. FC Porto cachecol')
  assertQuickEntryParsesTo('2. leite\n3. pão', '|2. leite', '|3. pão')
  assertQuickEntryParsesTo('1. leite\npão', '|1. leite', '|pão')
})

test('strips the direction marks that chat apps prepend', () => {
  for (const mark of ['\u200e', '\u200f', ' \u200e ', '\u202a\u200e']) {
    const [entry] = parseQuickEntryOrFail(`${mark}2 kg arroz`)
    assert.deepEqual([entry?.name, entry?.thousandths, entry?.unit], ['arroz', 2000, 'kg'])
  }
})

test('strips invisible characters at any position', () => {
  for (const char of '\u200b \u200c \u200d \u200e \u200f \u2060 \u2063 \ufeff \u00ad \u061c \u180e \u202a \u2066'.split(
    ' '
  )) {
    for (const line of [
      `${char}2 kg arroz @Lidl`,
      `2 kg arroz @Lidl${char}`,
      ` ${char} ${char}- [ ]${char} ${char}2${char} kg${char} ${char}arroz${char} ${char}@${char}Lidl${char} ${char}`,
      `${char}@${char}Lidl${char}: ${char}2 kg arroz`,
      `${char}@Lidl${char} 2 kg arroz${char}`,
      `${char}arroz${char} (2 kg)${char} @Lidl`,
      `${char}#${char} ${char}Lidl${char}\n${char}•${char}2 kg arroz${char}`,
      `${char}Lidl:${char}\n\r${char}~~${char}2 kg "${char}arroz${char}"${char}~~`,
      `2 kg arroz @Lidl,${char}Lidl${char},${char}`
    ]) {
      assertParsesWithKnownShops(line, '2 kg|arroz|Lidl')
    }
    const [entry] = parseQuickEntryOrFail(`leite\n  >${char} ${char}meio gordo${char}`)
    assert.deepEqual([entry?.name, entry?.note], ['leite', 'meio gordo'])
    assert.deepEqual(getQuickEntryErrorsOrFail(`- ${char}`), ['1 field.required'])
  }
  // Invisible characters that a script needs are kept: between letters, or at the end of a word.
  for (const name of ['می\u200cخواهم', 'क्\u200dष', 'אב\u200fג', 'അവന്\u200d', '👩\u200d🍳', '❤️'])
    assertQuickEntryParsesTo(name, `|${name}`)
})

test('rejects a line that is only a shop, is empty, is too long or has control characters', () => {
  for (const line of [
    '@Lidl',
    ' @Pingo Doce ',
    '@Lidl @Aldi',
    '@Lidl pão',
    '@Loja 3 Irmãos',
    '@Padaria 24h',
    '@Lidl:',
    '# Lidl',
    '\n\n# Lidl\n',
    '- @Lidl'
  ]) {
    assert.match(getQuickEntryErrorsOrFail(line).join(), /^\d quick\.onlyShop$/, line)
  }
  for (const line of ['', ' ', '\n\n', '-', '- [ ]', '\u200b']) {
    assert.deepEqual(getQuickEntryErrorsOrFail(line), ['1 field.required'], JSON.stringify(line))
  }
  assert.deepEqual(getQuickEntryErrorsOrFail('a'.repeat(MAX_QUICK_ENTRY_LINE_LENGTH + 1)), ['1 field.tooLong'])
  assert.deepEqual(getQuickEntryErrorsOrFail('a'.repeat(MAX_TEXT_FIELD_LENGTH + 1)), ['1 field.tooLong'])
  assert.deepEqual(getQuickEntryErrorsOrFail(`leite @${'a'.repeat(MAX_TEXT_FIELD_LENGTH + 1)}`), ['1 field.tooLong'])
  assert.deepEqual(getQuickEntryErrorsOrFail('lei\u0000te'), ['1 field.controlCharacters'])
  assert.deepEqual(getQuickEntryErrorsOrFail('leite @Li\u0007dl'), ['1 field.controlCharacters'])
  assertQuickEntryParsesTo('🥛'.repeat(MAX_TEXT_FIELD_LENGTH), `|${'🥛'.repeat(MAX_TEXT_FIELD_LENGTH)}`)
})

test('rejects the whole paste and reports each invalid line', () => {
  assert.deepEqual(getQuickEntryErrorsOrFail(`leite\n@Lidl sal\n\npão\n${'a'.repeat(141)}\nmel\u0001`), [
    '2 quick.onlyShop',
    '5 field.tooLong',
    '6 field.controlCharacters'
  ])
})

test(`a paste may have at most ${MAX_QUICK_ENTRY_LINES} non-empty lines`, () => {
  const lines = Array.from({ length: MAX_QUICK_ENTRY_LINES }, (_, index) => `artigo ${index}`)
  assert.equal(parseQuickEntryOrFail(lines.join('\n\n')).length, MAX_QUICK_ENTRY_LINES)
  assert.deepEqual(getQuickEntryErrorsOrFail([...lines, 'leite'].join('\n')), [
    `${MAX_QUICK_ENTRY_LINES + 1} quick.tooManyLines`
  ])
  assert.deepEqual(
    parseQuickEntryOrFail('leite\n\npão').map(({ line }) => line),
    [1, 3]
  )
})
