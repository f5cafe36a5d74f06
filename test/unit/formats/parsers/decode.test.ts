import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { decodeImportFileToText } from '../../../../src/formats/parsers/decode.ts'
import { MAX_IMPORT_BYTES } from '../../../../src/model/limits.ts'

const text = 'Artigo;Preço\r\nPão;1 €\r\nAçúcar “fino”;2 €'

describe('decodeImportFileToText', () => {
  test('decodes UTF-8, with or without a byte order mark', async () => {
    for (const mark of ['', '\ufeff'])
      assert.deepEqual(await decodeImportFileToText(Buffer.from(mark + text)), { status: 'decoded', text })
  })

  for (const [name, bytes] of Object.entries({
    'Windows-1252': Buffer.from('P\xe3o;1 \x80', 'latin1'),
    'UTF-8 with one invalid byte': Buffer.concat([Buffer.from(text), Buffer.from([0xe9])]),
    'UTF-16 with a byte order mark': Buffer.from(`\ufeff${text}`, 'utf16le'),
    'UTF-16LE whose bytes are valid UTF-8': Buffer.from('milk\r\nrice', 'utf16le'),
    'UTF-16BE whose bytes are valid UTF-8': Buffer.from('milk\r\nrice', 'utf16le').swap16()
  })) {
    test(`rejects ${name} as not UTF-8`, async () => {
      assert.deepEqual(await decodeImportFileToText(bytes), { status: 'rejected', why: { key: 'file.notUtf8' } })
    })
  }

  test('decodes a short UTF-8 file with a stray control character', async () => {
    assert.deepEqual(await decodeImportFileToText(Buffer.from(`${text}\0`)), { status: 'decoded', text: `${text}\0` })
  })

  test('rejects binary, empty and oversized files with a specific reason', async () => {
    for (const [key, magicBytes] of Object.entries({
      'file.pdf': '%PDF-1.7\n',
      'file.picture': '\x89PNG\r\n\x1a\n',
      'file.sheet': '\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1',
      'file.zip': 'PK\x03\x04\x14\0\0\0\0\0lista.txt',
      'file.notUtf8': '\x7fELF\x02\x01\x01\0\0\0'
    })) {
      assert.deepEqual(await decodeImportFileToText(Buffer.from(magicBytes, 'latin1')), {
        status: 'rejected',
        why: { key }
      })
    }
    assert.deepEqual(await decodeImportFileToText(Buffer.from('')), { status: 'rejected', why: { key: 'file.empty' } })
    assert.deepEqual(await decodeImportFileToText(Buffer.alloc(MAX_IMPORT_BYTES + 1, 'a')), {
      status: 'rejected',
      why: { key: 'file.tooLarge', params: { max: 5 } }
    })
  })
})
