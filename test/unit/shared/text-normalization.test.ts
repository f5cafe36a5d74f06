import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toEmailLookupKey } from '../../../src/shared/normalize-email.ts'
import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH, normalizeText } from '../../../src/shared/text.ts'

const FORMS = ['NFC', 'NFD', 'NFKC', 'NFKD'] as const

/** Returns each character that normalisation may compose with the preceding one, or move in front of it. */
function listCombiningCharacters(): string[] {
  const characters = Array.from({ length: 0x20000 }, (_, code) => String.fromCodePoint(code))
  const laterParts = new Set(characters.flatMap(character => [...character.normalize('NFD')].slice(1)))
  return characters.filter(character => {
    const [first = ''] = character.normalize('NFKD')
    // U+0345 has the highest combining class, so every other mark moves in front of it.
    return laterParts.has(first) || !`\u0345${first}`.normalize('NFD').startsWith('\u0345')
  })
}

describe('normalizeText', () => {
  test('equals String.prototype.normalize for long texts in several scripts', () => {
    const text = 'Pa\u0303o Việt e\u0301\u0323 ﬁ ½ ｶﾞ 우유 \u1100\u1161\u11a8 ㄱㅏ ཀ\u0f73 𠀀\n'.repeat(200)
    for (const form of FORMS) assert.equal(normalizeText(text, form), text.normalize(form), form)
    assert.equal(normalizeText(text), text.normalize('NFC'))
  })

  test('equals String.prototype.normalize for a name that consists of marks', () => {
    const name = '\u0f73'.repeat(MAX_TEXT_FIELD_LENGTH)
    for (const text of [name, name.normalize('NFD')])
      for (const form of FORMS) assert.equal(normalizeText(text, form), text.normalize(form), form)
  })

  test('never separates a combining character from its base', t => {
    const texts = listCombiningCharacters().map(character => `a${character.repeat(200)}`)
    const normalize = t.mock.method(String.prototype, 'normalize')
    const separated = texts.filter(text => {
      normalize.mock.resetCalls()
      normalizeText(text)
      return normalize.mock.callCount() > 1
    })
    assert.deepEqual(separated, [])
  })

  for (const convert of [normalizeText, foldCaseAndAccents, toEmailLookupKey]) {
    test(`${convert.name} normalises a long run of marks in short parts`, t => {
      const normalize = t.mock.method(String.prototype, 'normalize')
      for (const marks of ['\u0301\u0316', '\u0f73', '\uff9e\u0334']) convert(`a${marks.repeat(3000)}`)
      assert.ok(normalize.mock.calls.every(call => String(call.this).length < 1000))
    })
  }
})
