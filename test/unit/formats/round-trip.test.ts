import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Language, languages } from '../../../src/i18n/index.ts'
import { readLists } from '../../../src/lists/import-export/parsers/parse.ts'
import type { FileItem, FileList } from '../../../src/lists/import-export/types.ts'
import { type FileFormat, fileFormats, writeLists } from '../../../src/lists/import-export/writers/write.ts'
import { MAX_QUANTITY, ONE, readUnit, unitFor } from '../../../src/lists/items/quantity.ts'
import { hasControl, isVisible, withoutUnseen } from '../../../src/shared/text.ts'
import { fc } from '../../helper/fast-check.ts'
import { cases } from '../../helper/quick-run.ts'

const item = (type: string, more: Partial<FileItem> = {}): FileItem => ({
  type,
  thousandths: ONE,
  ...{ unit: '', shop: '', note: '', done: false },
  ...more
})
const list = (name: string, items: FileItem[] = [], isTemplate = false): FileList => ({ name, isTemplate, items })

/** Markdown has units as one says them: `1 lata`, `2 latas`. */
const asWritten = (lists: FileList[], format: FileFormat): FileList[] =>
  format !== 'md'
    ? lists
    : lists.map(one => ({
        ...one,
        items: one.items.map(it => ({ ...it, unit: unitFor(it.thousandths, it.unit) }))
      }))

function assertComesBack(lists: FileList[], format: FileFormat, language: Language): void {
  const file = writeLists(lists, format, language)
  const expected = { lists: asWritten(lists, format), unread: [], doubts: [] }
  assert.deepEqual(readLists(file), expected, `${format} ${language}\n${file}`)
}

test('what was written comes back unchanged, whatever things are called', () => {
  const odd = [
    list('Semana', [
      item('Laranjas', { thousandths: 1500, unit: 'kg', shop: 'Mercado', note: 'sem caroço\n\ndoces' }),
      item('# Lidl'),
      item('Lidl:', { shop: '# Aldi' }),
      item('2 kg batatas', { thousandths: 1125, unit: 'g' }),
      item('[x] leite', { done: true, shop: 'Aldi, Lidl' }),
      item('=1+1', { shop: '+351', note: '@home' }),
      item("'=1+1", { shop: "'s-Hertogenbosch" }),
      item('-10 %', { thousandths: 1_500_000 }),
      item('"pão; leite", e "ovos"', { thousandths: 1250, unit: 'pacotes' }),
      item('leite, pão e ovos'),
      item('✓, Artigo'),
      item('"'.repeat(140), { thousandths: 1125 }),
      item(Array(40).fill('@a').join(' ')),
      item('🥛 חלב', { shop: 'שוק' }),
      item('1.500'),
      item('N/A', { unit: 'latas', thousandths: 2000 })
    ]),
    list('Semana', [item('ovos')], true),
    list('Semana', [item('sal')]),
    list('**Festa** do C#', [item('Festa')]),
    list('', [item('sem nome')]),
    list('Vazia'),
    list('')
  ]
  for (const format of fileFormats) {
    for (const language of languages) {
      for (const lists of [odd, [list('Só uma', [item('pão')])], [list('')]]) assertComesBack(lists, format, language)
    }
  }
})

test('what was written comes back unchanged, whatever it holds', () => {
  const piece = fc.constantFrom(
    ...'2|1,5|1.500|½|3x|kg|de|@Lidl|Lidl:|:|;|,|"|\'|=|+|-|@|\\|*|**|#|##|(|)|[x]|[ ]|leite|Lista|Artigo|*Modelo*|1.|>|✓|~|true|{|}|<|&|sep=;|\u200f|ક'.split(
      '|'
    )
  )
  const line = fc
    .oneof(
      fc.array(piece, { minLength: 1, maxLength: 6 }).chain(all => fc.constantFrom(all.join(' '), all.join(''))),
      fc.string({ unit: 'binary', minLength: 1, maxLength: 40 }),
      fc.string({ minLength: 1, maxLength: 40 })
    )
    .map(text => withoutUnseen(text).trim())
    .filter(text => isVisible(text) && !hasControl(text))
  const anyItem: fc.Arbitrary<FileItem> = fc.record(
    {
      type: line,
      thousandths: fc.oneof(fc.constant(ONE), fc.integer({ min: 1, max: MAX_QUANTITY * ONE })),
      unit: fc.oneof(
        fc.constantFrom('', 'kg', 'g', 'l', 'ml', 'pacotes', 'fl oz'),
        fc.stringMatching(/^[a-zç][a-z.]{0,11}$/).filter(unit => readUnit(unit).value === unit)
      ),
      shop: fc.oneof(fc.constantFrom('', 'Lidl', 'Lidl, Aldi'), line),
      note: fc.oneof(
        fc.constant(''),
        fc.array(fc.oneof(fc.constant(''), line), { maxLength: 3 }).map(lines => lines.join('\n').trim())
      ),
      done: fc.boolean()
    },
    { noNullPrototype: true }
  )
  const anyList = fc.record(
    {
      name: fc.oneof(fc.constantFrom('', 'Semana'), line),
      isTemplate: fc.boolean(),
      items: fc.array(anyItem, { maxLength: 5 })
    },
    { noNullPrototype: true }
  )
  const anyLists = fc.array(anyList, { minLength: 1, maxLength: 4 })
  fc.assert(fc.property(anyLists, fc.constantFrom(...fileFormats), fc.constantFrom(...languages), assertComesBack), {
    numRuns: cases(2000)
  })
})
