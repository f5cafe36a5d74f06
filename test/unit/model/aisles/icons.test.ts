import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import {
  MEASURED_LANGUAGES,
  MIN_WEEKLY_ICON_COVERAGE,
  readWeeklyList,
  scoreIcons
} from '../../../../bench/aisle-accuracy.ts'
import type { Language } from '../../../../src/i18n/index.ts'
import { PARSER_LANGUAGES } from '../../../../src/i18n/languages.ts'
import { COMMON_PRODUCT_LANGUAGES, listCommonProducts } from '../../../../src/lists/suggestions/common-products.ts'
import { AISLES } from '../../../../src/model/aisles/aisle.ts'
import { guessAisle } from '../../../../src/model/aisles/guess.ts'
import { findProductIcon } from '../../../../src/model/aisles/icons.ts'
import { listProductNames } from '../../../../src/model/aisles/lexicon.ts'
import { LEXICON_LANGUAGES, readLexiconFiles, toSectionLines } from '../../../../src/model/aisles/lexicon-files.ts'
import { PRODUCT_PICTURES, splitIcon } from '../../../../src/model/aisles/product-pictures.ts'

const findIcon = (name: string, writer: Language, viewer = writer): string | undefined =>
  findProductIcon({ name, aisle: guessAisle(name, writer) }, viewer)

const NONE = undefined

type Examples = Partial<Record<Language, Record<string, string | undefined>>>

const RULES: Record<string, Examples> = {
  'ignores case, number, sizes, neutral words and remarks': {
    pt: { 'LEITE meio-gordo 6x1l': '🥛', 'limoes bio': '🍋', 'ovos para o bolo': '🥚' },
    en: {
      'organic large eggs': '🥚',
      '2 l semi-skimmed': '🥛',
      'onion, finely chopped': '🧅',
      'tomatoes, chopped': '🍅'
    },
    es: { 'una docena de huevos camperos': '🥚', 'aguacates maduros': '🥑' }
  },
  'depicts the head noun, and not its flavour': {
    pt: { 'sumo de maçã': '🧃', 'pasta de dentes': 'tube', 'leite de limpeza': '🧴', 'iogurte de morango': 'pot' },
    en: { 'apple juice': '🧃', 'egg noodles': '🍜', 'lemon washing-up liquid': '🧴', 'tomato ketchup': 'ketchup' },
    es: { 'helado de fresa': '🍨', 'champú de huevo': '🧴', 'caldo de pollo': NONE }
  },
  'is missing for a longer phrase that has none': {
    pt: { 'leite de coco': NONE, 'massa folhada': NONE, 'pão ralado': NONE },
    en: { 'cocoa butter': NONE, 'coconut milk': NONE, 'chicken stock': NONE },
    es: { 'agua oxigenada': NONE, 'sal de lavavajillas': NONE, 'arroz con leche': NONE }
  },
  'is missing if another word may make another product': {
    pt: { 'leite de onça': NONE, 'doce de pera': NONE, 'bolo de bacalhau': NONE, 'aroma de limão': NONE },
    en: { 'marzipan carrots': NONE, 'road salt': NONE, 'tuna cakes': NONE, 'lemon scent': NONE },
    es: { 'pasta de boniato': NONE, 'agua de fresa': NONE, 'sabor fresa': NONE }
  },
  'is not kept if a remark makes another product': {
    pt: { 'massa para rissóis': NONE, 'leite (coco)': NONE },
    en: { 'butter, peanut': 'jar', 'milk (coconut)': NONE },
    es: { 'leche para el cuerpo': NONE }
  },
  'is missing for an unknown head, and for a typo': {
    pt: { 'zurrapa de limão': NONE, cenoras: NONE },
    en: { 'banana hammock': NONE, brocolli: NONE, '': NONE, '🍌': NONE, ', (': NONE }
  },
  'is missing for a look-alike': {
    pt: { curgete: NONE, limas: NONE },
    en: { courgettes: NONE, limes: NONE },
    es: { calabacín: NONE, coliflor: NONE }
  },
  'tells a singular from a plural that is another product': {
    en: { mint: '🌿', mints: NONE, peppers: 'pepper', pepper: NONE }
  },
  'survives a brand, unless that makes the product a flavour': {
    pt: { 'leite Mimosa': '🥛', 'Coca-Cola zero': '🥤', 'Fairy limão': NONE, 'Filipinos chocolate': NONE },
    en: { 'Cathedral City cheddar': '🧀', 'Müller rice': NONE, 'Whiskas chicken': NONE, 'Innocent apple': NONE }
  },
  'survives freezing, but not drying or pickling': {
    en: { 'frozen strawberries': '🍓', 'dried tomatoes': NONE, 'powdered eggs': NONE, 'pickled carrots': NONE }
  },
  'is a freezer bag for frozen food that has no other': {
    pt: { 'lasanha congelada': 'frozen' },
    en: { 'frozen raspberries': 'frozen', 'frozen peas': 'peas' }
  },
  'is a picture for a product that no emoji depicts, in any variety': {
    pt: { 'fraldas Dodot T4': 'nappy', 'ração de gato': 'pet-food' },
    en: { 'nappies size 4': 'nappy', 'cheese and onion crisps': 'crisps', 'peach yoghurts': 'pot' },
    es: { 'mermelada de fresa': 'jam' }
  },
  'is a tin for tinned food': {
    pt: { 'lata de feijão': '🥫', 'lata de cerveja': '🍺' },
    en: { 'tinned peaches': '🥫', 'tin of paint': NONE },
    es: { 'guisantes en lata': '🥫' }
  },
  'is missing for ordinary food that is meant for pets and babies': {
    pt: { 'frango para o cão': NONE },
    en: { 'tuna for the cat': NONE, 'baby pasta': NONE, 'baby carrots': '🥕' }
  }
}

describe("a product's icon", () => {
  for (const [rule, examples] of Object.entries(RULES)) {
    test(rule, () => {
      for (const language of PARSER_LANGUAGES) {
        for (const [name, icon] of Object.entries(examples[language] ?? {}))
          assert.equal(findIcon(name, language), icon, name)
      }
    })
  }

  test('is found for a viewer who reads another language', () => {
    for (const viewer of PARSER_LANGUAGES) {
      assert.equal(findIcon('cenouras', 'pt', viewer), '🥕')
      assert.equal(findIcon('apple juice', 'en', viewer), '🧃')
      assert.equal(findIcon('huevos', 'es', viewer), '🥚')
    }
  })

  test('follows the aisle where a word differs between languages', () => {
    for (const viewer of PARSER_LANGUAGES) {
      assert.equal(findIcon('salsa', 'pt', viewer), '🌿')
      assert.equal(findIcon('salsa', 'es', viewer), NONE)
      assert.equal(findIcon('pan', 'es', viewer), '🍞')
      assert.equal(findIcon('pan', 'en', viewer), NONE)
    }
  })

  test('does not show Portuguese potatoes as sweet potatoes to a Spanish viewer', () => {
    assert.notEqual(findIcon('batatas', 'pt', 'es'), '🍠')
  })

  test('survives a corrected aisle, unless that says that the item is not food', () => {
    for (const aisle of ['pantry', 'other', '']) assert.equal(findProductIcon({ name: 'eggs', aisle }, 'en'), '🥚')
    assert.equal(findProductIcon({ name: 'salt', aisle: 'household' }, 'en'), NONE)
  })
})

/** Matches one emoji that is shown as a picture: by default, or because of U+FE0F. */
const EMOJI = /^(\p{Emoji_Presentation}|(?!\p{Emoji_Presentation})\p{Emoji}\ufe0f)$/u
/** Matches the emoji that were added after Unicode 12, which Windows 10 and older phones lack. */
const NEWER_EMOJI =
  /[\u{1f6d6}-\u{1f6df}\u{1f6fb}\u{1f6fc}\u{1f7f0}\u{1f90c}\u{1f972}\u{1f977}-\u{1f979}\u{1f9a3}\u{1f9a4}\u{1f9ab}-\u{1f9ad}\u{1f9cb}\u{1f9cc}\u{1fa74}-\u{1fa77}\u{1fa7b}-\u{1fa7f}\u{1fa83}-\u{1fa8f}\u{1fa96}-\u{1faff}]/u

for (const language of LEXICON_LANGUAGES) {
  describe(`the icons (${language})`, () => {
    const files = readLexiconFiles(language)
    const lines = toSectionLines(files.icons)

    test('are pictures, or single emoji of Unicode 12 or older', () => {
      assert.deepEqual(
        lines.filter(([icon]) => !PRODUCT_PICTURES.includes(icon) && (!EMOJI.test(icon) || NEWER_EMOJI.test(icon))),
        []
      )
    })

    test('are listed only for products and brands of the lexicon', () => {
      const products = AISLES.flatMap(aisle => listProductNames(language, aisle))
      const known = new Set([...products, ...toSectionLines(files.brands).map(([, brand]) => brand)])
      assert.deepEqual(
        lines.filter(([, name]) => !known.has(name)),
        []
      )
    })

    test('give each listed name the icon of its section', () => {
      assert.deepEqual(
        lines.filter(([icon, name]) => findIcon(name, language) !== icon),
        []
      )
    })
  })
}

test('the icons cover six in ten items of a weekly list', () => {
  for (const language of MEASURED_LANGUAGES) {
    const { coverage } = scoreIcons(readWeeklyList(language), language)
    assert.ok(coverage >= MIN_WEEKLY_ICON_COVERAGE, `${language}: ${coverage} %`)
  }
})

test('every starter tile has an icon, in every language', () => {
  for (const language of COMMON_PRODUCT_LANGUAGES) {
    const tiles = AISLES.flatMap(aisle => listCommonProducts(language, aisle).map(name => ({ name, aisle })))
    assert.deepEqual(
      tiles.filter(tile => !findProductIcon(tile, language)),
      [],
      language
    )
  }
})

test('each picture is drawn in its cell, for which the styles have a row and a column', () => {
  const read = (path: string) => readFileSync(new URL(`../../../../static/${path}`, import.meta.url), 'utf8')
  const drawings = read('products.svg').matchAll(/id="(.+)" transform="translate\((\d+) (\d+)\)"/g)
  const cells = Array.from(drawings, ([, name, x, y]) => [name, `${Number(y) / 32}${Number(x) / 32}`])
  assert.deepEqual(
    cells,
    PRODUCT_PICTURES.map(name => [name, splitIcon(name).cell])
  )
  const styles = read('styles/product-pictures.css')
  for (const [row, column] of PRODUCT_PICTURES.map(name => splitIcon(name).cell)) {
    assert.ok(row === '0' || styles.includes(`^="${row}"] {\n  --y: ${row};`), `row ${row}`)
    assert.ok(column === '0' || styles.includes(`$="${column}"] {\n  --x: ${column};`), `column ${column}`)
  }
})
