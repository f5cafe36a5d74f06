import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseApiItemFields } from '../../../src/http/api/resources/item.ts'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import { listNameForm } from '../../../src/lists/schema.ts'
import { parseUnitField } from '../../../src/model/amounts/standard-units.ts'
import { parseItemForm } from '../../../src/model/items/schema.ts'
import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import { isolateBidi, stripInvisible } from '../../../src/shared/text.ts'
import { parseQuickEntryText } from '../../../src/text/entries.ts'
import { fc } from '../../helper/fast-check.ts'

const BIDI_CONTROLS = [...'\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069']

describe('bidirectional and invisible characters', () => {
  test('bidi controls are stripped from names, shops, units and notes in forms, quick entry and the API', () => {
    for (const control of BIDI_CONTROLS) {
      const input = `a${control}b`
      const form = parseItemForm({
        product_type: input,
        quantity: '1',
        local: `${control}${input}${control}`,
        note: input
      })
      assert.deepEqual(form.ok && form.value, { name: 'ab', thousandths: 1000, unit: '', shop: 'ab', note: 'ab' })
      const parsed = parseQuickEntryText(`# ${input}\n${control}- [x] 2${control} kg ${input}\n  > ${input}`)
      const [entry] = parsed.ok ? parsed.entries : []
      assert.deepEqual(
        [entry?.name, entry?.thousandths, entry?.unit, entry?.shop, entry?.note, entry?.done],
        ['ab', 2000, 'kg', 'ab', 'ab', true]
      )
      const value = parseApiItemFields({ name: input, shop: input, note: input, unit: input })
      assert.deepEqual(value, { name: 'ab', shop: 'ab', note: 'ab', unit: 'ab' })
      assert.deepEqual(parseUnitField(`k${control}g`), { value: 'kg' })
      assert.equal(parseItemForm({ product_type: control, quantity: '1', local: 'x' }).ok, false)
    }
  })

  test('zero-width characters and direction marks are trimmed from item fields, list names and shops', () => {
    for (const invisible of [...'\u200b\u200c\u200d\u200e\u200f\u2060\ufeff\u00ad']) {
      const input = `${invisible} ${invisible}leite${invisible} ${invisible}`
      const fields = { product_type: input, quantity: `${invisible}2${invisible}`, local: input, note: input }
      const form = parseItemForm(fields)
      assert.deepEqual(form.ok && form.value, {
        name: 'leite',
        thousandths: 2000,
        unit: '',
        shop: 'leite',
        note: 'leite'
      })
      const entry = parseItemForm({
        ...fields,
        quantity: `${invisible}1,5${invisible}`,
        unit: `${invisible}kg${invisible}`
      })
      assert.deepEqual(entry.ok && [entry.value.name, entry.value.thousandths, entry.value.unit], ['leite', 1500, 'kg'])
      const value = parseApiItemFields({ name: input, shop: input, note: input, unit: `${invisible}kg${invisible}` })
      assert.deepEqual(value, { name: 'leite', shop: 'leite', note: 'leite', unit: 'kg' })
      const list = listNameForm.check({ name: input })
      assert.deepEqual(list.ok && list.value, { name: 'leite' })
      assert.deepEqual(splitShopNames(`${input},${input}`), ['leite'])
    }
  })

  test('direction marks inside text are preserved, and right-to-left names are isolated in messages', () => {
    const t = getTranslatorForLanguage('pt')
    assert.equal(stripInvisible('a\u200f\u200e\u061cb'), 'a\u200f\u200e\u061cb')
    assert.equal(t('flash.added', { type: 'Pão' }), 'Adicionado: Pão.')
    for (const type of ['חלב', 'حليب 2%', 'חלב (3', '7 لبن']) {
      assert.equal(t('flash.added', { type }), `Adicionado: \u2068${type}\u2069.`)
    }
    // A row written by the legacy application may contain bidi controls.
    assert.equal(t('flash.added', { type: '\u2069\u202eab' }), 'Adicionado: \u2068ab\u2069.')
  })

  test('an isolated name has balanced isolates and no direction overrides, for any input', () => {
    const names = fc
      .array(fc.constantFrom('a', 'ח', ' ', ...BIDI_CONTROLS), { maxLength: 12 })
      .map(characters => characters.join(''))
    fc.assert(
      fc.property(names, name => {
        let depth = 0
        for (const character of isolateBidi(isolateBidi(name))) {
          assert.ok(!'\u202a\u202b\u202d\u202e\u2066\u2067'.includes(character))
          depth += character === '\u2068' ? 1 : character === '\u2069' ? -1 : 0
          assert.ok(depth >= 0)
        }
        assert.equal(depth, 0)
      })
    )
  })
})
