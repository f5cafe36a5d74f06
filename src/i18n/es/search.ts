import type { Translations } from '../catalogue.ts'
import type { searchTexts as pt } from '../pt/search.ts'

export const searchTexts: Translations<typeof pt> = {
  'search.title': 'Buscar en las listas',
  'search.label': 'Artículo, tienda o nota',
  'search.submit': 'Buscar',
  'search.none': 'Sin resultados para «{query}». Prueba con menos letras.',
  'search.more': 'Hay más. Escribe más letras para encontrarlos.',
  'search.done': 'en la cesta',
  'search.away': 'lista archivada'
}
