import type { Translations } from '../catalogue.ts'
import type { recipeTexts as pt } from '../pt/recipes.ts'

export const recipeTexts: Translations<typeof pt> = {
  'recipe.get': 'Get the ingredients',
  'recipe.reading': 'Reading the recipe…',
  'recipe.ready': 'Check the ingredients, then press “Add”.',
  'recipe.offline': 'You need a connection to get the ingredients. Try again when you have a signal.',
  'recipe.noResponse': 'carrinho didn’t respond. Try again, or copy the ingredients and paste them into the list.',
  'recipe.ingredients': 'Ingredients',
  'recipe.servings': 'Servings: {servings}',
  'recipe.noServings': 'The text no longer states its servings, so the amounts haven’t changed.',
  'recipe.name': 'Name of the recipe',
  'recipe.untitled': 'Recipe',
  'recipe.keep': 'Keep this recipe',
  'recipe.make': 'Keep as a recipe',
  'recipe.close': 'Don’t add “{title}”',
  'recipe.openLink': 'Open the link',
  'recipe.needsName': 'Give the recipe a name, so that it can be kept.',
  'recipe.tooLong': 'The recipe is too long to be kept.',
  'recipe.tooMuch': 'That is too much to add at once. Uncheck some items.',
  'recipe.sum': '{amount} in all',
  'recipe.listedSum': 'Already on the list: {amount} in all'
}
