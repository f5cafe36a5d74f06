import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import mysql from 'mysql2'
import { escapeIfLongText } from '../../../src/store/drivers/mysql-long-texts.ts'

describe('a long text in a MariaDB statement', () => {
  test('is escaped as the driver escapes it, wherever a chunk ends', () => {
    const text = `🥑'"\\\n\0?--é`.repeat(20_000)
    const format = (value: unknown) => mysql.format('select ?, ?', [value as string, 1], true)
    assert.ok(format(escapeIfLongText(text, 2 ** 24)) === format(text))
  })

  test('is rejected if it exceeds the packet size once it is escaped', () => {
    escapeIfLongText('a'.repeat(60_000), 100_000)
    for (const character of '"é')
      assert.throws(() => escapeIfLongText(character.repeat(60_000), 100_000), { code: 'too_large' })
  })

  test('is rejected if it exceeds a mediumtext column, whatever the packet size', () => {
    assert.throws(() => escapeIfLongText('a'.repeat(2 ** 24), 2 ** 30), { code: 'too_large' })
  })
})
