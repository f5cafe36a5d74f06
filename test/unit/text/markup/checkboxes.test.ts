import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { assertQuickEntryParsesTo, getQuickEntryErrorsOrFail, parseQuickEntryOrFail } from '../entry-helpers.ts'

test('strips checkboxes in any notation and keeps their ticked state', () => {
  const ticked =
    '[x] leite|[X] leite|[ x ] leite|[✓] leite|[✔️] leite|- [x] leite|* [X] leite|• [x] leite|1. [x] leite|(x) leite|☑ leite|☑️ leite|' +
    '☒ leite|✓ leite|✔ leite|✔︎ leite|✅ leite|✅leite|- ✓ leite|🗹 leite|~~leite~~|- ~~leite~~|~leite~|leite ✅|leite ✔️|- [ ] leite ✅|☑ 1. leite'
  const unticked =
    '[ ] leite|[] leite|[\u00a0] leite|- [ ] leite|+ [ ] leite|• [ ] leite|( ) leite|☐ leite|☐leite|□ leite|◻️ leite|⬜ leite|' +
    '○ leite|◯ leite|❏ leite|🔲 leite|- ☐ leite|•leite|◦ leite|▪ leite|▪️ leite|● leite|⁃ leite|o\tleite|- leite|– leite'
  for (const [lines, done] of [
    [ticked, true],
    [unticked, false]
  ] as const) {
    for (const line of lines.split('|')) {
      // Numbers are stripped only from lines that are numbered in sequence.
      const [entry] = parseQuickEntryOrFail(/1\./.test(line) ? `${line}\n2. pão` : line)
      assert.deepEqual([entry?.name, entry?.done], ['leite', done], line)
    }
  }
  assertQuickEntryParsesTo('- [x] 2 kg laranjas @Lidl', '2 kg|laranjas|Lidl')
  assert.deepEqual(getQuickEntryErrorsOrFail('- [ ]\n☐\n✓\n•'), ['1 field.required'])
})

test('parses a checkbox before or after the shop', () => {
  const ticked =
    '@Lidl: [x] leite|@Lidl: ☑ leite|@Lidl: ✓leite|@Lidl: - [x] leite|@Lidl: ~~leite~~|@Lidl: leite ✅|[x] @Lidl: leite|- [x] @Lidl: leite|' +
    '@Lidl [x] leite|@Lidl ☑ leite|- @Lidl: [X] leite|@Lidl @Lidl: [x] leite|leite ✓ @Lidl|~~leite~~ @Lidl|~~leite @Lidl~~|[x] leite @Lidl'
  const unticked =
    '@Lidl: [ ] leite|@Lidl: ☐ leite|@Lidl: - leite|@Lidl: - [ ] leite|@Lidl [ ] leite|@Lidl ☐ leite|[ ] @Lidl: leite'
  for (const [lines, done] of [
    [ticked, true],
    [unticked, false]
  ] as const) {
    for (const line of lines.split('|')) {
      const [entry] = parseQuickEntryOrFail(line)
      assert.deepEqual([entry?.name, entry?.shop, entry?.done], ['leite', 'Lidl', done], line)
    }
  }
  assertQuickEntryParsesTo(
    '@Pingo Doce: [x] 2 kg laranjas\n@Pingo Doce [x] 3x leite',
    '2 kg|laranjas|Pingo Doce',
    '3|leite|Pingo Doce'
  )
  const known = parseQuickEntryText('@Lidl [x] pão\n@Lidl - pão', { shops: ['Lidl'] })
  assert.ok(known.ok)
  assert.deepEqual(
    known.entries.map(({ name, shop, done }) => [name, shop, done]),
    [
      ['pão', 'Lidl', true],
      ['pão', 'Lidl', false]
    ]
  )
  assert.deepEqual(getQuickEntryErrorsOrFail('@Lidl: [x]\n@Lidl: -\n@Lidl ☐\n@Lidl [x]'), [
    '1 quick.onlyShop',
    '2 quick.onlyShop',
    '3 quick.onlyShop',
    '4 quick.onlyShop'
  ])
  for (const line of ['@Lidl: [x]leite', '@Lidl: [x](leite)']) {
    const [entry] = parseQuickEntryOrFail(line)
    assert.deepEqual([entry?.name, entry?.done], [line.slice(7), false])
  }
})

test('keeps text that only looks like a checkbox', () => {
  for (const name of ['[x]leite', '[leite]', '(leite)', 'X leite', '[x](leite)', 'o leite', '❌ leite']) {
    const [entry] = parseQuickEntryOrFail(name)
    assert.deepEqual([entry?.name, entry?.done], [name, false], name)
  }
})
