import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { ACCURACY_TARGETS, MEASURED_LANGUAGES, scoreGuesses } from '../../../../bench/aisle-accuracy.ts'
import type { Language } from '../../../../src/i18n/index.ts'
import { PARSER_LANGUAGES } from '../../../../src/i18n/languages.ts'
import type { Aisle } from '../../../../src/model/aisles/aisle.ts'
import { guessAisle } from '../../../../src/model/aisles/guess.ts'

type Examples = Partial<Record<Language, Record<string, Aisle>>>

const RULES: Record<string, Examples> = {
  'ignores case, accents and number': {
    pt: { LIMOES: 'produce', maca: 'produce', pães: 'bakery', 'papel higienico': 'household' },
    en: { Tomato: 'produce', loaves: 'bakery', battery: 'household' },
    es: { limon: 'produce', nuez: 'snacks', PANALES: 'baby' }
  },
  'keeps a singular and a plural apart where they are different products': {
    en: { pepper: 'pantry', peppers: 'produce', mint: 'produce', mints: 'snacks' }
  },
  'corrects a small typo': {
    pt: { detergnte: 'household', cenoras: 'produce' },
    en: { brocolli: 'produce', 'apple jucie': 'drinks' },
    es: { zanaorias: 'produce', 'elado de vainilla': 'frozen' }
  },
  'takes the head noun first in Portuguese and Spanish, and last in English': {
    pt: { 'sumo de laranja': 'drinks', 'bolo de iogurte': 'bakery', 'maçãs para o bolo': 'produce' },
    en: { 'chocolate milk': 'dairy', 'milk chocolate': 'snacks', 'bananas for bread': 'produce' },
    es: { 'zumo de manzana': 'drinks', 'champú de huevo': 'personal-care' }
  },
  'prefers a known phrase to its head': {
    pt: { 'pasta de dentes': 'personal-care', 'leite de coco': 'pantry' },
    en: { 'peanut butter': 'pantry', 'hot dog buns': 'bakery', 'baby spinach': 'produce' },
    es: { 'pan rallado': 'pantry', 'agua oxigenada': 'personal-care' }
  },
  'lets a modifier override the head': {
    pt: { 'ervilhas congeladas': 'frozen', 'atum para gato': 'pets', 'sardinhas em lata': 'pantry' },
    en: { 'frozen salmon': 'frozen', 'chicken for cats': 'pets', 'tinned peaches': 'pantry', 'baby soap': 'baby' },
    es: { 'pollo congelado': 'frozen', 'galletas para perros': 'pets', 'lata de cerveza': 'drinks' }
  },
  'skips shops and sizes, and lets a brand win over a flavour': {
    pt: { 'Leite UHT Meio Gordo Continente 6 x 1 L': 'dairy', Dodot: 'baby' },
    en: { 'Fairy Lemon 433ml': 'household', 'Whiskas Salmon 12 x 85g': 'pets', 'Magnum Almond': 'frozen' },
    es: { 'Hacendado arroz redondo 1 kg': 'pantry', 'Fanta naranja 2 L': 'drinks' }
  },
  'follows the writer’s language where languages differ': {
    pt: { salsa: 'produce' },
    es: { salsa: 'pantry' }
  },
  'reads a name that is written in another language': {
    pt: { 'peanut butter': 'pantry' },
    en: { 'pasta de dentes': 'personal-care', bacalhau: 'fish' }
  },
  'returns other in doubt': {
    pt: { 'zurvelo de limão': 'other', '': 'other', '42': 'other', 牛奶: 'other' },
    en: { 'lemon zorbler': 'other', 'call the plumber': 'other' }
  }
}

describe('guessing an aisle', () => {
  for (const [rule, examples] of Object.entries(RULES)) {
    test(rule, () => {
      for (const language of PARSER_LANGUAGES) {
        const expected = examples[language] ?? {}
        const guesses = Object.keys(expected).map(name => [name, guessAisle(name, language)])
        assert.deepEqual(Object.fromEntries(guesses), expected)
      }
    })
  }

  test('meets its targets on the held-out names', () => {
    for (const language of MEASURED_LANGUAGES) {
      for (const kind of ['list', 'products'] as const) {
        const { right, wrong } = scoreGuesses('held-out', language, kind)
        const target = ACCURACY_TARGETS[kind]
        assert.ok(
          right >= target.right && wrong <= target.wrong,
          `${language} ${kind}: ${right} % right, ${wrong} % wrong`
        )
      }
    }
  })
})
