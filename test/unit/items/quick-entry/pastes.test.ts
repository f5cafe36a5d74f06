import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MAX_LINE, MAX_LINES } from '../../../../src/lists/quick-entry/entries.ts'
import { MAX_TEXT } from '../../../../src/shared/text.ts'
import { errorsOf, readAll, see } from './entry-helpers.ts'

test('a list that Mealie copied is read', () => {
  see(
    '# Fruta\n- [ ] 2 kg laranjas\n- [x] maçãs\n\n# Talho\n- [ ] frango\n- [ ] \n',
    '2 kg|laranjas|Fruta',
    '|maçãs|Fruta',
    '|frango|Talho'
  )
  assert.deepEqual(
    readAll('- [ ] a b\n- [x] c d\n☐ e f\n☑ g h\n[X] i j').map(({ done }) => done),
    [false, true, false, true, true]
  )
})

test('plain lines of any system are read, with bullets or numbers', () => {
  see('leite\r\npão\rovos\u2028sal\n', '|leite', '|pão', '|ovos', '|sal')
  see('* leite\n• pão\n– 2 ovos', '|leite', '|pão', '2|ovos')
  see('1. leite\n2. 2 kg arroz\n3) 7up', '|leite', '2 kg|arroz', '|7up')
  see('# Lidl\n1. leite\n# Talho\n1. frango\n2. peru', '|leite|Lidl', '|frango|Talho', '|peru|Talho')
})

test('numbers that do not count the lines are kept', () => {
  see('1. FC Porto cachecol', '|1. FC Porto cachecol')
  see('2. leite\n3. pão', '|2. leite', '|3. pão')
  see('1. leite\npão', '|1. leite', '|pão')
})

test('the unseen marks of direction that messengers put in front are left out', () => {
  for (const mark of ['\u200e', '\u200f', ' \u200e ', '\u202a\u200e']) {
    const [entry] = readAll(`${mark}2 kg arroz`)
    assert.deepEqual([entry?.name, entry?.thousandths, entry?.unit], ['arroz', 2000, 'kg'])
  }
})

test('what comes along unseen is left out, wherever it stands', () => {
  for (const it of '\u200b \u200c \u200d \u200e \u200f \u2060 \u2063 \ufeff \u00ad \u061c \u180e \u202a \u2066'.split(
    ' '
  )) {
    for (const line of [
      `${it}2 kg arroz @Lidl`,
      `2 kg arroz @Lidl${it}`,
      ` ${it} ${it}- [ ]${it} ${it}2${it} kg${it} ${it}arroz${it} ${it}@${it}Lidl${it} ${it}`,
      `${it}@${it}Lidl${it}: ${it}2 kg arroz`,
      `${it}@Lidl${it} 2 kg arroz${it}`,
      `${it}arroz${it} (2 kg)${it} @Lidl`,
      `${it}#${it} ${it}Lidl${it}\n${it}•${it}2 kg arroz${it}`,
      `${it}Lidl:${it}\n\r${it}~~${it}2 kg "${it}arroz${it}"${it}~~`,
      `2 kg arroz @Lidl,${it}Lidl${it},${it}`
    ]) {
      see(line, '2 kg|arroz|Lidl')
    }
    const [entry] = readAll(`leite\n  >${it} ${it}meio gordo${it}`)
    assert.deepEqual([entry?.name, entry?.note], ['leite', 'meio gordo'])
    assert.deepEqual(errorsOf(`- ${it}`), ['1 field.required'])
  }
  // What letters need stays: between them, and where a word ends so.
  for (const name of ['می\u200cخواهم', 'क्\u200dष', 'אב\u200fג', 'അവന്\u200d', '👩\u200d🍳', '❤️']) see(name, `|${name}`)
})

test('a line that is only a shop, empty, too long or unprintable is refused', () => {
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
    assert.match(errorsOf(line).join(), /^\d quick\.onlyShop$/, line)
  }
  for (const line of ['', ' ', '\n\n', '-', '- [ ]', '\u200b']) {
    assert.deepEqual(errorsOf(line), ['1 field.required'], JSON.stringify(line))
  }
  assert.deepEqual(errorsOf('a'.repeat(MAX_LINE + 1)), ['1 field.tooLong'])
  assert.deepEqual(errorsOf('a'.repeat(MAX_TEXT + 1)), ['1 field.tooLong'])
  assert.deepEqual(errorsOf(`leite @${'a'.repeat(MAX_TEXT + 1)}`), ['1 field.tooLong'])
  assert.deepEqual(errorsOf('lei\u0000te'), ['1 field.controlCharacters'])
  assert.deepEqual(errorsOf('leite @Li\u0007dl'), ['1 field.controlCharacters'])
  see('🥛'.repeat(MAX_TEXT), `|${'🥛'.repeat(MAX_TEXT)}`)
})

test('a paste is refused whole, with each line that is wrong', () => {
  assert.deepEqual(errorsOf(`leite\n@Lidl\n\npão\n${'a'.repeat(141)}\n\u0001`), [
    '2 quick.onlyShop',
    '5 field.tooLong',
    '6 field.controlCharacters'
  ])
})

test(`a paste has at most ${MAX_LINES} lines, empty ones not counted`, () => {
  const lines = Array.from({ length: MAX_LINES }, (_, index) => `artigo ${index}`)
  assert.equal(readAll(lines.join('\n\n')).length, MAX_LINES)
  assert.deepEqual(errorsOf([...lines, 'leite'].join('\n')), [`${MAX_LINES + 1} quick.tooManyLines`])
  assert.deepEqual(
    readAll('leite\n\npão').map(({ line }) => line),
    [1, 3]
  )
})
