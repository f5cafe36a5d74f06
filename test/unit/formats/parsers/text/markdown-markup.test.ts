import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { serializeListsForExport } from '../../../../helper/export-text.ts'
import { parseImportFileOrFail } from '../../parse-helpers.ts'

const TEXTS = [
  '<script>alert(1)</script>',
  '<img src=x onerror=alert(1)>',
  'a <!-- b <?c',
  String.raw`\<b> &lt;b&gt;`,
  '![a](https://example.org/a.png)',
  '[a]: https://example.org'
]

const exportAsEveryField = (text: string, listName = text): string => {
  const item = { name: text, shop: text, note: text, thousandths: 2000, unit: '', done: false }
  return serializeListsForExport([{ name: listName, isTemplate: false, items: [item] }], 'md', 'en')
}

function importFields(file: string, shops: string[] = []) {
  const [list] = parseImportFileOrFail(file, { shops }).lists
  const [item] = list?.items ?? []
  return [list?.name, item?.shop, item?.name, item?.note]
}

describe('markup in a Markdown export', () => {
  test('opens no tag, link or image, and imports as it was written', () => {
    for (const text of TEXTS) {
      const file = exportAsEveryField(text)
      assert.doesNotMatch(file, /<[a-z/!?]|\][(:]/i)
      assert.deepEqual(importFields(file), [text, text, text, text])
    }
  })

  test('still fits a field of the maximum length', () => {
    for (const text of ['<a'.repeat(70), `"${'<a'.repeat(69)}"`])
      assert.deepEqual(importFields(exportAsEveryField(text, 'Casa')), ['Casa', text, text, text])
  })

  test('imports as it was written after an edit has broken the file’s shape', () => {
    assert.deepEqual(importFields(`${exportAsEveryField('a <b>')}\nmilk`, ['a <b>']).slice(1), [
      'a <b>',
      'a <b>',
      'a <b>'
    ])
  })

  test('keeps the backslashes and entities of release 1.2, which escaped nothing in items', () => {
    const text = String.raw`a \<b> &lt;i&gt; <u>`
    assert.deepEqual(importFields(`# Casa\n\n- [ ] ${text}\n  > ${text}\n`), ['Casa', '', text, text])
  })
})
