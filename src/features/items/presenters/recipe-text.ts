// Writes a recipe from a web page as text for the add field, so that it is read like a pasted one.

import type { TranslateFunction } from '../../../i18n/index.ts'
import { stripBulletsAndCheckboxes } from '../../../lists/quick-entry/bullets-and-checkboxes.ts'
import { classifyHeading, parseHeadingMarks } from '../../../lists/quick-entry/headings.ts'
import { findMoney } from '../../../lists/quick-entry/money.ts'
import type { Recipe } from '../../../recipes/recipe.ts'

/** Removes what a page does not mean as we would read it: check marks, the at sign of a shop, and prices. */
function removeOwnNotations(ingredient: string): string {
  const { text } = stripBulletsAndCheckboxes(ingredient)
  return findMoney(text)
    .reduceRight((rest, { start, end }) => rest.slice(0, start) + rest.slice(end), text)
    .replace(/\([\s*,]*\)|(?:^| )@+/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
}

function formatIngredient(ingredient: string, isLast: boolean, t: TranslateFunction): string {
  // Sites join the fields of `1 14-ounce can` with a space.
  const text = removeOwnNotations(ingredient).replace(/(\d-) (?=\p{L})/u, '$1')
  const heading = parseHeadingMarks(text)
  // The bullet keeps a line with commas from being split, or read as a table's row.
  if (!heading || isLast || /^[\d¼-¾⅐-⅞]/.test(text)) return `- ${heading?.text ?? text}`
  // Any other heading would become a shop, an aisle or a note of all lines below it.
  const isSection = classifyHeading(heading).kind === 'section'
  return isSection ? `${heading.text}:` : `${t('recipe.ingredients')} (${heading.text}):`
}

export function formatRecipeAsText({ title, servings, ingredients }: Recipe, t: TranslateFunction): string {
  return [
    ...(title ? [`# ${title}`] : []),
    ...(servings ? [t('recipe.servings', { servings })] : []),
    `${t('recipe.ingredients')}:`,
    ...ingredients.map((ingredient, index) => formatIngredient(ingredient, index === ingredients.length - 1, t))
  ].join('\n')
}
