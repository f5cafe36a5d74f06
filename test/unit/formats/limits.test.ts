import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseImportText } from '../../../src/lists/import-export/parsers/parse.ts'
import { detectImportTable } from '../../../src/lists/import-export/parsers/table-detection.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES, MAX_ITEMS_PER_LIST } from '../../../src/lists/limits.ts'
import { listNameForm } from '../../../src/lists/schema.ts'
import { formatImportRemarksForTest, parseImportFileOrFail } from './parse-helpers.ts'

const rejectionKey = (text: string) => {
  const file = parseImportText(text)
  return 'why' in file ? file.why.key : undefined
}

describe('import limits', () => {
  test('accepts MAX_ITEMS_PER_LIST items and rejects one more, in every format', () => {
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

  test('a 1 MB line is reported in a remark and does not inflate the result', () => {
    for (const token of ['a', '"a";', '[', 'a @', '1 ', '\\*']) {
      for (const prefix of ['', '# ', 'Artigo;Quantidade\nsal;', 'Artigo;Quantidade\n']) {
        const text = prefix + token.repeat(1_000_000 / token.length)
        const file = parseImportFileOrFail(text)
        const remarks = [...formatImportRemarksForTest(file.unread), ...formatImportRemarksForTest(file.doubts)]
        assert.ok(remarks.length > 0, `${prefix}${token}`)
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

  test('rejects a JSON array of 300,000 values that are not items', () => {
    assert.equal(rejectionKey(JSON.stringify(Array(300_000).fill(1))), 'file.tooMany')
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
