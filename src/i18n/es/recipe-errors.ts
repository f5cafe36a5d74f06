import type { Translations } from '../catalogue.ts'
import type { recipeErrorTexts as pt } from '../pt/recipe-errors.ts'

export const recipeErrorTexts: Translations<typeof pt> = {
  'problem.invalid_link': 'Enlace no válido',
  'problem.invalid_link.text':
    'Eso no es un enlace a una página web. Revísalo, o copia los ingredientes y pégalos en la lista.',
  'problem.link_not_allowed': 'Enlace no permitido',
  'problem.link_not_allowed.text':
    'carrinho solo abre enlaces de sitios web públicos. Abre la página, copia los ingredientes y pégalos en la lista.',
  'problem.no_recipe': 'Página sin receta',
  'problem.no_recipe.text':
    'carrinho no ha encontrado ninguna receta en esa página. Si hay una, copia los ingredientes y pégalos en la lista.',
  'problem.recipe_too_long': 'Receta demasiado larga',
  'problem.recipe_too_long.text':
    'La receta tiene más de {max} ingredientes, uno de más de {length} caracteres, o demasiado texto en total. Copia los que necesites y pégalos en la lista.',
  'problem.recipe_limit': 'Demasiados enlaces en una hora',
  'problem.recipe_limit.text':
    'Has pedido muchas recetas en la última hora. Inténtalo más tarde, o copia los ingredientes y pégalos en la lista.',
  'problem.site_refused': 'El sitio ha rechazado la petición',
  'problem.site_refused.text':
    'Ese sitio no deja que carrinho lea la página. Ábrela, copia los ingredientes y pégalos en la lista.',
  'problem.page_not_found': 'El sitio no tiene esa página',
  'problem.page_not_found.text':
    'El sitio dice que esa página no existe. Revisa el enlace, o copia los ingredientes y pégalos en la lista.',
  'problem.site_failed': 'El sitio ha fallado',
  'problem.site_failed.text':
    'No se ha podido obtener la página de ese sitio. Revisa el enlace e inténtalo de nuevo, o copia los ingredientes y pégalos en la lista.',
  'problem.page_too_large': 'Página demasiado grande',
  'problem.page_too_large.text':
    'Esa página es demasiado grande para que carrinho la lea. Ábrela, copia los ingredientes y pégalos en la lista.',
  'problem.site_timeout': 'El sitio no ha respondido a tiempo',
  'problem.site_timeout.text':
    'El sitio ha tardado demasiado en responder. Inténtalo de nuevo, o copia los ingredientes y pégalos en la lista.'
}
