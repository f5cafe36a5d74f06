import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import Type from 'typebox'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { itemFieldsForm, legacyItemForm, legacyItemSchema } from '../../src/lists/items/schema.ts'
import { computeDigest } from '../../src/shared/crypto.ts'
import { defineForm, type FieldSchema, integerField, multilineField, textField } from '../../src/shared/form-schema.ts'
import { items } from '../../src/store/tables.ts'
import { REPO_ROOT } from '../helper.ts'

const errorKey = 'field.quantity'
const colours = {
  'a line': { colour: textField({ label: 'label.type' }), values: ['azul', 'verde'] },
  lines: { colour: multilineField({ label: 'label.type', maxLength: 9 }), values: ['', 'azul', 'verde'] },
  'a number': { colour: integerField({ label: 'label.type', minimum: 1, maximum: 9, errorKey }), values: [1, 2] }
}
const item: Record<string, string | number> = Object.fromEntries(
  Object.entries(legacyItemSchema.properties).map(([key, { type }]) => [key, type === 'integer' ? 3 : `some ${key}`])
)
const formWith = (properties: Record<string, FieldSchema>) => defineForm(Type.Object(properties))

test('an item field\'s label ends with "(opcional)" exactly when the field is optional', () => {
  for (const { label, limits } of Object.values(itemFieldsForm.fields))
    assert.equal(getTranslatorForLanguage('pt')(label).endsWith('(opcional)'), !limits.includes('required'), label)
})

describe('form digest for idempotency keys', () => {
  for (const [kind, { colour, values }] of Object.entries(colours)) {
    test(`automatically covers a field that is added to the schema: ${kind}`, () => {
      for (const properties of [
        { ...legacyItemSchema.properties, colour },
        { colour, ...legacyItemSchema.properties }
      ]) {
        const form = formWith(properties)
        const digests = values.map(value => form.digest({ ...item, colour: value }))
        assert.equal(new Set(digests).size, values.length)
      }
    })
  }

  test('changes with every field of an item', () => {
    const form = formWith(legacyItemSchema.properties)
    const baseDigest = form.digest(item)
    for (const [key, { type }] of Object.entries(legacyItemSchema.properties)) {
      assert.notEqual(form.digest({ ...item, [key]: type === 'integer' ? 4 : 'other' }), baseDigest, key)
    }
  })

  test('does not collide when text moves between fields', () => {
    const note = (label: 'label.type') => multilineField({ label, maxLength: 99 })
    const form = formWith({ a: note('label.type'), b: note('label.type'), c: textField({ label: 'label.type' }) })
    const values = ['', 'a', 'b', 'c', '1:a', 'a1:b', '1:a1:b']
    const digests = values.flatMap(a => values.flatMap(b => values.map(c => form.digest({ a, b, c }))))
    assert.equal(new Set(digests).size, values.length ** 3)
  })

  test('equals the legacy digest when the optional fields are empty', () => {
    const legacyItem = { type: 'Pão', quantity: 2, shop: 'Padaria' }
    const form = formWith({ ...legacyItemSchema.properties, colour: colours.lines.colour })
    assert.equal(form.digest({ ...legacyItem, note: '', colour: '' }), computeDigest('Pão', 2, 'Padaria'))
  })
})

describe('item schema', () => {
  test('has a table column for every field', () => {
    for (const name of Object.keys(legacyItemSchema.properties)) assert.ok(name in items, name)
  })

  test('reports each violated limit at its field, and normalises valid multi-line text', () => {
    const form = formWith({
      ...legacyItemSchema.properties,
      colour: multilineField({ label: 'label.type', maxLength: 5 })
    })
    const validForm = { ...form.rawValues({}), product_type: 'a', quantity: '1', local: 'b' }
    for (const [field, value, key] of [
      ['product_type', 'x'.repeat(141), 'field.tooLong'],
      ['product_type', 'x\ny', 'field.controlCharacters'],
      ['product_type', undefined, 'field.required'],
      ['product_type', 5, 'field.required'],
      ['local', ['a', 'b'], 'field.repeated'],
      ['quantity', '10000', 'field.quantity'],
      ['quantity', 'two', 'field.quantity'],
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
      for (const { name } of Object.values(legacyItemForm.fields)) {
        if (name !== 'quantity') assert.ok(!text.includes(`'${name}'`), `${file}: ${name}`)
      }
    }
  })
})
