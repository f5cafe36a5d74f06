import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'

function parse(text: string): { items: string[]; left: string[] } {
  const result = parseQuickEntryText(text)
  assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
  const items = result.entries.map(({ thousandths, unit, name, shop }) =>
    [thousandths / 1000, unit, name, shop].filter(Boolean).join(' ')
  )
  return { items, left: result.ignored }
}

describe('chat messages pasted into quick entry', () => {
  test('strips the sender and timestamp in every known format', () => {
    for (const stamp of [
      // Copied from WhatsApp, in the browser and on phones, with different date orders.
      '[10:33, 18/12/2026] #: ',
      '[10:33 AM, 12/18/2026] #: ',
      '[10:33, 18.12.2026] #: ',
      '[18/12, 10:33] #: ',
      '[18/12, 10:33 am] #: ',
      // Exported from an iPhone.
      '[18/12/2026, 10:33:05] #: ',
      '[18/12/26 10:33:05] #: ',
      '\u200e[18/12/26, 10:33:05] #: ',
      '[12/18/26, 10:33:05\u202fAM] #: ',
      '[18/12/26, 10:33:05 a.\u00a0m.] #: ',
      '[18.12.2026 klo 10.33.05] #: ',
      // Exported from Android.
      '18/12/2026, 10:33 - #: ',
      '18/12/26 10:33 - #: ',
      '18/12/26 às 10:33 - #: ',
      '18/12/26, 10:33 a.\u00a0m. - #: ',
      '12/18/26, 10:33\u202fAM - #: ',
      '18.12.26, 10:33 - #: ',
      '2026-12-18, 10:33 - #: ',
      '18 de dez. de 2026 10:33 - #: ',
      'Dec 18, 2026, 10:33\u202fAM - #: ',
      // Others.
      '[10:33] <#> ',
      '#, [18/12/2026 10:33]\n',
      '#, [18.12.26 10:33]\n',
      '#, [Dec 18, 2026 at 10:33:05 AM]:\n',
      '# — 18/12/2026 10:33\n',
      '# — Hoje às 10:33\n',
      '[10:33] #\n'
    ]) {
      const [ana, rui] = ['Ana', '+351 912 345 678'].map(name => stamp.replace('#', name))
      assert.deepEqual(
        parse(`${ana}2 kg batatas\nleite @Lidl\n\n${rui}- pão: 2\n`),
        { items: ['2 kg batatas', '1 leite Lidl', '2 pão'], left: ['Ana', '+351 912 345 678'] },
        stamp
      )
    }
    assert.deepEqual(parse('[10:33, 18/12/2026] Ana: 2 kg batatas'), { items: ['2 kg batatas'], left: ['Ana'] })
    assert.deepEqual(parse('[10:33, 18/12/2026] Ana: @Lidl:\nleite'), { items: ['1 leite Lidl'], left: ['Ana'] })
  })

  test("skips the chat app's system messages", () => {
    const { items, left } = parse(
      [
        '18/12/2026, 10:30 - As mensagens e as chamadas são encriptadas ponto a ponto.',
        '18/12/2026, 10:31 - Ana: <Ficheiro não revelado>',
        '18/12/2026, 10:32 - Ana: IMG-20261218-WA0001.jpg (ficheiro anexado)',
        '18/12/2026, 10:33 - Ana: leite <Esta mensagem foi editada>',
        '18/12/2026, 10:34 - Ana: Esta mensagem foi apagada',
        '[18/12/2026, 10:35:01] Ana: \u200eimagem omitida',
        '[18/12/2026, 10:36:01] Ana: pão'
      ].join('\n')
    )
    assert.deepEqual(items, ['1 leite', '1 pão'])
    assert.deepEqual(left, [
      'As mensagens e as chamadas são encriptadas ponto a ponto.',
      'Ana',
      '<Ficheiro não revelado>',
      'IMG-20261218-WA0001.jpg (ficheiro anexado)',
      '<Esta mensagem foi editada>',
      'Esta mensagem foi apagada',
      'imagem omitida'
    ])
  })

  test('does not treat a line as a chat message unless it has both a time and a sender', () => {
    for (const name of ['[leite] bom', 'jantar — 20:30', 'missa 10:30', '18/12/2026 bolo', '[10:33] leite']) {
      assert.deepEqual(parse(name), { items: [`1 ${name.replace('[10:33] ', '')}`], left: [] })
    }
  })
})
