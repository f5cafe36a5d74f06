import type { Translations } from '../catalogue.ts'
import type { entryPreviewTexts as pt } from '../pt/entry-preview.ts'

export const entryPreviewTexts: Translations<typeof pt> = {
  'preview.columns': 'Cambiar las columnas',
  'preview.js.heading': 'Para añadir',
  'preview.js.title': 'Título',
  'preview.js.aside': 'Queda fuera',
  'preview.js.listed': 'Ya está en la lista',
  'preview.js.all': 'Marcar todos',
  'preview.js.none': 'Desmarcar todos',
  'preview.js.add': { one: 'Añadir {count} artículo', other: 'Añadir {count} artículos' },
  'preview.js.doubts': '{count} por revisar',
  'preview.js.makeNote': 'Es una nota',
  'preview.js.leaveOut': 'Dejar fuera',
  'preview.js.nothing': 'Marca al menos un artículo.',
  'preview.js.reading': 'Leyendo la tabla…',
  'preview.js.later': 'Esta tabla se leerá al enviarla. Ya puedes añadirla.',
  'preview.js.noColumns': 'Sin conexión no se pueden cambiar las columnas.',
  'offer.shop': { one: 'Es una tienda', other: 'Son tiendas' },
  'flash.madeShop': {
    one: '{count} artículo se compra ahora en {shops}.',
    other: '{count} artículos se compran ahora en {shops}.'
  },
  'flash.noLabels': 'No ha cambiado nada: esos artículos ya se habían editado o eliminado.',
  'flash.note': 'Nota: {note}.',
  'flash.doubt': 'Revisa «{text}».',
  'flash.moreDoubts': 'Revisa también: {texts}.'
}
