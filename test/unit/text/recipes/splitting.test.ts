import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { splitByRecipe } from '../../../../src/text/recipes/splitting.ts'

/** Splits a text that starts with an item, and returns how often its lines were examined. */
function countReads(length: number, isAsideAt: (index: number) => boolean): number {
  let reads = 0
  const lines = Array.from({ length }, (_, index) => {
    const isAside = index > 0 && isAsideAt(index)
    return {
      line: index + 1,
      content: isAside ? 'Serves 4' : '2 eggs',
      indent: 0,
      notes: [],
      startsParagraph: false,
      get isAside() {
        reads += 1
        return isAside
      }
    }
  })
  assert.equal(splitByRecipe(lines).at(-1)?.lastLine, length)
  return reads
}

describe('splitting a long table into recipes', () => {
  for (const [description, isAsideAt] of [
    ['only items', () => false],
    ['servings without items below them', () => true],
    ['servings above each item', (index: number) => index % 2 === 1]
  ] as const) {
    test(`the work is linear in the lines, with ${description}`, () => {
      const [few, many] = [countReads(100, isAsideAt), countReads(400, isAsideAt)]
      assert.ok(few > 0 && many < 5 * few, `${few} reads, and ${many} for four times the lines`)
    })
  }
})
