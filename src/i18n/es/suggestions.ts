import type { Translations } from '../catalogue.ts'
import type { suggestionTexts as pt } from '../pt/suggestions.ts'

export const suggestionTexts: Translations<typeof pt> = {
  'suggestions.title': 'Lo de siempre',
  'suggestions.lead': 'Sugerencias de lo que has comprado. Nadie más las ve.',
  'suggestions.names': 'Sugerencias',
  'suggestions.none': 'Nada de lo que sueles comprar empieza así.',
  'flash.forgotten': '«{name}» ya no se sugerirá.',
  'usual.forget': 'No sugerir estos',
  'flash.usualThere': 'Ya estaba todo en la lista.',
  'flash.forgottenMany': { one: '{count} artículo ya no se sugerirá.', other: '{count} artículos ya no se sugerirán.' },
  'flash.notForgotten': 'Ya no se sugería, o se ha vuelto a comprar entretanto.',
  'suggestions.leadShared': 'Sugerencias de lo que se ha comprado en esta lista. Son las mismas para todos.',
  'usual.js.add': { one: 'Añadir {count} artículo', other: 'Añadir {count} artículos' },
  'usual.again': 'Lo mismo que la última vez ({count})',
  'suggestions.open': 'Elegir productos',
  'tiles.done': 'Listo',
  'tiles.hint': 'Toca para añadir, y otra vez para quitar.',
  'tiles.sections': 'Secciones',
  'tiles.otherLists': 'De tus otras listas',
  'tiles.other': 'Bricolaje y otros',
  'tiles.groceries': 'Ir a comida y bebida',
  'tiles.found': 'Resultados',
  'tiles.all': 'Ver todos los productos',
  'tiles.manage': 'Buscar u ocultar',
  'tiles.search': 'Buscar entre tus productos habituales',
  'tiles.choose': 'Ocultar sugerencias',
  'tiles.js.changed': '«{type}» ha cambiado desde entonces y se queda en la lista.',
  'tiles.js.offline': 'Para esto hace falta conexión.'
}
