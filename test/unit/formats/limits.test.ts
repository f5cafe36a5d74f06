import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readLists } from '../../../src/lists/import-export/parsers/parse.ts'
import { tableIn } from '../../../src/lists/import-export/parsers/table.ts'
import { MAX_FILE, MAX_LINES } from '../../../src/lists/import-export/types.ts'
import { MAX_ITEMS } from '../../../src/lists/items/schema.ts'
import { listForm } from '../../../src/lists/schema.ts'
import { read, told } from './parse-helpers.ts'

const refusal = (text: string) => {
  const file = readLists(text)
  return 'why' in file ? file.why.key : undefined
}

describe('a file that is', () => {
  test('as long as a list may be is read whole, and one of more items refused in every format', () => {
    const names = Array.from({ length: MAX_ITEMS + 1 }, (_, index) => `sal ${index}.`)
    for (const write of [
      (all: string[]) => all.join('\n'),
      (all: string[]) => `# Casa\n\n${all.map(name => `- [ ] ${name}\n`).join('')}`,
      (all: string[]) => `Artigo;Loja\n${all.map(name => `${name};Lidl\n`).join('')}`,
      (all: string[]) => JSON.stringify(all)
    ]) {
      assert.equal(read(write(names.slice(1))).lists[0]?.items.length, MAX_ITEMS)
      assert.equal(refusal(write(names)), 'file.tooMany')
    }
  })

  test('too large, too long or too deep is refused in words', () => {
    assert.equal(refusal('a'.repeat(MAX_FILE + 1)), 'file.tooLarge')
    assert.equal(refusal(`a${'\n'.repeat(MAX_LINES)}a`), 'file.tooManyLines')
    assert.equal(refusal('{"a":'.repeat(100_000)), 'file.noLists')
    assert.equal(refusal(`${'{"a":'.repeat(100_000)}1${'}'.repeat(100_000)}`), 'file.noLists')
    assert.equal(refusal(' \n\t;;\n'), 'file.empty')
  })

  test('one long line of anything is told to be none of an item, and read no longer than that takes', () => {
    for (const sign of ['a', '"a";', '[', 'a @', '1 ', '\\*']) {
      for (const before of ['', '# ', 'Artigo;Quantidade\nsal;', 'Artigo;Quantidade\n']) {
        const text = before + sign.repeat(1_000_000 / sign.length)
        const file = read(text)
        const remarks = [...told(file.unread), ...told(file.doubts)]
        assert.ok(remarks.length > 0, `${before}${sign}`)
        assert.ok(JSON.stringify(file).length < 10_000, `${before}${sign}`)
      }
    }
  })

  test('one row of two million cells is cut to 101 cells before they are interpreted', () => {
    const table = tableIn(`Artigo;Quantidade\n${'a;'.repeat(2_000_000)}`)
    assert.deepEqual(
      table?.rows.map(row => row.length),
      [2, 101]
    )
  })

  test('full of values that are no items is refused in words', () => {
    assert.equal(refusal(JSON.stringify(Array(300_000).fill(1))), 'file.tooMany')
  })

  test('careless with the names of its lists gives names that the form for a list takes', () => {
    for (const text of [
      '# Casa\0\n\nsal',
      '{"name":"Casa\\u0000\\ud800","items":["sal"]}',
      `\f${'a'.repeat(200)}\f\nsal`
    ]) {
      assert.ok(listForm.check({ name: read(text).lists[0]?.name }).ok, text)
    }
  })
})
