import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'

/** Parses the text and formats each entry as `2000 kg batatas`, with `x` before a ticked one. */
const parse = (text: string): string[] => {
  const result = parseQuickEntryText(text)
  assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
  return result.entries.map(({ done, thousandths, unit, name }) => `${done ? 'x ' : ''}${thousandths} ${unit} ${name}`)
}

describe('list markers in quick entry', () => {
  test('strips any bullet and parses the quantity after it', () => {
    const bullets =
      '-|–|—|*|•|·|➤|►|▶|▶️|▸|‣|→|➜|➡️|➔|⇒|■|□|◆|◇|❖|★|☆|⭐|✦|✱|⬤|●|○|⚪|🔴|🟢|🔹|🔸|🔘|👉|➕|§|>|»|①|1️⃣|\uf0b7|\uf0a7|\uf0d8|· \t|o\t|o   |§\t|Ø\t|ü\t|q\t|v\t'
    for (const bullet of bullets.split('|')) {
      assert.deepEqual(parse(`${bullet} 2 kg batatas`), ['2000 kg batatas'], bullet)
      assert.deepEqual(parse(`  ${bullet} [x] pão`), ['x 1000  pão'], bullet)
    }
  })

  test('strips numbers and letters only if the lines are numbered in sequence', () => {
    const numbers = '1. |1) |(1) |1 - |1 – |1- |1º |1.º |1: |1.|#1. |[1] |a) |A. |1.\t|1.  '
    for (const number of numbers.split('|')) {
      const [first, second] = [number, number.replace('1', '2').replace('a', 'b').replace('A', 'B')]
      assert.deepEqual(
        parse(`${first}leite\n${second}${/\s$/.test(number) ? '2 kg ' : ''}arroz`).map(line => line.slice(-5)),
        ['leite', 'arroz']
      )
      if (/\s$/.test(number))
        assert.deepEqual(parse(`${first}3 ovos\n${second}2 kg arroz`), ['3000  ovos', '2000 kg arroz'])
    }
    assert.deepEqual(parse('3 - leite\n5 - pão'), ['3000  leite', '5000  pão'])
    assert.deepEqual(parse('1 - leite\n2 - pão\nmel'), ['1000  leite', '2000  pão', '1000  mel'])
    assert.deepEqual(parse('Festa\n1. leite\n2. 3 ovos'), ['1000  Festa', '1000  leite', '3000  ovos'])
    assert.deepEqual(parse('1.\nleite\n2.\n3 ovos'), ['1000  leite', '3000  ovos'])
    assert.deepEqual(parse('a) leite\npão'), ['1000  a) leite', '1000  pão'])
    assert.deepEqual(parse('1.500 kg carne\n2.500 kg peixe'), ['1500 kg carne', '2500 kg peixe'])
  })

  test('strips a bullet without a space only if several lines have it', () => {
    for (const bullet of '-–—*') {
      assert.deepEqual(parse(`${bullet}leite\n${bullet}2 kg arroz`), ['1000  leite', '2000 kg arroz'])
      assert.deepEqual(parse(`${bullet}leite`), [`1000  ${bullet}leite`])
    }
    assert.deepEqual(parse('-leite\n-pão\n3 - ovos').at(-1), '3000  ovos')
    assert.deepEqual(parse('*Leite* 2 L\n*Pão* x3'), ['2000 l Leite', '3000  Pão'])
  })

  test('ignores horizontal rules', () => {
    assert.deepEqual(parse('leite\n-----\npão\n=====\n***\nmel'), ['1000  leite', '1000  pão', '1000  mel'])
  })

  test('treats a check mark as ticked, unless every line has one', () => {
    for (const tick of '✅|☑|☑️|✔|✔️|✓'.split('|')) {
      assert.deepEqual(parse(`${tick} leite\n${tick} 2 kg batatas`), ['1000  leite', '2000 kg batatas'], tick)
      assert.deepEqual(parse(`# Lidl\n- leite ${tick}\n\n# Aldi\n${tick} pão`), ['1000  leite', '1000  pão'], tick)
      assert.deepEqual(parse(`1. ${tick} leite\n2. ${tick} pão`), ['1000  leite', '1000  pão'], tick)
      assert.deepEqual(parse(`${tick} leite\npão`), ['x 1000  leite', '1000  pão'], tick)
      assert.deepEqual(parse(`${tick} leite\n☐ pão`), ['x 1000  leite', '1000  pão'], tick)
      assert.deepEqual(parse(`${tick} leite`), ['x 1000  leite'], tick)
    }
    // These markers mean ticked even when every line has one.
    for (const done of ['- [x] ', '☒ ', '[✓] '])
      assert.deepEqual(parse(`${done}leite\n${done}pão`), ['x 1000  leite', 'x 1000  pão'])
    assert.deepEqual(parse('~~leite~~\n~~pão~~'), ['x 1000  leite', 'x 1000  pão'])
  })

  test('strips markers and emphasis from a shop heading', () => {
    for (const heading of [
      '*Lidl:*',
      '**Lidl**:',
      '➤ Lidl:',
      '# **Lidl**',
      '1️⃣ Lidl:',
      '_Lidl_:',
      '--- Lidl ---',
      '=== Lidl ===',
      'Lidl：'
    ]) {
      const result = parseQuickEntryText(`${heading}\nleite`, { shops: ['Lidl'] })
      assert.deepEqual(result.ok && result.entries.map(({ name, shop }) => [name, shop]), [['leite', 'Lidl']], heading)
    }
  })
})
