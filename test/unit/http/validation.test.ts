import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import Fastify from 'fastify'
import { loginForm, signupForm, validatePasswordChangeForm } from '../../../src/accounts/schema.ts'
import { ApiProblem } from '../../../src/http/api/problem.ts'
import { registerSchemaValidation } from '../../../src/http/api/validation.ts'
import { parseNumericId } from '../../../src/lists/ids.ts'
import { parseItemForm } from '../../../src/model/items/schema.ts'
import type { FormValidationResult, RawFormValues } from '../../../src/shared/form-schema.ts'
import { toEmailLookupKey } from '../../../src/shared/normalize-email.ts'
import { fc } from '../../helper/fast-check.ts'

const { check: checkLogin } = loginForm
const { check: checkSignup } = signupForm

const letters = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 40 }).filter(text => /[\p{L}\p{N}]/u.test(text))
const visibleText = letters
  .map(text => text.replace(/[\p{Cc}\p{Cs}\u2028\u2029]/gu, ''))
  .filter(text => /[\p{L}\p{N}]/u.test(text))

describe('item form', () => {
  test('accepts visible text and a quantity from 1 to 9999', () => {
    fc.assert(
      fc.property(visibleText, fc.integer({ min: 1, max: 9999 }), visibleText, (name, quantity, shop) => {
        fc.pre([...name].length <= 140 && [...shop].length <= 140)
        const checked = parseItemForm({ product_type: name, quantity: String(quantity), local: shop })
        assert.deepEqual(checked, {
          ok: true,
          value: { name: name.trim(), thousandths: quantity * 1000, unit: '', shop: shop.trim(), note: '' }
        })
      })
    )
  })

  test('rejects a control character at the field that contains it', () => {
    const control = fc.oneof(fc.integer({ min: 0, max: 0x1f }), fc.integer({ min: 0x7f, max: 0x9f }))
    fc.assert(
      fc.property(
        visibleText,
        control,
        visibleText,
        fc.constantFrom('product_type', 'local'),
        (before, code, after, field) => {
          const text = `${before}${String.fromCodePoint(code)}${after}`
          const checked = parseItemForm({ product_type: 'a', quantity: '1', local: 'b', [field]: text })
          assert.ok(!checked.ok)
          assert.deepEqual(Object.keys(checked.errors), [field])
        }
      )
    )
  })

  test('rejects a quantity that is no number, not positive or above 9999', () => {
    const invalidQuantity = fc.oneof(
      fc.integer({ max: 0 }).map(String),
      fc.integer({ min: 10_000 }).map(String),
      fc.string().filter(text => !/\d/.test(text))
    )
    fc.assert(
      fc.property(invalidQuantity, quantity => {
        const checked = parseItemForm({ product_type: 'a', quantity, local: 'b' })
        assert.ok(!checked.ok)
        assert.deepEqual(Object.keys(checked.errors), ['quantity'])
      })
    )
  })

  test('rejects a name of only whitespace or invisible characters', () => {
    for (const text of [
      '',
      ' ',
      '\u00a0',
      '\u2003\u3000',
      '\u200b',
      '\u200d\u200d',
      '\ufeff',
      '\u00ad',
      '\u2060',
      '\u3164',
      '\u202e'
    ]) {
      const checked = parseItemForm({ product_type: text, quantity: '1', local: 'b' })
      assert.ok(!checked.ok, JSON.stringify(text))
    }
  })

  test('rejects a name longer than 140 code points', () => {
    for (const character of ['a', 'ã', '🍊', '日']) {
      const check = (times: number) =>
        parseItemForm({ product_type: character.repeat(times), quantity: '1', local: 'b' })
      assert.ok(check(140).ok, character)
      assert.ok(!check(141).ok, character)
    }
  })
})

describe('form validation', () => {
  const value = fc.oneof(fc.string(), fc.constant(undefined), fc.array(fc.string()), fc.anything())

  test("accepts any input or reports errors at the form's own fields, and never throws", () => {
    const owner = { name: 'Ana Sousa', email: 'ana@example.org' }
    const forms: { check: (form: RawFormValues) => FormValidationResult<unknown>; names: string[] }[] = [
      { check: parseItemForm, names: ['product_type', 'quantity', 'local'] },
      { check: checkLogin, names: ['email', 'password'] },
      { check: checkSignup, names: ['name', 'email', 'password'] },
      {
        check: (form: RawFormValues) => validatePasswordChangeForm(form, owner),
        names: ['password', 'new_password', 'new_password_again']
      }
    ]
    fc.assert(
      fc.property(
        fc.constantFrom(...forms),
        fc.array(value, { minLength: 3, maxLength: 3 }),
        ({ check, names }, values) => {
          const form = Object.fromEntries(names.map((name, index) => [name, values[index]]))
          const checked = check(form)
          if (checked.ok) return
          const errors = Object.entries(checked.errors)
          assert.ok(errors.length > 0)
          for (const [name, error] of errors) {
            assert.ok(names.includes(name))
            assert.match(String(error?.key), /^field\./)
          }
        }
      )
    )
  })
})

test('parseId accepts only positive 32-bit integers', () => {
  for (const [raw, id] of [
    ['7', 7],
    [7, 7],
    ['2147483647', 2_147_483_647]
  ] as const) {
    assert.equal(parseNumericId(raw), id)
  }
  fc.assert(
    fc.property(fc.anything(), raw => {
      const id = parseNumericId(raw)
      if (id !== undefined) assert.ok(Number.isInteger(id) && id >= 1 && id <= 2_147_483_647)
    })
  )
  for (const raw of ['-1', '0', '1e99', '1 or 1=1', '2147483648', '07', ' 7', '7.0', 1.5, [7], { id: 7 }, null, true]) {
    assert.equal(parseNumericId(raw), undefined, JSON.stringify(raw))
  }
})

test('an e-mail address has the same login key regardless of case and surrounding spaces', () => {
  fc.assert(
    fc.property(fc.emailAddress(), email => {
      assert.equal(toEmailLookupKey(email.toUpperCase()), toEmailLookupKey(` ${email.toLowerCase()} `))
    })
  )
})

describe('invisible characters and Unicode normalisation', () => {
  const invisible = [
    '\u200b',
    '\u200e',
    '\u202a',
    '\u2066',
    '\u00ad',
    '\u2060',
    '\ufeff',
    '\u061c',
    '\u180e',
    '\ufe0f',
    '\u3164',
    '\u{e0041}'
  ]
  const EMAIL = 'ana.josé@exemplo.pt'

  test("invisible characters, padding and accent composition do not change an e-mail address's login key", () => {
    const position = fc.integer({ min: 0, max: EMAIL.length })
    fc.assert(
      fc.property(
        position,
        fc.array(fc.constantFrom(...invisible), { maxLength: 3 }),
        fc.constantFrom('', ' ', '\t', '\r\n', '\u00a0'),
        fc.constantFrom('NFC', 'NFD'),
        fc.boolean(),
        (index, marks, padding, form, isUpperCase) => {
          const plain = isUpperCase ? EMAIL.toUpperCase() : EMAIL
          const pasted = `${padding}${plain.slice(0, index)}${marks.join('')}${plain.slice(index)}${padding}`.normalize(
            form
          )
          assert.equal(toEmailLookupKey(pasted), EMAIL)
          const signup = checkSignup({ name: 'Ana', email: pasted, password: 'uma frase curta' })
          assert.ok(signup.ok)
          assert.equal(signup.value.email, plain)
          const login = checkLogin({ email: pasted, password: 'x' })
          assert.ok(login.ok)
          assert.equal(toEmailLookupKey(login.value.email), EMAIL)
        }
      )
    )
  })

  test('an e-mail address with an empty part, a control character or an inner space is rejected', () => {
    for (const email of [
      '\u200b',
      '\u200e@\u200e',
      'ana\u0000b@exemplo.pt',
      'ana\r\nb@exemplo.pt',
      'a na@exemplo.pt'
    ]) {
      const checked = checkSignup({ name: 'Ana', email, password: 'uma frase curta' })
      assert.ok(!checked.ok && checked.errors.email, JSON.stringify(email))
    }
  })

  test('a new password with invisible characters is rejected, except for joiners in emoji and scripts that need them', () => {
    const check = (password: string) => checkSignup({ name: 'Ana', email: 'ana@exemplo.pt', password })
    for (const mark of [
      '\u200b',
      '\u200e',
      '\u202a',
      '\u00ad',
      '\ufeff',
      '\t',
      '\n',
      '\u0000',
      '\u200d',
      '\u{e0041}'
    ]) {
      for (const password of [`palavra${mark}passe`, `${mark}palavra-passe`, `palavra-passe${mark}`]) {
        const checked = check(password)
        assert.ok(!checked.ok, JSON.stringify(password))
        assert.deepEqual(Object.keys(checked.errors), ['password'])
      }
    }
    for (const password of ['uma 👩‍🍳 e um ❤️ no forno', '7️⃣2️⃣9️⃣4️⃣', 'می‌خواهم نان تازه', 'क्‍षमा करें जी'])
      assert.ok(check(password).ok, password)
  })

  test('a new password and its repetition are normalised to NFC', () => {
    const password = 'pão com maçã'
    for (const [first, repeated] of [
      ['NFC', 'NFD'],
      ['NFD', 'NFC'],
      ['NFD', 'NFD']
    ] as const) {
      const form = {
        password: 'x',
        new_password: password.normalize(first),
        new_password_again: password.normalize(repeated)
      }
      const checked = validatePasswordChangeForm(form, { name: 'Ana', email: 'ana@exemplo.pt' })
      assert.ok(checked.ok)
      assert.equal(checked.value.next, password)
    }
    const long = 'pão e maçã; '.repeat(22).slice(0, 256).normalize('NFD')
    assert.ok(checkLogin({ email: 'a@b.pt', password: long }).ok)
    assert.ok(checkSignup({ name: 'A', email: 'a@b.pt', password: long }).ok)
  })
})

describe('API body validation', () => {
  test('reports the violated constraint of each invalid field', async () => {
    const app = Fastify()
    registerSchemaValidation(app)
    const properties = {
      scope: { type: 'string', enum: ['read', 'write'] },
      days: { type: 'integer', minimum: 1, maximum: 9 },
      name: { type: 'string', maxLength: 3 }
    }
    app.post('/', { schema: { body: { type: 'object', properties, required: ['scope'] } } }, () => 'taken')
    app.setErrorHandler(problem => {
      assert.ok(problem instanceof ApiProblem, String(problem))
      return problem.options.fields?.map(({ pointer, error }) => [pointer, error.key, error.params])
    })
    const post = async (payload: object) => (await app.inject({ method: 'POST', url: '/', payload })).body
    assert.equal(await post({ scope: 'read', days: 9, name: 'pão' }), 'taken')
    assert.deepEqual(JSON.parse(await post({ scope: 'all', days: 0, name: 'leite' })), [
      ['/scope', 'problem.field.oneOf', { values: 'read, write' }],
      ['/days', 'problem.field.least', { min: 1 }],
      ['/name', 'field.tooLong', { max: 3 }]
    ])
    assert.deepEqual(JSON.parse(await post({})), [['/scope', 'field.required', null]])
    await app.close()
  })
})
