import type { Translations } from '../catalogue.ts'
import type { suggestionTexts as pt } from '../pt/suggestions.ts'

export const suggestionTexts: Translations<typeof pt> = {
  'suggestions.title': 'Lo de siempre',
  'suggestions.lead': 'Sugerencias de lo que has comprado. Nadie más las ve.',
  'suggestions.names': 'Sugerencias',
  'suggestions.empty': 'Todavía nada. Lo que añadas a la lista aparecerá aquí.',
  'suggestions.none': 'Nada de lo que sueles comprar empieza así.',
  'flash.forgotten': '«{name}» ya no se sugerirá.',
  'usual.to': 'Para la lista «{list}»',
  'usual.there': 'ya está en la lista',
  'usual.add': 'Añadir lo marcado',
  'usual.forget': 'No sugerir estos',
  'flash.usualThere': 'Ya estaba todo en la lista.',
  'flash.forgottenMany': { one: '{count} artículo ya no se sugerirá.', other: '{count} artículos ya no se sugerirán.' },
  'flash.notForgotten': 'Ya no se sugería, o se ha vuelto a comprar entretanto.',
  'suggestions.leadShared': 'Sugerencias de lo que se ha comprado en esta lista. Son las mismas para todos.',
  'suggestions.emptyShared': 'Todavía nada. Lo que se compre en esta lista aparecerá aquí.',
  'usual.js.add': { one: 'Añadir {count} artículo', other: 'Añadir {count} artículos' },
  'usual.onList': 'Ya en la lista',
  'usual.offer': 'Toca para añadir',
  'usual.close': 'Cerrar las sugerencias',
  'usual.again': 'Lo mismo que la última vez ({count})'
}
