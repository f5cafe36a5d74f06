/**
 * `npm run bench -- recipe-weeks FILE`: adds the recipes of each week to an empty list, and counts the products with
 * several rows, and the rows with several products. FILE is JSON in the form of `Week`, and is not in the repository.
 */

import { readFileSync } from 'node:fs'
import { toContent } from '../src/lists/items/add/complete.ts'
import { mergeAdditions } from '../src/lists/items/merge.ts'
import { toNewItem } from '../src/lists/items/service.ts'
import { toIngredientFields } from '../src/model/recipes/adding.ts'
import { groupBy } from '../src/shared/group-by.ts'
import { guessPriceBasis } from '../src/text/prices/packs.ts'
import { readIngredients } from '../src/text/recipes/ingredients.ts'
import { isInEveryKitchen } from '../src/text/recipes/staples.ts'
import { recordBenchResult } from './results.ts'

const MAX_SPLIT_PERCENT = 20

interface Week {
  language: string
  /** `products` has the label of each line: a product, several, or null. */
  recipes: { title: string; lines: string[]; products: (string | string[] | null)[] }[]
}

/** Returns each ingredient that a preview would check, with its label and its row. */
function addWeek({ language, recipes }: Week, addsStaples: boolean) {
  const lines = recipes.flatMap(({ title, lines, products }) =>
    readIngredients(lines, language).entries.flatMap((entry, _, entries) => {
      const position = entries.filter(({ line }) => line === entry.line).indexOf(entry)
      const product = [products[entry.line]].flat()[position]
      if (!product || (!addsStaples && isInEveryKitchen(entry, language))) return []
      const item = { ...toNewItem(entry), ...toIngredientFields(title, true) }
      return { ...item, content: toContent(item), product }
    })
  )
  const targets = mergeAdditions([], lines, { language, mode: 'report', findPriceBasis: guessPriceBasis })
  return lines.map(({ product }, index) => ({ product, row: targets[index]?.row }))
}

export function benchmarkRecipeWeeks(file: string): void {
  const weeks: Week[] = JSON.parse(readFileSync(file, 'utf8'))
  for (const addsStaples of [false, true]) {
    const added = weeks.map(week => addWeek(week, addsStaples))
    const repeated = added
      .flatMap(lines => [...groupBy(lines, ({ product }) => product).values()])
      .filter(lines => lines.length > 1)
    const split = repeated.filter(lines => new Set(lines.map(({ row }) => row)).size > 1)
    const rows = added.flatMap(lines => [...groupBy(lines, ({ row }) => row).values()])
    const mixed = rows.filter(lines => new Set(lines.map(({ product }) => product)).size > 1)
    if (addsStaples)
      for (const lines of [...split, ...mixed])
        console.log([...new Set(lines.map(({ product, row }) => `${product}: ${row?.content.name}`))].join(' | '))
    recordBenchResult(
      `${weeks.length} weeks, ${addsStaples ? 'with' : 'without'} water and seasoning: products with several rows; rows with several products`,
      `${split.length} of ${repeated.length} repeated; ${mixed.length} of ${rows.length}`,
      `≤ ${MAX_SPLIT_PERCENT} %; 0`,
      100 * split.length <= MAX_SPLIT_PERCENT * repeated.length && mixed.length === 0
    )
  }
}
