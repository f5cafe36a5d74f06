import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readEntries } from '../../../src/lists/quick-entry/entries.ts'

/** As in `2000 kg batatas`; `x` before what is ticked. */
const read = (text: string): string[] => {
  const all = readEntries(text)
  assert.ok(all.ok, `${text}: ${JSON.stringify(all)}`)
  return all.entries.map(({ done, thousandths, unit, name }) => `${done ? 'x ' : ''}${thousandths} ${unit} ${name}`)
}

describe('what other programs put before an item', () => {
  test('is taken off whatever the sign, and the amount behind it is read', () => {
    const signs =
      '-|–|—|*|•|·|➤|►|▶|▶️|▸|‣|→|➜|➡️|➔|⇒|■|□|◆|◇|❖|★|☆|⭐|✦|✱|⬤|●|○|⚪|🔴|🟢|🔹|🔸|🔘|👉|➕|§|>|»|①|1️⃣|\uf0b7|\uf0a7|\uf0d8|· \t|o\t|o   |§\t|Ø\t|ü\t|q\t|v\t'
    for (const sign of signs.split('|')) {
      assert.deepEqual(read(`${sign} 2 kg batatas`), ['2000 kg batatas'], sign)
      assert.deepEqual(read(`  ${sign} [x] pão`), ['x 1000  pão'], sign)
    }
  })

  test('is a number, a letter or a stroke only where all lines count', () => {
    const numbers = '1. |1) |(1) |1 - |1 – |1- |1º |1.º |1: |1.|#1. |[1] |a) |A. |1.\t|1.  '
    for (const number of numbers.split('|')) {
      const [first, second] = [number, number.replace('1', '2').replace('a', 'b').replace('A', 'B')]
      assert.deepEqual(
        read(`${first}leite\n${second}${/\s$/.test(number) ? '2 kg ' : ''}arroz`).map(it => it.slice(-5)),
        ['leite', 'arroz']
      )
      if (/\s$/.test(number))
        assert.deepEqual(read(`${first}3 ovos\n${second}2 kg arroz`), ['3000  ovos', '2000 kg arroz'])
    }
    assert.deepEqual(read('3 - leite\n5 - pão'), ['3000  leite', '5000  pão'])
    assert.deepEqual(read('1 - leite\n2 - pão\nmel'), ['1000  leite', '2000  pão', '1000  mel'])
    assert.deepEqual(read('Festa\n1. leite\n2. 3 ovos'), ['1000  Festa', '1000  leite', '3000  ovos'])
    assert.deepEqual(read('1.\nleite\n2.\n3 ovos'), ['1000  leite', '3000  ovos'])
    assert.deepEqual(read('a) leite\npão'), ['1000  a) leite', '1000  pão'])
    assert.deepEqual(read('1.500 kg carne\n2.500 kg peixe'), ['1500 kg carne', '2500 kg peixe'])
  })

  test('may have no space behind it in several lines', () => {
    for (const sign of '-–—*') {
      assert.deepEqual(read(`${sign}leite\n${sign}2 kg arroz`), ['1000  leite', '2000 kg arroz'])
      assert.deepEqual(read(`${sign}leite`), [`1000  ${sign}leite`])
    }
    assert.deepEqual(read('-leite\n-pão\n3 - ovos').at(-1), '3000  ovos')
    assert.deepEqual(read('*Leite* 2 L\n*Pão* x3'), ['2000 l Leite', '3000  Pão'])
  })

  test('is a stroke between lines, which is none', () => {
    assert.deepEqual(read('leite\n-----\npão\n=====\n***\nmel'), ['1000  leite', '1000  pão', '1000  mel'])
  })

  test('is a tick of what one has, but not where each line has one', () => {
    for (const tick of '✅|☑|☑️|✔|✔️|✓'.split('|')) {
      assert.deepEqual(read(`${tick} leite\n${tick} 2 kg batatas`), ['1000  leite', '2000 kg batatas'], tick)
      assert.deepEqual(read(`# Lidl\n- leite ${tick}\n\n# Aldi\n${tick} pão`), ['1000  leite', '1000  pão'], tick)
      assert.deepEqual(read(`1. ${tick} leite\n2. ${tick} pão`), ['1000  leite', '1000  pão'], tick)
      assert.deepEqual(read(`${tick} leite\npão`), ['x 1000  leite', '1000  pão'], tick)
      assert.deepEqual(read(`${tick} leite\n☐ pão`), ['x 1000  leite', '1000  pão'], tick)
      assert.deepEqual(read(`${tick} leite`), ['x 1000  leite'], tick)
    }
    // These say so of each line.
    for (const done of ['- [x] ', '☒ ', '[✓] '])
      assert.deepEqual(read(`${done}leite\n${done}pão`), ['x 1000  leite', 'x 1000  pão'])
    assert.deepEqual(read('~~leite~~\n~~pão~~'), ['x 1000  leite', 'x 1000  pão'])
  })

  test('is no part of a shop above the lines', () => {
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
      const all = readEntries(`${heading}\nleite`)
      assert.deepEqual(all.ok && all.entries.map(({ name, shop }) => [name, shop]), [['leite', 'Lidl']], heading)
    }
  })
})
