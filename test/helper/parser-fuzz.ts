// Generated input for the parsers of files and typed lines, and what must hold for any result. `bench/fuzz.ts` runs it for
// minutes, and a unit test briefly.

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseImportText } from '../../src/formats/parsers/parse.ts'
import { parsePastedText } from '../../src/formats/parsers/pasted-text.ts'
import type { ImportExportItem } from '../../src/formats/types.ts'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { listNameForm } from '../../src/lists/schema.ts'
import { isAisle } from '../../src/model/aisles/aisle.ts'
import { isValidQuantity, MAX_UNIT_LENGTH } from '../../src/model/amounts/quantity.ts'
import { MAX_NOTE_LENGTH } from '../../src/model/limits.ts'
import { isCurrencyCode } from '../../src/model/prices/locale-currency.ts'
import { CENTS_PER_UNIT, MAX_PRICE } from '../../src/model/prices/price.ts'
import {
  countCodePoints,
  hasControlCharacters,
  hasVisibleCharacters,
  MAX_TEXT_FIELD_LENGTH
} from '../../src/shared/text.ts'
import { VOCABULARIES } from '../../src/text/words/vocabulary.ts'
import { fc } from './fast-check.ts'

const SAMPLE_PATHS = ['files', 'inputs']
  .map(folder => fileURLToPath(new URL(`../unit/formats/${folder}/`, import.meta.url)))
  .flatMap(folder => readdirSync(folder).map(name => join(folder, name)))
  .filter(path => !path.endsWith('expected.json'))
  .sort()
const readSamples = (isWorkbook: boolean) =>
  SAMPLE_PATHS.filter(path => path.endsWith('.xlsx') === isWorkbook).map(path => readFileSync(path))

const WORDS = (
  'leite|Total|DAIRY|Frutas|Lidl|For the sauce|Artigo|Quantidade|Preço|Lista|kg|g|de|e|2|0|-1|1,5|1.500|1 1/2|½|99999|1e9|' +
  'Zutaten für 4|EL|Dose/n|und|14,- €|Serves 2|minced|juice of|salt|optional|' +
  '0,35€|$1.29|8,99 €/kg|£|EUR|x|✓|true|constructor|__proto__|\u200f|\ud800|🥛'
).split('|')
const SYNTAX = [
  ...'\n\r\t\f\0 ;,|"\'\\:@#*_-=()[]{}/%',
  ...[
    '\n\n',
    '# ',
    '\n## ',
    '\n- ',
    '\n- [ ] ',
    '\n  > ',
    '**',
    '```',
    '---\n',
    ' — *',
    'sep=;\n',
    '|---|',
    '"items":['
  ]
]
export const arbitraryToken = fc.constantFrom(...WORDS, ...SYNTAX)
const arbitraryTokens = (maxLength: number) => fc.array(arbitraryToken, { maxLength }).map(tokens => tokens.join(''))

const mutatedSample = fc
  .tuple(
    fc.constantFrom(...readSamples(false).map(String)),
    fc.array(fc.tuple(fc.nat(), fc.nat(8), arbitraryTokens(3)), { minLength: 1, maxLength: 4 })
  )
  .map(([sample, edits]) =>
    edits.reduce((text, [place, length, inserted]) => {
      const start = place % (text.length + 1)
      return text.slice(0, start) + inserted + text.slice(start + length)
    }, sample)
  )

const MEMBER_NAMES =
  'name|items|lists|stores|data|quantity|unit|thousandths|price|pricePer|total|currency|done|category|textContent|id|Lidl|Dairy|app|shoppinglists|shopping_list_id|__proto__|toString'
const { json } = fc.letrec<{ json: unknown }>(tie => ({
  json: fc.oneof(
    { depthSize: 'medium', maxDepth: 6 },
    fc.constantFrom<unknown>(...WORDS, null, true, 0, 2, -1, 1.5, 1e300, 'koffan'),
    fc.array(tie('json'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom(...MEMBER_NAMES.split('|')), tie('json'), { maxKeys: 5 })
  )
}))

export const arbitraryImportText: fc.Arbitrary<string> = fc.oneof(
  mutatedSample,
  arbitraryTokens(40),
  json.map(value => JSON.stringify(value)),
  json.map(value => JSON.stringify({ items: [value] })),
  fc.array(fc.constantFrom(...WORDS), { maxLength: 8 }).map(words => words.join(' '))
)

/** A sample workbook with a few bytes overwritten. */
export const arbitraryDamagedWorkbook: fc.Arbitrary<Buffer> = fc
  .tuple(
    fc.constantFrom(...readSamples(true)),
    fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 4 })
  )
  .map(([sample, edits]) => {
    const bytes = Buffer.from(sample)
    for (const [place, byte] of edits) bytes[place % bytes.length] = byte
    return bytes
  })

/** The rows of a sheet. */
export const arbitrarySheetRows = fc.array(
  fc.array(
    fc.oneof(
      fc.constantFrom<string | number | boolean | null>(...WORDS, null, true, 2, 1.125, -1, 1e21),
      arbitraryTokens(3)
    ),
    {
      maxLength: 6
    }
  ),
  { minLength: 1, maxLength: 8 }
)

function assertValidItem({ name, thousandths, unit, shop, note, aisle, price, pricePer }: ImportExportItem): void {
  assert.ok(hasVisibleCharacters(name), 'name')
  for (const [text, max] of [
    [name, MAX_TEXT_FIELD_LENGTH],
    [shop, MAX_TEXT_FIELD_LENGTH],
    [unit, MAX_UNIT_LENGTH],
    [note.replaceAll('\n', ' '), MAX_NOTE_LENGTH]
  ] as const)
    assert.ok(countCodePoints(text) <= max && !hasControlCharacters(text), JSON.stringify(text))
  assert.ok(isValidQuantity(thousandths) && isValidQuantity(pricePer ?? 1), `quantities ${thousandths} ${pricePer}`)
  assert.ok(aisle === undefined || isAisle(aisle), `aisle ${aisle}`)
  const cents = price ?? 0
  assert.ok(Number.isInteger(cents) && cents >= 0 && cents <= MAX_PRICE * CENTS_PER_UNIT, `price ${price}`)
}

const t = getTranslatorForLanguage('en')

/** Asserts that a text, as a file and as typed lines, gives items that can be stored or messages that can be shown. */
export function assertParsesToValidResult(text: string): void {
  for (const language of VOCABULARIES) assertParsesInLanguage(text, language)
}

function assertParsesInLanguage(text: string, language: string): void {
  const file = parseImportText(text, { shops: ['Lidl'], language })
  for (const { why } of file.status === 'rejected' ? [file] : [...file.unread, ...file.doubts])
    assert.ok(t(why.key, why.params))
  for (const { name, currency, items } of file.status === 'rejected' ? [] : file.lists) {
    assert.ok(name === '' || listNameForm.check({ name }).ok, `list name ${JSON.stringify(name)}`)
    assert.ok(currency === undefined || isCurrencyCode(currency), `currency ${currency}`)
    items.forEach(assertValidItem)
  }
  const typed = parsePastedText(text, { shops: ['Lidl'], language })
  const asRecipe = parsePastedText(`Ingredients:\n${text}`, { language })
  if (asRecipe.ok) asRecipe.entries.forEach(assertValidItem)
  if (typed.ok) [...typed.entries, ...typed.alternatives].forEach(assertValidItem)
  else assert.ok(typed.errors.length > 0)
}
