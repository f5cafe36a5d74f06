import type { Translations } from '../catalogue.ts'
import type { recipeTexts as pt } from '../pt/recipes.ts'

export const recipeTexts: Translations<typeof pt> = {
  'recipe.get': 'Obtener los ingredientes',
  'recipe.reading': 'Leyendo la receta…',
  'recipe.ready': 'Revisa los ingredientes y pulsa «Añadir».',
  'recipe.offline': 'Para obtener los ingredientes hace falta conexión. Inténtalo de nuevo cuando tengas cobertura.',
  'recipe.noResponse': 'carrinho no ha respondido. Inténtalo de nuevo, o copia los ingredientes y pégalos en la lista.',
  'recipe.ingredients': 'Ingredientes',
  'recipe.servings': 'Raciones: {servings}',
  'recipe.noServings': 'El texto ya no indica las raciones, así que las cantidades no han cambiado.',
  'recipe.name': 'Nombre de la receta',
  'recipe.untitled': 'Receta',
  'recipe.keep': 'Guardar esta receta',
  'recipe.make': 'Guardar como receta',
  'recipe.close': 'No añadir «{title}»',
  'recipe.openLink': 'Abrir el enlace',
  'recipe.needsName': 'Ponle un nombre a la receta para guardarla.',
  'recipe.tooLong': 'La receta es demasiado larga para guardarla.',
  'recipe.tooMuch': 'Es demasiado para añadirlo de una vez. Desmarca algunos artículos.',
  'recipe.sum': '{amount} en total',
  'recipe.listedSum': 'Ya está en la lista: {amount} en total'
}
