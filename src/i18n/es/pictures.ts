import type { Translations } from '../catalogue.ts'
import type { pictureTexts as pt } from '../pt/pictures.ts'

export const pictureTexts: Translations<typeof pt> = {
  'pictures.title': 'Fotos de «{type}»',
  'pictures.link': 'Fotos',
  'pictures.add': 'Añadir una foto',
  'pictures.alt': 'Foto {n} de «{type}»',
  'pictures.remove': 'Borrar la foto {n}',
  'pictures.none': 'Todavía no hay fotos. Enseña cuál es: este yogur, y no el otro.',
  'pictures.back': 'Volver al artículo',
  'pictures.off': 'Las fotos están desactivadas en este sitio. La lista funciona sin ellas.',
  'pictures.away':
    'Las fotos no están disponibles ahora: la carpeta donde se guardan no responde. La lista funciona sin ellas; inténtalo dentro de un momento.',
  'pictures.full': 'No queda espacio para más fotos. No se ha guardado nada.',
  'picture.label': 'Foto',
  'picture.hint':
    'Hecha ahora o elegida, hasta {max} MB. Se guarda más pequeña, sin el lugar ni la hora en que se hizo.',
  'picture.send': 'Añadir',
  'picture.again': 'El navegador no ha guardado la foto: elígela otra vez.',
  'picture.none': 'Elige una foto, o haz una.',
  'picture.tooLarge': 'La foto tiene más de {max} MB. Elige una más pequeña.',
  'picture.kind': 'Esto no es una foto que se pueda guardar. Usa JPEG, PNG o WebP.',
  'picture.heic':
    'Esta foto está en HEIC, que aquí no se lee. Envíala en JPEG (en el iPhone: Cámara, Formatos, Más compatible).',
  'picture.broken': 'La foto está dañada, o no ha llegado entera. Envíala otra vez, o elige otra.',
  'picture.pixels': 'La foto tiene más de 50 millones de píxeles. Elige una más pequeña.',
  'picture.tooMany': 'Este artículo ya tiene {max} fotos, que es el máximo. Borra una para añadir otra.',
  'picture.accountFull':
    'Puedes tener hasta {max} fotos y no queda espacio para más. Las que borraste o añadiste a listas de otras personas cuentan durante un mes.',
  'picture.ownerFull':
    'La cuenta que recibiría estas fotos no tiene espacio para ellas: el máximo es {max}. No se ha hecho nada.',
  'picture.busy': 'Están llegando muchas fotos a la vez. Espera unos segundos y envíala otra vez.',
  'picture.reused': 'Este formulario ya se había enviado con otra foto. Envíalo otra vez para añadir también esta.',
  'picture.js.shrinking': 'Preparando la foto…',
  'picture.js.sending': 'Enviando…',
  'picture.js.kept': 'Sin conexión. La foto queda guardada aquí y se envía en cuanto sea posible.',
  'picture.js.gaveUp': 'Sigue sin respuesta. La foto está aquí y no se añade dos veces: inténtalo otra vez.',
  'flash.pictureAdded': 'Foto añadida.',
  'flash.pictureThere': 'Esa foto ya estaba.',
  'flash.pictureRemoved': 'Foto borrada.',
  'flash.pictureGone': 'Esa foto ya no estaba en el artículo.',
  'picturesAway.title': 'Las fotos no están disponibles',
  'picturesAway.text':
    'La carpeta donde se guardan no responde. La lista funciona sin ellas; inténtalo dentro de un momento.'
}
