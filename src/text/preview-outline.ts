import type { QuickEntryParseResult } from './entries.ts'
import type { OutlineLine } from './markup/remarks.ts'
import { isInRecipe, type TextRecipe } from './recipes/splitting.ts'

/**
 * Divides the lines that are no items into the headings that apply to items, and what is left out. A recipe's servings
 * are neither, because a preview has a control for them.
 */
export function splitOutline(
  { outline, ignored }: Pick<QuickEntryParseResult & { ok: true }, 'outline' | 'ignored'>,
  recipes: readonly TextRecipe[]
): Record<'headings' | 'leftOut', OutlineLine[]> {
  const headings: OutlineLine[] = []
  const leftOut: OutlineLine[] = []
  for (const candidate of outline) {
    const { kind, text, line } = candidate
    const recipe = recipes.find(range => isInRecipe(candidate, range))
    if (kind === 'title' && recipe?.title) headings.push({ ...candidate, text: recipe.title })
    else if (kind === 'aisle' || ((kind === 'shop' || kind === 'label') && !ignored.includes(text)))
      headings.push(candidate)
    else if (text !== '' && line !== recipe?.servings?.line) leftOut.push(candidate)
  }
  return { headings, leftOut }
}
