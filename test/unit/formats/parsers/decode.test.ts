import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { decodeImportFileToText } from '../../../../src/formats/parsers/decode.ts'
import { MAX_IMPORT_BYTES } from '../../../../src/model/limits.ts'

const text = 'Artigo;Preço\r\nPão;1 €\r\nAçúcar “fino”;2 €'
const swapBytes = (bytes: Buffer) => Buffer.from(bytes).swap16()
const utf16 = Buffer.from(text, 'utf16le')

describe('decodeImportFileToText', () => {
  test('decodes UTF-8 and UTF-16, with or without a BOM, and Windows-1252', async () => {
    const windows = Buffer.from(
      text.replace(/[€“”]/g, char => ({ '€': '\x80', '“': '\x93', '”': '\x94' })[char] ?? ''),
      'latin1'
    )
    for (const [name, bytes] of Object.entries({
      'UTF-8': Buffer.from(text),
      'UTF-8 with BOM': Buffer.from(`\ufeff${text}`),
      'UTF-16LE with BOM': Buffer.concat([Buffer.from([0xff, 0xfe]), utf16]),
      'UTF-16BE with BOM': Buffer.concat([Buffer.from([0xfe, 0xff]), swapBytes(utf16)]),
      'UTF-16LE': utf16,
      'UTF-16BE': swapBytes(utf16),
      'Windows-1252': windows
    })) {
      assert.deepEqual(await decodeImportFileToText(bytes), { status: 'decoded', text }, name)
    }
  })

  test("decodes Excel's MS-DOS and Mac encodings, and UTF-8 with a stray byte", async () => {
    const decodeBytes = (bytes: string) => decodeImportFileToText(Buffer.from(bytes, 'latin1'))
    assert.deepEqual(await decodeBytes('P\xc6o;A\x87\xa3car;Caf\x82'), { status: 'decoded', text: 'Pão;Açúcar;Café' })
    assert.deepEqual(await decodeBytes('P\x8bo;A\x8d\x9ccar;Caf\x8e'), { status: 'decoded', text: 'Pão;Açúcar;Café' })
    assert.deepEqual(await decodeImportFileToText(Buffer.concat([Buffer.from('Pão;Açúcar;'), Buffer.from([0xe9])])), {
      status: 'decoded',
      text: 'Pão;Açúcar;\ufffd'
    })
  })

  test('rejects binary, empty and oversized files with a specific reason', async () => {
    for (const [key, magicBytes] of Object.entries({
      'file.pdf': '%PDF-1.7\n',
      'file.picture': '\x89PNG\r\n\x1a\n',
      'file.sheet': '\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1',
      'file.zip': 'PK\x03\x04\x14\0\0\0\0\0lista.txt',
      'file.unknown': '\x7fELF\x02\x01\x01\0\0\0'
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
