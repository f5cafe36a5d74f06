import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import type { Message } from '../../src/i18n/catalogue.ts'
import { en } from '../../src/i18n/en.ts'
import { es } from '../../src/i18n/es.ts'
import { pt } from '../../src/i18n/pt.ts'
import { root } from '../helper.ts'

test('a text’s key is one feature’s alone: another’s text would stand in its place', () => {
  const files = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).filter(path =>
    path.endsWith('.pt.ts')
  )
  const keys = files.flatMap(path =>
    [...readFileSync(join(root, 'src', path), 'utf8').matchAll(/^ {2}'?([\w.-]+)'?:/gm)].map(([, key]) => key)
  )
  assert.ok(files.length > 5)
  assert.deepEqual(
    keys.filter((key, index) => keys.indexOf(key) !== index),
    []
  )
  assert.deepEqual(keys.sort(), Object.keys(pt).sort())
})

const wordings = (message: Message): string[] =>
  typeof message === 'string' ? [message] : [message.one, message.other]

test('a text has the same parameters in each language', () => {
  const params = (message: Message) =>
    [
      ...new Set(
        wordings(message)
          .join()
          .match(/\{\w+\}/g)
      )
    ]
      .sort()
      .join()
  for (const [key, message] of Object.entries(pt)) {
    for (const other of [en, es]) assert.equal(params(other[key as keyof typeof pt]), params(message), key)
  }
})

test('one thing has one word, and Spanish says tú', () => {
  // Each with the word that the site has instead.
  const elsewhere: [texts: Record<string, Message>, words: Record<string, RegExp>][] = [
    [pt, { adicionar: /\bjunt(ar|e|ou|a)\b/i, anular: /desfa[zç]/i, guardar: /\bgrav/i, navegador: /browser/i }],
    [en, { 'sign in': /\blog(ged)? (in|out)\b/i, email: /e-mail/i, archive: /put away/i }],
    [
      es,
      {
        dispositivo: /aparato/i,
        tú: /\b(usted|escriba|envíe\w*|pulse|elija|espere|vuelva|inténtelo|pruebe|revise|pida)\b/i
      }
    ]
  ]
  for (const [texts, words] of elsewhere) {
    for (const [word, other] of Object.entries(words)) {
      const found = Object.values(texts).flatMap(wordings)
      assert.deepEqual(
        found.filter(text => other.test(text)),
        [],
        word
      )
    }
  }
})
