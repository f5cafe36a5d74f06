import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { parsePastedText } from '../../../src/formats/parsers/pasted-text.ts'
import { FURTHER_INPUT_LANGUAGES, negotiateInputLanguage } from '../../../src/i18n/input-negotiation.ts'
import { getTranslatorForLanguage } from '../../../src/i18n/translator.ts'
import { getProductKey } from '../../../src/lists/product-key.ts'
import { AISLES } from '../../../src/model/aisles/aisle.ts'
import { listProductNames } from '../../../src/model/aisles/lexicon.ts'
import { toNameKey } from '../../../src/model/aisles/name-key.ts'
import { formatQuantityWithUnit, inflectUnit } from '../../../src/model/amounts/quantity.ts'
import { groupBy } from '../../../src/shared/group-by.ts'
import { formatListAsText } from '../../../src/text/exports/format.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import { readIngredients } from '../../../src/text/recipes/ingredients.ts'
import { scaleIngredient } from '../../../src/text/recipes/scaling.ts'
import { FURTHER_WORDS } from '../../../src/text/words/further-languages.ts'

function format({ thousandths, unit, name, note, explicit, price, pricePer, shop, aisle }: ParsedLine): string {
  const amount = explicit.quantity && formatQuantityWithUnit(thousandths, unit, 'de')
  const money = price && `${price} ct${pricePer ? ` for ${pricePer / 1000}` : ''}`
  return [amount, name, note, money, shop && `@${shop}`, aisle].filter(Boolean).join('|')
}

function parse(text: string, language = 'de') {
  const parsed = parsePastedText(text, { language, shops: ['Aldi'] })
  assert.ok(parsed.ok, text)
  return parsed
}

const read = (text: string, language = 'de') => parse(text, language).entries.map(format).join('; ')

const CASES: Record<string, Record<string, string>> = {
  'units and containers': {
    '2 EL Butter': '2 EL|Butter',
    '1 Teelöffel Salz': '1 TL|Salz',
    '2 Dosen Tomaten': '2 Dosen|Tomaten',
    '1 dose tomaten': '1 Dose|tomaten',
    '1 Bund Petersilie': '1 Bund|Petersilie',
    'Sahne 2 Becher': '2 Becher|Sahne',
    '2 Kästen Bier': '2 Kästen|Bier',
    '1 Pck. Backpulver': '1 Päckchen|Backpulver',
    'Hack (500 Gramm)': '500 g|Hack',
    '6 Stück Brötchen': '6|Brötchen',
    'Olivenöl 3 EL': '3 EL|Olivenöl',
    '2 H-Milch': '2|H-Milch',
    '25 dag Topfen': '25 dag|Topfen',
    '1 gr. Zwiebel': '1|Zwiebel (gr.)',
    '200 gr. Mehl': '200 g|Mehl',
    '6 Gläser': '6|Gläser'
  },
  'number words': {
    'Zwei Äpfel': '2|Äpfel',
    'eine halbe Melone': '0,5|Melone',
    'ein halbes Kilo Hack': '0,5 kg|Hack',
    'anderthalb Liter Milch': '1,5 l|Milch',
    'ein Dutzend Eier': '12|Eier',
    'ein paar Äpfel': 'ein paar Äpfel',
    'Vier Jahreszeiten Pizza': 'Vier Jahreszeiten Pizza'
  },
  'plural marks and notes': {
    '1 Zwiebel(n), gehackt': '1|Zwiebel|gehackt',
    '2 Ei(er)': '2|Eier',
    '1 Dose/n Tomate(n)': '1 Dose|Tomaten',
    '200 g Butter, weich': '200 g|Butter|weich'
  },
  'several items in a line': {
    'Milch, Brot und Eier': 'Milch; Brot; Eier',
    'Milch, Brot': 'Milch; Brot',
    'Milch, laktosefrei': 'Milch, laktosefrei',
    'Brot bei Aldi': 'Brot|@Aldi'
  },
  'numbers in names': {
    'Windeln Gr. 4': 'Windeln Gr. 4',
    '2 Packungen Windeln Größe 4': '2 Packungen|Windeln Größe 4',
    'Müllbeutel 60 l': 'Müllbeutel 60 l'
  },
  prices: {
    'Kaffee 14,- €': 'Kaffee|1400 ct',
    'Kaffee 14,– Euro': 'Kaffee|1400 ct',
    'Kaffee 14,- €\nBrot': 'Kaffee|1400 ct; Brot',
    'Brot\nKaffee 14,-€': 'Brot; Kaffee|1400 ct',
    'Kaffee;14,- €\nTee;3,– €': 'Kaffee|1400 ct; Tee|300 ct',
    '3 Gurken insgesamt 2 €': '3|Gurken|200 ct for 3',
    '3 Gurken, zusammen 2 €': '3|Gurken|200 ct for 3',
    'Hefe 19 Cent': 'Hefe|19 ct',
    '500 Gramm Hack 3,99 €': '500 g|Hack|399 ct for 500',
    '2 Dosen Mais 0,99 €': '2 Dosen|Mais|99 ct',
    '1,5 kg Äpfel je kg 2,49 €': '1,5 kg|Äpfel|249 ct',
    '500 g Trauben pro kg 3,99 €': '500 g|Trauben|399 ct',
    '2 kg Äpfel (pro kg 2,49 €)': '2 kg|Äpfel|249 ct',
    '2 kg Äpfel, das Kilo für 2,49 €': '2 kg|Äpfel|249 ct',
    '200 g Salami je 100 g 1,49 €': '200 g|Salami|149 ct for 100',
    '10 Eier pro Stück 0,30 €': '10|Eier|30 ct',
    '3 Joghurt je 150 g 0,49 €': '3|Joghurt je 150 g|49 ct',
    'Whey Pro 100 g 4,99 €': '100 g|Whey Pro|499 ct for 100',
    '- 2 Äpfel je kg 2,49 €': '2|Äpfel je kg|249 ct',
    '10 Eier 2,99 €': '10|Eier|299 ct for 10',
    '3 Gurken 0,79 € pro Stück': '3|Gurken|79 ct',
    'Brot 2,50 €\nMilch 1,20 €\nSumme: 3,70 €': 'Brot|250 ct; Milch|120 ct'
  },
  'preparations in a recipe': {
    'Zutaten:\n50 g Parmesan, frisch gerieben': '50 g|Parmesan',
    'Zutaten:\n1 EL Petersilie (frisch gehackt)': '1 EL|Petersilie',
    'Zutaten:\n1 TL Pfeffer, frisch gemahlen': '1 TL|Pfeffer',
    'Zutaten:\n20 g Hefe, frisch': '20 g|Hefe, frisch'
  },
  'headings and column titles': {
    'Einkaufsliste\nMilch\nBrot': 'Milch; Brot',
    'Getränke:\nSaft': 'Saft|drinks',
    'Artikel;Preis;Menge\nMehl;2;3\nZucker;1,-;1': '3|Mehl|200 ct; 1|Zucker|100 ct'
  }
}

describe('German text', () => {
  for (const [title, cases] of Object.entries(CASES)) {
    test(`is read with its ${title}, without a doubt`, () => {
      for (const [text, expected] of Object.entries(cases)) {
        for (const language of ['de', 'en-x-de']) assert.equal(read(text, language), expected, text)
        assert.deepEqual(parse(text).doubts, [], text)
      }
    })
  }

  test('is read as before for other users, also after a German request', () => {
    assert.equal(read('2 Dosen Tomaten'), '2 Dosen|Tomaten')
    for (const language of ['en', 'pt-BR', 'es']) {
      assert.equal(read('2 Dosen Tomaten', language), '2|Dosen Tomaten')
      assert.equal(read('Milch 2 Flaschen', language), 'Milch 2 Flaschen')
      assert.equal(read('zwei Äpfel und Brot', language), 'zwei Äpfel und Brot')
    }
  })

  test('names each aisle as the page does', () => {
    const t = getTranslatorForLanguage('de')
    for (const aisle of AISLES) assert.equal(read(`${t(`aisle.${aisle}`)}:\nDing`), `Ding|${aisle}`)
  })

  test('is a recipe with its title and servings, and without its steps', () => {
    const lines = [
      'Suppe',
      'Zutaten für 4 Personen:',
      '1 TL Salz',
      '2 Knoblauchzehen',
      '2 m.-große Zwiebel(n), fein gewürfelt'
    ]
    lines.push(
      'Saft einer Zitrone',
      '2 EL, gehäuft Mehl',
      'etwas Öl zum Braten',
      'Zubereitung:',
      'Alles zehn Minuten kochen.'
    )
    const { entries, recipes, doubts } = parse(lines.join('\n'))
    assert.deepEqual(entries.map(format), [
      '1 TL|Salz',
      '2 Zehen|Knoblauch',
      '2|Zwiebeln|m.-große',
      '1|Zitrone',
      '2 EL|Mehl',
      'Öl'
    ])
    assert.deepEqual([recipes?.map(({ title, servings }) => [title, servings?.count]), doubts], [[['Suppe', 4]], []])
  })

  test('is a recipe if it is copied from a table of amounts and names', () => {
    const rows = [
      '200 g\tRindfleisch, gehackt',
      '1 TL, gehäuft\tZucker',
      '2\tEi(er)',
      'je 1\trote und gelbe Paprika',
      '\tÖl'
    ]
    const method = ['Zubereitung', 'Arbeitszeit ca. 30 Minuten', 'Das Fleisch anbraten.', 'Nährwerte', 'Fett 15 g']
    const { entries, recipes } = parse(['Pfanne', 'Zutaten für 12 Stück', ...rows, ...method].join('\n'))
    assert.equal(
      entries.map(format).join('; '),
      '200 g|Rindfleisch, gehackt; 1 TL|Zucker; 2|Eier; 1|rote Paprika; 1|gelbe Paprika; Öl'
    )
    assert.equal(recipes?.[0]?.title, 'Pfanne')
  })

  test('states its servings in pieces', () => {
    for (const [lines, count] of [
      ['Zutaten für 12 Stücke', 12],
      ['Zutaten für 12 Stück:', 12],
      ['Zutaten (für 12 Stk.):', 12],
      ['Ergibt 12 Stück\nZutaten', 12],
      ['Backzeit: 20 Minuten je 12 Stück\nZutaten', undefined]
    ] as const)
      assert.equal(parse(`Kuchen\n${lines}\n3 Eier\n200 g Mehl`).recipes?.[0]?.servings?.count, count, lines)
  })

  test('is shopping below the method', () => {
    const { entries, recipes } = parse('Zutaten\n2 Eier\nZubereitung\nDie Eier kochen.\nKlopapier\nMilch')
    assert.deepEqual([entries.map(format), recipes?.[0]?.lastLine], [['2|Eier', 'Klopapier', 'Milch'], 4])
  })

  test('scales a spoon without rounding it up', () => {
    const [salt = assert.fail()] = readIngredients(['1 TL Salz'], 'de').entries
    assert.equal(format(scaleIngredient(salt, 5 / 4, 'de')), '1,25 TL|Salz')
  })

  test('is sent as a text that every user reads alike', () => {
    const { entries } = parse(
      '2 Dosen Tomaten 0,99 €\n10 Scheiben Käse 2,00 €\n"Zwei Äpfel" (1)\n"Butter, weich" (1)\n2 "Bund Dill"'
    )
    const sent = formatListAsText(
      entries.map(entry => ({ ...entry, isBasisAssumed: false })),
      'de'
    )
    for (const language of ['de', 'en']) assert.equal(read(sent, language), entries.map(format).join('; '), sent)
  })
})

describe('German names', () => {
  const toKey = (name: string, language = 'de') => getProductKey(language)({ name })

  test('share a row with their plurals, but not a stored key', () => {
    for (const pair of [
      'Zwiebel/Zwiebeln',
      'Tomate/Tomaten',
      'Ei/Eier',
      'Bratwurst/Bratwürste',
      'rote Paprika/Paprika, rot',
      'durchwachsener Speck/Speck, durchwachsener'
    ]) {
      const [a = '', b = ''] = pair.split('/')
      assert.equal(toKey(a), toKey(b), pair)
      assert.notEqual(toKey(a, 'en'), toKey(b, 'en'), pair)
      assert.notEqual(toNameKey(a), toNameKey(b), pair)
    }
  })

  test('share none with a product of another aisle in the lexicon', () => {
    const products = AISLES.flatMap(aisle => listProductNames('de', aisle).map(name => ({ name, aisle })))
    const count = (values: string[]) => new Set(values).size
    const mixed = [...groupBy(products, ({ name }) => toKey(name)).values()].filter(
      group => count(group.map(({ aisle }) => aisle)) > 1 && count(group.map(({ name }) => toNameKey(name))) > 1
    )
    assert.deepEqual(mixed, [])
    for (const [a, b] of [
      ['Rosen', 'Rosé'],
      ['Kuchen', 'Küche'],
      ['Topfen', 'Töpfe']
    ] as const)
      assert.notEqual(toKey(a), toKey(b))
  })

  test('of units are inflected apart from Portuguese and English ones', () => {
    assert.deepEqual(
      ['Dose', 'dose', 'Tube', 'Bund'].map(unit => inflectUnit(2000, unit)),
      ['Dosen', 'doses', 'Tubes', 'Bund']
    )
  })
})

describe('the vocabulary', () => {
  test('is German if the page is, or if the browser lists it', () => {
    for (const [page, header, expected] of [
      ['de', 'en', 'de'],
      ['de', 'de-AT', 'de'],
      ['en', 'en-GB,en;q=0.9,de-CH;q=0.5', 'en-x-de'],
      ['pt-BR', 'de', 'pt-BR-x-de'],
      ['en', 'en,de;q=0', 'en'],
      ['en', 'en-DE,*', 'en']
    ] as const)
      assert.equal(negotiateInputLanguage(page, header), expected, header)
    assert.deepEqual(FURTHER_INPUT_LANGUAGES, Object.keys(FURTHER_WORDS))
  })

  test('is never copied into a constant, which would lack the further words', () => {
    const constants = ['text', 'formats'].flatMap(folder => {
      const root = new URL(`../../../src/${folder}/`, import.meta.url)
      const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(file =>
        /^(?!words).*\.ts$/.test(file)
      )
      return files.flatMap(
        file => readFileSync(new URL(file, root), 'utf8').match(/^(?:export )?const .*(?:\n .*)*/gm) ?? []
      )
    })
    const readsWords = /\b(?:ITEM|UNIT|PRICE|OUTLINE|PRODUCT|FIELD)_WORDS\b/
    assert.deepEqual(
      constants.filter(text => readsWords.test(text.split(/=>|cacheByVocabulary/)[0] ?? '')),
      []
    )
  })
})
