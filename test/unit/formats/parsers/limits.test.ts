import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { normalizeLineEndings } from '../../../../src/formats/parsers/line-endings.ts'
import { parseImportText } from '../../../../src/formats/parsers/parse.ts'
import { detectImportTable } from '../../../../src/formats/parsers/tables/detection.ts'
import { listNameForm } from '../../../../src/lists/schema.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES, MAX_ITEMS_PER_LIST } from '../../../../src/model/limits.ts'
import { needsManyRows } from '../../../helper/quick-run.ts'
import { parseImportFileOrFail } from '../parse-helpers.ts'

const rejectionKey = (text: string) => {
  const file = parseImportText(text)
  return file.status === 'rejected' ? file.why.key : undefined
}

describe('import limits', () => {
  test('accepts MAX_ITEMS_PER_LIST items and rejects one more, in every format', needsManyRows, () => {
    const names = Array.from({ length: MAX_ITEMS_PER_LIST + 1 }, (_, index) => `sal ${index}.`)
    for (const write of [
      (itemNames: string[]) => itemNames.join('\n'),
      (itemNames: string[]) => `# Casa\n\n${itemNames.map(name => `- [ ] ${name}\n`).join('')}`,
      (itemNames: string[]) => `Artigo;Loja\n${itemNames.map(name => `${name};Lidl\n`).join('')}`,
      (itemNames: string[]) => JSON.stringify(itemNames)
    ]) {
      assert.equal(parseImportFileOrFail(write(names.slice(1))).lists[0]?.items.length, MAX_ITEMS_PER_LIST)
      assert.equal(rejectionKey(write(names)), 'file.tooMany')
    }
  })

  test('rejects a file that is too large, too long, too deeply nested or empty', () => {
    assert.equal(rejectionKey('a'.repeat(MAX_IMPORT_BYTES + 1)), 'file.tooLarge')
    assert.equal(rejectionKey(`a${'\n'.repeat(MAX_IMPORT_LINES)}a`), 'file.tooManyLines')
    assert.equal(rejectionKey('{"a":'.repeat(100_000)), 'file.noLists')
    assert.equal(rejectionKey(`${'{"a":'.repeat(100_000)}1${'}'.repeat(100_000)}`), 'file.noLists')
    assert.equal(rejectionKey(' \n\t;;\n'), 'file.empty')
  })

  test('a 1 MB line is reported in a remark or a rejection, and does not inflate the result', () => {
    for (const token of ['a', '"a";', '[', 'a @', '1 ', '\\*']) {
      for (const prefix of ['', '# ', 'Artigo;Quantidade\nsal;', 'Artigo;Quantidade\n']) {
        const text = prefix + token.repeat(1_000_000 / token.length)
        const file = parseImportText(text)
        assert.ok(file.status === 'rejected' || file.unread.length + file.doubts.length > 0, `${prefix}${token}`)
        assert.ok(JSON.stringify(file).length < 10_000, `${prefix}${token}`)
      }
    }
  })

  test('a row of two million cells is cut to 101 cells before they are interpreted', () => {
    const table = detectImportTable(`Artigo;Quantidade\n${'a;'.repeat(2_000_000)}`)
    assert.deepEqual(
      table?.rows.map(row => row.length),
      [2, 101]
    )
  })

  test('a rejection names the limit that the file exceeds', () => {
    assert.equal(rejectionKey(JSON.stringify(Array(300_000).fill(1))), 'file.tooManyUnread')
    assert.equal(rejectionKey(JSON.stringify(Array(1_100_000).fill(''))), 'file.tooManyValues')
    assert.equal(rejectionKey('# Casa\n\n'.repeat(1001)), 'file.tooManyLists')
    assert.equal(rejectionKey('# Festa\n\nsal\n'.repeat(1002)), 'file.tooManyLists')
  })

  test('rejects a file that has items, none of which can be read, and accepts an empty list', () => {
    assert.equal(rejectionKey(`# Casa\n\n- ${'a'.repeat(200)}`), 'file.noneRead')
    assert.equal(rejectionKey('Artigo;Quantidade\n;2\n;3'), 'file.noNames')
    for (const text of ['# Casa\n', '{"items":[]}']) assert.equal(rejectionKey(text), undefined)
  })

  test('only a text with the shape of an export may exceed the limits on size and lines', needsManyRows, () => {
    const item = `- [ ] sal\n  > a\n${'  > \n'.repeat(490)}  > a\n`
    const exported = `# Casa\n\n${item.repeat(2150)}`
    assert.ok(exported.length > MAX_IMPORT_BYTES)
    assert.equal(parseImportFileOrFail(exported).lists[0]?.items.length, 2150)
    assert.equal(rejectionKey(`${exported}mel`), 'file.tooLarge')
    assert.equal(rejectionKey(`Artigo;Quantidade;Unidade;Loja;Nota;${';'.repeat(MAX_IMPORT_BYTES)}`), 'file.tooLarge')
  })

  test('normalises the line endings at the edge of a chunk', () => {
    assert.equal(normalizeLineEndings(`${'a'.repeat(2 ** 20 - 1)}\r\nb`).slice(-3), 'a\nb')
  })

  test('sanitises list names so that the list form accepts them', () => {
    for (const text of [
      '# Casa\0\n\nsal',
      '{"name":"Casa\\u0000\\ud800","items":["sal"]}',
      `\f${'a'.repeat(200)}\f\nsal`
    ]) {
      assert.ok(listNameForm.check({ name: parseImportFileOrFail(text).lists[0]?.name }).ok, text)
    }
  })
})
