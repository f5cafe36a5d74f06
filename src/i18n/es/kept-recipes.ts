import type { Translations } from '../catalogue.ts'
import type { keptRecipeTexts as pt } from '../pt/kept-recipes.ts'

export const keptRecipeTexts: Translations<typeof pt> = {
  'recipes.title': 'Recetas',
  'recipes.lead': 'Todos los miembros de la lista ven estas recetas.',
  'recipes.none': 'Esta lista aún no tiene recetas. Las que se añadan a la lista pueden guardarse aquí.',
  'recipes.all': 'Todas las recetas',
  'recipes.manage': 'Crear o editar',
  'recipes.more': { one: '{count} receta más', other: '{count} recetas más' },
  'recipes.new': 'Nueva receta',
  'recipes.edit': 'Editar la receta',
  'recipes.preview': 'Revisar la receta',
  'recipes.servings': 'Raciones (opcional)',
  'recipes.link': 'Enlace (opcional)',
  'recipes.ingredients.hint': 'Uno por línea, por ejemplo: 200 g de harina',
  'recipes.otherText': 'Esto estaba junto a la receta, y también se añade.',
  'recipes.saved': 'Receta «{title}» guardada.',
  'recipes.deleted': 'Receta «{title}» eliminada. Sus artículos siguen en la lista.',
  'recipes.notFound': 'Esa receta se ha eliminado mientras tanto.',
  'recipes.changed':
    'Alguien ha cambiado esta receta mientras tanto, como se ve abajo. Guarda otra vez para sustituirla por la tuya.',
  'recipes.notInText': 'El texto ya no parece una receta. Revísalo, o pulsa «Añadir».',
  'recipes.invalidServings': 'Escribe un número entero del 1 al {max}.',
  'recipes.invalidLink': 'Escribe un enlace que empiece por https:// o http://.',
  'recipes.tooManyIngredients': 'Escribe como máximo {max} ingredientes, cada uno de hasta {length} caracteres.',
  'list.empty.recipeLink': 'También puedes pegar el enlace de una receta.',
  'list.empty.recipe': 'También puedes pegar los ingredientes de una receta.',
  'list.js.forRecipes': 'para {titles}',
  'doubt.js.mayBeIngredient': 'Se ha leído como el título de la receta. Si es un ingrediente, indica su cantidad.',
  'doubt.js.notScaled': 'Una cantidad de esta línea no ha cambiado con las raciones.',
  'flash.addedForRecipe': {
    one: '{count} artículo añadido para {title}.',
    other: '{count} artículos añadidos para {title}.'
  },
  'flash.notKept': 'No se ha podido guardar {titles}, porque la lista ya tiene {max} recetas. Elimina una primero.',
  'history.recipeKept': 'Guardó la receta «{after}».',
  'history.recipeEdited': 'Editó la receta «{after}».',
  'history.recipeRenamed': 'Cambió el nombre de la receta «{before}» a «{after}».',
  'history.recipeDeleted': 'Eliminó la receta «{before}».',
  'problem.recipes_full': 'Demasiadas recetas',
  'problem.recipes_full.text': 'Una lista puede guardar {max} recetas. Elimina una primero.',
  'problem.recipe_link_taken': 'Enlace ya guardado',
  'problem.recipe_link_taken.text': 'La lista ya tiene otra receta con este enlace.'
}
