import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatItems, formatRemarks, parseOrFail } from './parse-helpers.ts'

describe('a text', () => {
  test('is read as one writes items, with its title as the name of the list', () => {
    assert.deepEqual(formatItems(parseOrFail('Lista de compras\n2 kg batatas\n\nLidl:\n- leite\n- [x] pão')), [
      'Lista de compras: 2 kg batatas',
      'Lista de compras: 1 leite @Lidl',
      'Lista de compras: 1 pão @Lidl ✓'
    ])
  })

  test('may have several lists, with shops and notes below their names', () => {
    const file = parseOrFail(
      '# Festa\n\n- [ ] 2 balões\n  > azuis\n\n## Lidl\n\n* [x] bolo\n\n# **Casa**\n\n1. sal\n2. arroz\n'
    )
    assert.deepEqual(formatItems(file), [
      'Festa: 2 balões (azuis)',
      'Festa: 1 bolo @Lidl ✓',
      'Casa: 1 sal',
      'Casa: 1 arroz'
    ])
  })

  test('has headings without an empty line for shops, as one writes them', () => {
    assert.deepEqual(formatItems(parseOrFail('# Lidl\n- leite\n\n# Aldi\n- pão')), [': 1 leite @Lidl', ': 1 pão @Aldi'])
  })

  test('has its name in a first line above bullets, whichever they are; a line among others is an item', () => {
    for (const bullet of ['-', '*', '•', '·', '–', '—', '1.']) {
      assert.deepEqual(formatItems(parseOrFail(`Festa\n${bullet} laranjas\n${bullet} sumo`)), [
        'Festa: 1 laranjas',
        'Festa: 1 sumo'
      ])
    }
    assert.deepEqual(formatItems(parseOrFail('leite\n– pão\nsumo')), [': 1 leite', ': 1 pão', ': 1 sumo'])
  })

  test('is read as assistants write it, and has its headings for shops where they are known', () => {
    const text = 'Aqui está a lista:\n\n**Talho**\n- Frango (2)\n\n**Legumes:**\n* 1 kg cenouras\n'
    assert.deepEqual(formatItems(parseOrFail(text)), [
      'Aqui está a lista: 2 Frango (Talho)',
      'Aqui está a lista: 1 kg cenouras (Legumes)'
    ])
    assert.deepEqual(formatItems(parseOrFail(text, { shops: ['talho'] })), [
      'Aqui está a lista: 2 Frango @Talho',
      'Aqui está a lista: 1 kg cenouras (Legumes)'
    ])
  })

  test('has lines that are no items named by their numbers, and the others read', () => {
    const file = parseOrFail(`leite\n  > gordo\n${'a'.repeat(700)}\n  > desta\npão\n${'b '.repeat(100)}\n`)
    assert.deepEqual(formatItems(file), [': 1 leite (gordo)', ': 1 pão'])
    assert.deepEqual(formatRemarks(file.unread), ['3 field.tooLong', '6 field.tooLong', '4 file.aside'])
  })
})
