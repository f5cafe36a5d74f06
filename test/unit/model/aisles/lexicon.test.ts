import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { isParserLanguage } from '../../../../src/i18n/languages.ts'
import { AISLES } from '../../../../src/model/aisles/aisle.ts'
import { completeProductName } from '../../../../src/model/aisles/completions.ts'
import { GRAMMAR_SECTIONS } from '../../../../src/model/aisles/grammar.ts'
import { guessAisle } from '../../../../src/model/aisles/guess.ts'
import { getLexicon, listProductNames } from '../../../../src/model/aisles/lexicon.ts'
import { LEXICON_LANGUAGES, readLexiconFiles } from '../../../../src/model/aisles/lexicon-files.ts'
import { DISTINCT_SINGULARS } from '../../../../src/model/names/distinct-forms.ts'
import { foldItemName } from '../../../../src/model/names/fold.ts'
import { listNameForms } from '../../../../src/model/names/forms.ts'
import { stemItemName } from '../../../../src/model/names/stems.ts'

for (const language of LEXICON_LANGUAGES) {
  describe(`the lexicon (${language})`, () => {
    test('gives each of its names the aisle whose file lists it', () => {
      const misplaced = AISLES.flatMap(aisle =>
        listProductNames(language, aisle)
          .map(name => ({ name, guess: guessAisle(name, language) }))
          .flatMap(({ name, guess }) => (guess === aisle ? [] : `${name}: ${guess}, not ${aisle}`))
      )
      assert.deepEqual(misplaced, [])
    })

    // Only the parser languages take part in the keys that are stored.
    if (isParserLanguage(language))
      test('tells singular and plural apart for exactly the words in DISTINCT_SINGULARS', () => {
        const found = [...getLexicon(language).entries].flatMap(([key, { spellings }]) => (spellings ? key : []))
        const listed = [...DISTINCT_SINGULARS].flatMap(([word, source]) => (source === language ? word : []))
        assert.deepEqual(found.sort(), listed.map(stemItemName).sort())
      })

    test('has only known sections', () => {
      const { brands, modifiers, grammar } = readLexiconFiles(language)
      const findUnknown = (text: string, known: readonly string[]) =>
        text.split('\n').filter(line => line.startsWith('[') && !known.includes(line.slice(1, -1)))
      assert.deepEqual(findUnknown(grammar, GRAMMAR_SECTIONS), [])
      assert.deepEqual(findUnknown(brands, AISLES), [])
      assert.deepEqual(findUnknown(modifiers, ['frozen', 'preserved', 'dried', 'pets', 'baby']), [])
    })
  })
}

test('a roll is bread, and a roll-on is not', () => {
  for (const name of ['roll', 'rolls']) assert.equal(guessAisle(name, 'en'), 'bakery', name)
  for (const name of ['roll-on', 'roll-ons', 'roll on', 'roll on deodorant'])
    assert.equal(guessAisle(name, 'en'), 'personal-care', name)
})

describe('completions from the lexicon', () => {
  test('have one form of each product, and both pepper and peppers', () => {
    assert.deepEqual(
      completeProductName('cherr', 'es', 8, []).filter(name => stemItemName(name) === 'cherry').length,
      1
    )
    assert.ok(completeProductName('pep', 'en', 8, [{ name: 'pepper' }]).includes('peppers'))
  })

  test('begin with the most common name, in the given language', () => {
    assert.deepEqual(completeProductName('FARIN', 'pt', 1, []), ['farinha'])
    assert.deepEqual(completeProductName('ban', 'en', 1, []), ['bananas'])
  })

  test('leave out what is suggested anyway, and need two letters', () => {
    assert.ok(!completeProductName('ban', 'en', 8, [{ name: 'Banana' }]).includes('bananas'))
    assert.deepEqual(completeProductName('b', 'en', 8, []), [])
  })
})

describe('the stem of a name', () => {
  test('is shared by its singular and plural, each of which is a form of the other', () => {
    const pairs = `banana bananas|limão limões|pão pães|pastel pastéis|atum atuns|flor flores|tomato tomatoes|berry berries|\
cookie cookies|peach peaches|loaf loaves|glass glasses|nuez nueces|limón limones|chile chiles|couve-flor couves-flores`
    for (const pair of pairs.split('|')) {
      const [singular = '', plural = ''] = pair.split(' ')
      assert.equal(stemItemName(singular), stemItemName(plural), pair)
      assert.ok(listNameForms(foldItemName(singular)).includes(foldItemName(plural)), pair)
      assert.ok(listNameForms(foldItemName(plural)).includes(foldItemName(singular)), pair)
    }
  })

  test('differs between other words', () => {
    const names = ['pão', 'pó', 'pasta', 'paste', 'tap', 'tape', 'pimenta', 'pimento', 'pimentão']
    assert.equal(new Set(names.map(stemItemName)).size, names.length)
  })

  test('keeps the values under which corrections are stored', () => {
    assert.deepEqual(['Limões', 'Cookies', 'Nueces', 'Atum em lata', 'Couve-flor'].map(stemItemName), [
      'limao',
      'cooky',
      'nuez',
      'atun em lata',
      'couve flor'
    ])
  })
})
