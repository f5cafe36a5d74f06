import assert from 'node:assert/strict'
import { test } from 'node:test'
import { detectEmailTypo } from '../../../src/shared/email-typos.ts'

test('detectEmailTypo suggests a correction for a misspelt domain', () => {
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

test('detectEmailTypo flags an unknown domain without a dot, with no suggestion', () => {
  for (const email of ['user@localhost', 'lia@escola']) assert.deepEqual(detectEmailTypo(email), { email })
})

test('detectEmailTypo returns undefined for plausible addresses and for text that is not an address', () => {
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
