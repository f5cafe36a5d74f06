import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseImportText } from '../../../../src/formats/parsers/parse.ts'
import { fc } from '../../../helper/fast-check.ts'
import { arbitraryImportText, assertParsesToValidResult } from '../../../helper/parser-fuzz.ts'
import { reduceCaseCountInQuickRun } from '../../../helper/quick-run.ts'

/** Line templates. Each `W` is replaced with a random word. */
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
const arbitraryLines = (kind: keyof typeof shapes) =>
  fc.array(fc.constantFrom(...shapes[kind].split('|')), { minLength: 1, maxLength: 8 })
const arbitraryFile = fc
  .oneof(
    arbitraryLines('text').map(lines => lines.join('\n')),
    fc.tuple(fc.constantFrom(...headers), arbitraryLines('table')).map(([header, lines]) => header + lines.join('\n'))
  )
  .chain(shape =>
    fc
      .infiniteStream(fc.stringMatching(/^[bcfjnpqrtvz]{4,8}$/))
      .map(words => shape.replace(/W/g, () => String(words.next().value)))
  )

test('import loses no word: each appears in a list or in a remark', () => {
  fc.assert(
    fc.property(arbitraryFile, text => {
      const file = parseImportText(text)
      if (file.status === 'rejected') return
      const serialised = JSON.stringify(file)
      // A remark quotes only the start of a long text.
      if (serialised.includes('…')) return
      for (const [word] of text.matchAll(/[bcfjnpqrtvz]{4,8}/g))
        assert.ok(serialised.includes(word), `${word} of ${text}\n${serialised}`)
    }),
    { numRuns: reduceCaseCountInQuickRun(5000) }
  )
})

test('any text is either rejected or parsed to valid items, as a file and as typed lines', () => {
  const arbitraryText = fc.oneof(
    { arbitrary: arbitraryImportText, weight: 4 },
    { arbitrary: fc.string({ unit: 'binary', maxLength: 200 }), weight: 1 }
  )
  fc.assert(fc.property(arbitraryText, assertParsesToValidResult), { numRuns: reduceCaseCountInQuickRun(5000) })
})
