import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Aisle } from '../../../../src/model/aisles/aisle.ts'
import { guessAisle } from '../../../../src/model/aisles/guess.ts'
import { findProductIcon } from '../../../../src/model/aisles/icons.ts'

const RULES: Record<string, Record<string, Aisle>> = {
  'the last part of a compound decides': { Birnensaft: 'drinks', Saftbirnen: 'produce', Regenbogenforelle: 'fish' },
  'a listed compound wins over its last part': {
    Leberkäse: 'deli',
    Erdnussbutter: 'pantry',
    Scheuermilch: 'household'
  },
  'a neutral last part leaves it to the first': { Zanderfilet: 'fish', Salbeiblätter: 'produce', Milchtüte: 'dairy' },
  'a modifier counts as a first part': { Tiefkühllachs: 'frozen', Dosenpfirsiche: 'pantry', Hundeshampoo: 'pets' },
  'a compound may be separated': { 'Erdnuss-Butter': 'pantry', 'kokos milch': 'pantry', 'Kirsch Joghurt': 'dairy' },
  'a flavour may follow the head': { 'Joghurt Kirsche': 'dairy', 'Eis Vanille': 'frozen', Buttermakrele: 'fish' },
  'an umlaut may be spelled with an e': { Aepfel: 'produce', broetchen: 'bakery', Spuelmittel: 'household' },
  'a short last part needs a known first one': { Mandeleis: 'frozen', Ausweis: 'other', Dokumente: 'other' },
  'a longer neutral word hides a product': { Geldautomat: 'other', Geburtstagsfeier: 'other' },
  'endings are ignored': { Kartoffel: 'produce', Keks: 'snacks', Nuss: 'snacks', 'frische Würste': 'deli' },
  'a kept ending tells words apart': { Reis: 'pantry', Reise: 'other', Kuchen: 'bakery', Küche: 'other' },
  'a short word is corrected only to the same letters': { Milhc: 'dairy', Buter: 'dairy', Regel: 'other' },
  'a remark does not count': { 'Äpfel für den Kuchen': 'produce', 'Quark mit Honig': 'dairy', 'Reis (Brot)': 'pantry' }
}

describe('in a German name', () => {
  for (const [rule, aisles] of Object.entries(RULES))
    test(rule, () => {
      for (const [name, aisle] of Object.entries(aisles)) assert.equal(guessAisle(name, 'de'), aisle, name)
    })

  test('the icon depicts the head, and no word that resembles it', () => {
    const icons = { Nussbrot: '🍞', 'Pizza Spinat': '🍕', Rosé: '🍷', Rosen: '🌹', Eisen: undefined, Kraut: undefined }
    for (const [name, icon] of Object.entries(icons))
      assert.equal(findProductIcon({ name, aisle: guessAisle(name, 'de') }, 'de'), icon, name)
  })
})

test('Portuguese users do not get the German lexicon', () => {
  for (const name of ['Kartoffeln', 'Vollkornbrot']) {
    assert.equal(guessAisle(name, 'pt'), 'other', name)
    assert.equal(findProductIcon({ name, aisle: 'other' }, 'pt'), undefined, name)
  }
})
