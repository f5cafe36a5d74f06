import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatImportedItemsForTest, formatImportRemarksForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

describe('text import', () => {
  test('parses lines like quick entry, with the title as the list name', () => {
    assert.deepEqual(
      formatImportedItemsForTest(parseImportFileOrFail('Lista de compras\n2 kg batatas\n\n@Lidl:\n- leite\n- [x] pão')),
      ['Lista de compras: 2 kg batatas', 'Lista de compras: 1 leite @Lidl', 'Lista de compras: 1 pão @Lidl ✓']
    )
  })

  test('parses several lists, with shop headings and notes', () => {
    const file = parseImportFileOrFail(
      '# Festa\n\n- [ ] 2 balões\n  > azuis\n\n@Lidl:\n\n* [x] bolo\n\n# **Casa**\n\n1. sal\n2. arroz\n'
    )
    assert.deepEqual(formatImportedItemsForTest(file), [
      'Festa: 2 balões (azuis)',
      'Festa: 1 bolo @Lidl ✓',
      'Casa: 1 sal',
      'Casa: 1 arroz'
    ])
  })

  test('treats a heading with no blank line after it as a shop', () => {
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('# Lidl\n- leite\n\n# Aldi\n- pão')), [
      ': 1 leite @Lidl',
      ': 1 pão @Aldi'
    ])
  })

  test('treats a plain first line as the list name only if the other lines are bulleted', () => {
    for (const bullet of ['-', '*', '•', '·', '–', '—', '1.']) {
      assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail(`Festa\n${bullet} laranjas\n${bullet} sumo`)), [
        'Festa: 1 laranjas',
        'Festa: 1 sumo'
      ])
    }
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('leite\n– pão\nsumo')), [
      ': 1 leite',
      ': 1 pão',
      ': 1 sumo'
    ])
  })

  test('parses AI assistant output, treating bold headings as shops only if they are known', () => {
    const text = 'Aqui está a lista:\n\n**Talho**\n- Frango (2)\n\n**Legumes:**\n* 1 kg cenouras\n'
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail(text)), [
      'Aqui está a lista: 2 Frango',
      'Aqui está a lista: 1 kg cenouras'
    ])
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail(text, { shops: ['talho'] })), [
      'Aqui está a lista: 2 Frango @Talho',
      'Aqui está a lista: 1 kg cenouras'
    ])
  })

  test('reports invalid lines by number and parses the rest', () => {
    const file = parseImportFileOrFail(`leite\n  > gordo\n${'a'.repeat(700)}\n  > desta\npão\n${'b'.repeat(200)}\n`)
    assert.deepEqual(formatImportedItemsForTest(file), [': 1 leite (gordo)', ': 1 pão'])
    assert.deepEqual(formatImportRemarksForTest(file.unread), ['3 field.tooLong', '4 file.aside', '6 field.tooLong'])
  })
})
