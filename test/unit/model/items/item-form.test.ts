import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import Type from 'typebox'
import { ITEM_FIELDS } from '../../../../src/model/items/fields.ts'
import { itemFieldsForm } from '../../../../src/model/items/schema.ts'
import { defineForm, integerField, multilineField } from '../../../../src/shared/form-schema.ts'
import { REPO_ROOT } from '../../../helper.ts'

describe('item form', () => {
  test('reports each violated limit at its field, and normalises valid multi-line text', () => {
    const form = defineForm(
      Type.Object({
        name: ITEM_FIELDS.name.form,
        shop: ITEM_FIELDS.shop.form,
        quantity: integerField({ label: 'label.quantity', minimum: 1, maximum: 9999, errorKey: 'field.amount' }),
        colour: multilineField({ label: 'label.type', maxLength: 5 })
      })
    )
    const validForm = { ...form.rawValues({}), product_type: 'a', quantity: '1', local: 'b' }
    for (const [field, value, key] of [
      ['product_type', 'x'.repeat(141), 'field.tooLong'],
      ['product_type', 'x\ny', 'field.controlCharacters'],
      ['product_type', undefined, 'field.required'],
      ['product_type', 5, 'field.required'],
      ['local', ['a', 'b'], 'field.repeated'],
      ['quantity', '10000', 'field.amount'],
      ['quantity', 'two', 'field.amount'],
      ['quantity', null, 'field.required'],
      ['colour', 'x'.repeat(6), 'field.tooLong'],
      ['colour', 'a\u0007', 'field.controlCharacters'],
      ['colour', ['a', 'b'], 'field.repeated'],
      ['colour', 5, 'field.invalid']
    ] as const) {
      const checked = form.check({ ...validForm, [field]: value })
      assert.ok(!checked.ok, `${field} ${value}`)
      assert.deepEqual(Object.keys(checked.errors), [field])
      assert.equal(checked.errors[field]?.key, key, `${field} ${value}`)
    }
    for (const [value, expected] of [
      [undefined, ''],
      [' \u200b ', ''],
      ['a\r\nb\n', 'a\nb'],
      ['🍊'.repeat(5), '🍊'.repeat(5)]
    ] as const) {
      const checked = form.check({ ...validForm, colour: value })
      assert.ok(checked.ok && (checked.value as Record<string, unknown>).colour === expected, JSON.stringify(value))
    }
  })

  test('has form field names that the generic HTTP code and the list routes do not hard-code', () => {
    for (const file of [
      'http/response/error-handler.ts',
      'http/request/body-parser.ts',
      'http/auth/require-login.ts',
      'features/items/pages/list.ts'
    ]) {
      const text = readFileSync(join(REPO_ROOT, 'src', file), 'utf8')
      for (const { name } of Object.values(itemFieldsForm.fields)) {
        if (name !== 'quantity') assert.ok(!text.includes(`'${name}'`), `${file}: ${name}`)
      }
    }
  })
})
