import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePastedText } from '../../../../src/formats/parsers/pasted-text.ts'
import { SUPPORTED_LANGUAGES } from '../../../../src/i18n/index.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { formatListAsText } from '../../../../src/text/exports/format.ts'
import { mayBeTable } from '../../../../src/text/table-hint.ts'
import { serializeListsForExport } from '../../../helper/export-text.ts'
import { getQuickEntryErrorsOrFail } from '../../text/entry-helpers.ts'
import { parseImportFileOrFail } from '../parse-helpers.ts'

function paste(text: string, shops: string[] = []) {
  const parsed = parsePastedText(text, { shops })
  assert.ok(parsed.ok, text)
  return parsed
}

function assertNames(text: string, expected: string[]): void {
  for (const items of [paste(text).entries, parseImportFileOrFail(text).lists.flatMap(list => list.items)])
    assert.deepEqual(
      items.map(({ name, done }) => (done ? `✓ ${name}` : name)),
      expected,
      text
    )
}

function assertDoubtedShops(text: string, expected: string[], shops: string[] = []): void {
  for (const { doubts } of [paste(text, shops), parseImportFileOrFail(text, { shops })])
    assert.deepEqual(
      doubts.flatMap(doubt => (doubt.why.key === 'doubt.js.newShop' ? doubt.text : [])),
      expected,
      text
    )
}

const ITEM = { name: 'tea', thousandths: 1000, unit: '', shop: 'Zé', note: '', done: false }

test('a harmless line is left out of a paste, and reported', () => {
  const link = `https://example.org/${'a'.repeat(200)}`
  const prose = 'We had this on holiday, and liked it. '.repeat(20)
  const headings = ['Tuesday:', '## Terça', '--- Miércoles ---', '@Lidl:', '@Lidl', '- @Pingo Doce', 'Thanks:']
  for (const line of [...headings, '" "', link, `- ${link.repeat(4)}`, prose, '='.repeat(700)]) {
    const text = `rice\nleeks\n${line}`
    assertNames(text, ['rice', 'leeks'])
    assert.equal(paste(text).ignored.length, 1, line)
  }
  assert.deepEqual(paste('Monday:\nrice\nTuesday:\nWednesday:\nleeks').ignored, ['Tuesday'])
})

test('an invalid line that may name an item rejects a paste', () => {
  for (const line of ['@Lidl pão', 'leite 1,299€', 'milk, eggs, '.repeat(60)])
    assert.match(getQuickEntryErrorsOrFail(`rice\n${line}`).join(), /^2 /)
})

test('markup is removed alike by an import, a paste and a browser', () => {
  const cases: Record<string, string[]> = {
    '---\r\ntags: [home,food]\r\n---\r\n- milk\r\n- rice': ['milk', 'rice'],
    '```markdown\n- milk\n```': ['milk'],
    '<p>tea £2\n<p>jam £3\n<p>Total: £5': ['tea', 'jam'],
    '<ul>\n  <li>tea £2</li>\n  <li><b>Total:</b> £2</li>\n</ul>': ['tea'],
    '<ul><li>pan</li><li><s>sal</s></li></ul>': ['pan', '✓ sal'],
    '<h2>Dairy</h2>\nmilk<br>butter<BR/>': ['milk', 'butter'],
    'p&atilde;o\nM&amp;Ms\n2&nbsp;pi&#241;as\ncaf&#xe9;': ['pão', 'M&Ms', 'piñas', 'café'],
    '<span\n style="a:b;c:d;e:1">- tea</span>\n<input type="checkbox" checked> jam': ['tea', '✓ jam'],
    '<!-- old:\nrice -->\n<style>p { color: red }</style>\ntea': ['tea'],
    'cable <3m>\nt-shirt <S>\n"<b>x</b>"\nH&M socks': ['cable <3m>', 't-shirt <S>', '<b>x</b>', 'H&M socks'],
    '<b>milk</b>': ['<b>milk</b>']
  }
  for (const [text, names] of Object.entries(cases)) {
    assertNames(text, names)
    assert.equal(mayBeTable(text), false, text)
    assert.deepEqual(parseQuickEntryText(text), paste(text))
  }
  assertNames('---\ntags: a\n---\n| Item | Qty |\n|--|--|\n| <b>oat</b><br>milk | 2 |', ['oat milk'])
})

test('front matter and comments are reported, and the lines keep their numbers', () => {
  const { ignored, entries } = paste('---\ntitle: Week\ntags: home\n---\n<!-- a\nb -->\ntea<br>jam\nrice')
  assert.deepEqual(ignored, ['Week', 'tags: home', '<!-- a b -->'])
  assert.deepEqual(
    entries.map(({ line }) => line),
    [7, 7, 8]
  )
})

test('tags and entities stay in our exports and sent lists', () => {
  const names = ['<b>milk</b>', 'a<br>b', 'M&amp;Ms', '<!-- x -->']
  const items = names.map(name => ({ ...ITEM, name }))
  for (const language of SUPPORTED_LANGUAGES) {
    assertNames(formatListAsText(items, language), names)
    for (const format of ['md', 'csv'] as const)
      assertNames(serializeListsForExport([{ name: 'Casa', isTemplate: false, items }], format, language), names)
  }
})

test('a pasted export keeps its aisles, and loses its escapes', () => {
  const [entry] = paste('# Casa\n\n## A\\*B\n\n- [ ] rolls — *Frozen*').entries
  assert.deepEqual([entry?.name, entry?.shop, entry?.aisle], ['rolls', 'A*B', 'frozen'])
})

test('a recipe with tags keeps its servings and amounts', () => {
  const { entries, recipes } = paste('<p>Serves 2</p>\n<b>200 g</b> flour<br>2 eggs')
  assert.deepEqual([recipes?.[0]?.servings?.count, entries.map(({ thousandths }) => thousandths)], [2, [200_000, 2000]])
})

test('an unknown heading that becomes a shop is a doubt', () => {
  assertDoubtedShops('# Birthday party\n- candles\n- 2 l lemonade', ['Birthday party'])
  assertDoubtedShops('# Semana\n\n## Lunes\n\n- [ ] pan\n\n## Lidl\n\n- [ ] sal', ['Lunes'], ['lidl'])
  assertDoubtedShops('@Zé:\n- sal', [])
})

test('an export with one of our marks raises no doubt about its shops', () => {
  for (const language of SUPPORTED_LANGUAGES)
    for (const mark of [{ currency: 'EUR' }, { isTemplate: true }, { items: [{ ...ITEM, aisle: 'baby' }] }]) {
      const list = { name: 'Casa', isTemplate: false, items: [ITEM], ...mark }
      assertDoubtedShops(serializeListsForExport([list], 'md', language), [])
    }
})
