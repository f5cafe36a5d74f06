import assert from 'node:assert/strict'
import { test } from 'node:test'
import { iterateCsvChunks } from '../../../src/formats/writers/csv.ts'

test('a CSV export formats an item only when its chunk is requested', () => {
  const formatted = new Set<string>()
  const items = ['sal', 'leite'].map(name => ({
    name,
    thousandths: 1000,
    unit: '',
    shop: '',
    done: false,
    get note() {
      formatted.add(name)
      return ''
    }
  }))
  const [_header, firstRow] = iterateCsvChunks([{ name: 'Casa', isTemplate: false, items }], 'en')
  assert.match(String(firstRow), /^sal,/)
  assert.deepEqual([...formatted], ['sal'])
})
