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
  'usual.js.one': 'Añadir 1 artículo',
  'usual.js.many': 'Añadir {count} artículos',
  'usual.forget': 'No volver a sugerir lo marcado',
  'flash.usualThere': 'Ya estaba todo en la lista.',
  'flash.forgottenMany': { one: '{count} artículo ya no se sugerirá.', other: '{count} artículos ya no se sugerirán.' },
  'flash.notForgotten': 'Ya no se sugería, o se ha vuelto a comprar entretanto.'
}
