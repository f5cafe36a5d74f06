import assert from 'node:assert/strict'
import { test } from 'node:test'
import { detectEmailTypo } from '../../../src/accounts/email-typos.ts'

test('an email that was mistyped is asked about with what was probably meant', () => {
  for (const [entered, suggestion] of [
    ['rui@gmail', 'rui@gmail.com'],
    ['rui@gmial.com', 'rui@gmail.com'],
    ['Rui.Sá@Hotmial.con', 'Rui.Sá@hotmail.com'],
    ['rui@hotmail.co', 'rui@hotmail.com'],
    ['rui@sapo', 'rui@sapo.pt'],
    ['rui@empresa.con', 'rui@empresa.com']
  ] as const) {
    assert.deepEqual(detectEmailTypo(` ${entered}`), { email: entered, suggestion })
  }
})

test('of a domain without a dot that nobody knows it is asked whether something is missing', () => {
  for (const email of ['user@localhost', 'lia@escola']) assert.deepEqual(detectEmailTypo(email), { email })
})

test('an email that may be right is not asked about', () => {
  for (const email of [
    'a@gmail.com',
    'a@yahoo.co.uk',
    'a@empresa.co',
    'a@outlook.pt',
    'a@ymail.com',
    'a@mail.com',
    'ana',
    '@'
  ])
    assert.equal(detectEmailTypo(email), undefined, email)
})
