import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readLists } from '../../../src/lists/import-export/parsers/parse.ts'
import { isQuantity, MAX_UNIT } from '../../../src/lists/items/quantity.ts'
import { MAX_NOTE } from '../../../src/lists/quick-entry/entries.ts'
import { MAX_NAME } from '../../../src/lists/schema.ts'
import { isVisible, lengthOf, MAX_TEXT } from '../../../src/shared/text.ts'
import { fc } from '../../helper/fast-check.ts'
import { cases } from '../../helper/quick-run.ts'

/** `W` is a word of its own each time. */
const shapes = {
  text:
    'W|2 W|W 2 kg|- [ ] W|- [x] W W|* W|1. W||W:|# W|# W\n|## W|### W\n|[W]|  > W|*Modelo*|W @W|@W: W|☑ W|```|> W|Compras|Artigo|W, W|W, W e W|-----|' +
    '[10:33, 18/12/2026] W: W|\\*W|W;W|W\tW|#|##',
  table:
    'W;2;W;W|W;1.500;W;x|;;;|;2;W;|W|W;W|"W\nW";1;W|"W ""W""";W;;✓|W;;W;W|;;W;|;W;;|Total;7;;|2 W;;;|W;0;W;não|"W;1|\'=W;1;W|W;2 kg;W;W;W|-W;1;;|W:;;;|W;2 W;W;'
}
const headers = [
  '',
  'Artigo;Quantidade;Nota;Feito\n',
  'W;;;\n\nLoja;Quantidade;Artigo;Cor\n',
  'Lista;Qtd;Produto;Unidade\n',
  'sep=;\nArtigo;Unidade;Loja;Modelo\n'
]
const linesOf = (kind: keyof typeof shapes) =>
  fc.array(fc.constantFrom(...shapes[kind].split('|')), { minLength: 1, maxLength: 8 })
const written = fc
  .oneof(
    linesOf('text').map(lines => lines.join('\n')),
    fc.tuple(fc.constantFrom(...headers), linesOf('table')).map(([header, lines]) => header + lines.join('\n'))
  )
  .chain(shape =>
    fc
      .infiniteStream(fc.stringMatching(/^[bcfjnpqrtvz]{4,8}$/))
      .map(words => shape.replace(/W/g, () => String(words.next().value)))
  )

test('no word of a file is lost: each is in a list, or in what is said of the file', () => {
  fc.assert(
    fc.property(written, text => {
      const file = readLists(text)
      if ('why' in file) return
      const kept = JSON.stringify(file)
      // What is said of a long text has its beginning.
      if (kept.includes('…')) return
      for (const [word] of text.matchAll(/[bcfjnpqrtvz]{4,8}/g))
        assert.ok(kept.includes(word), `${word} of ${text}\n${kept}`)
    }),
    { numRuns: cases(5000) }
  )
})

test('any text gives lists within their limits, or is refused', () => {
  const piece = fc.constantFrom(
    ...'a|1,5|2|;|,|\t|\n|"|\'|#|# |## |- [ ] |[|]|{|}|:|"name":|"items":|null|Artigo|Quantidade|Lista|=|\f|\0|x|✓|  > |[abc]'.split(
      '|'
    )
  )
  const anything = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 200 }),
    fc.array(piece, { maxLength: 30 }).map(pieces => pieces.join('')),
    fc.json().filter(json => json.length < 2000)
  )
  fc.assert(
    fc.property(anything, text => {
      const file = readLists(text)
      if ('why' in file) return
      for (const { name, items } of file.lists) {
        assert.ok(lengthOf(name) <= MAX_NAME)
        for (const { type, thousandths, unit, shop, note } of items) {
          assert.ok(isVisible(type) && lengthOf(type) <= MAX_TEXT && lengthOf(shop) <= MAX_TEXT)
          assert.ok(isQuantity(thousandths) && lengthOf(unit) <= MAX_UNIT && lengthOf(note) <= MAX_NOTE)
        }
      }
    }),
    { numRuns: cases(5000) }
  )
})
