import type { Translations } from '../catalogue.ts'
import type { commonTexts as pt } from '../pt/common.ts'

export const commonTexts: Translations<typeof pt> = {
  'html.lang': 'es-ES',
  'title.error': 'Error: {title}',
  tagline: 'La lista de la compra que no se pierde',
  'nav.skip': 'Saltar al contenido',
  'nav.main': 'Principal',
  'nav.list': 'Lista',
  'nav.account': 'Cuenta',
  'nav.logout': 'Cerrar sesión',
  'nav.login': 'Entrar',
  'footer.language': 'Idioma',
  'footer.server': 'Servido por {server}',
  'footer.database': 'base de datos {node}',
  'hint.endSessions': 'Por seguridad, confirma con tu contraseña.',
  'errors.summary': { one: 'Hay una cosa por corregir', other: 'Hay {count} cosas por corregir' },
  'field.required': 'Rellena este campo.',
  'field.invalid': 'Este valor no sirve. Revísalo e inténtalo otra vez.',
  'field.tooLong': 'Es demasiado largo. Usa {max} caracteres como máximo.',
  'field.controlCharacters': 'Tiene caracteres invisibles que no se pueden guardar. Escríbelo a mano.',
  'field.repeated': 'Este campo ha llegado más de una vez. Rellénalo y envíalo otra vez.',
  'error.request': 'Petición {id}',
  'error.back': 'Volver',
  'error.home': 'Ir al inicio',
  'error.lists': 'Ver las listas',
  'error.retry': {
    one: 'Esta página lo intenta otra vez sola dentro de {count} segundo.',
    other: 'Esta página lo intenta otra vez sola dentro de {count} segundos.'
  },
  'resend.kept': 'Lo que has escrito está aquí. Revísalo y envíalo otra vez.',
  'resend.lost': 'Vuelve a la página y rellénala otra vez.',
  'resend.secret': 'Por seguridad, escríbela otra vez.',
  'resend.submit': 'Enviar otra vez',
  'resend.auto': {
    one: 'Se envía otra vez solo dentro de {count} segundo. No se repite.',
    other: 'Se envía otra vez solo dentro de {count} segundos. No se repite.'
  },
  'csrf.expired.title': 'Este formulario ha caducado',
  'csrf.expired.text': 'Ha estado abierto mucho tiempo, o la sesión ha cambiado. No se ha guardado nada.',
  'csrf.origin.title': 'Este formulario viene de otro sitio',
  'csrf.origin.text': 'Por seguridad, solo se aceptan formularios abiertos aquí. No se ha guardado nada.',
  'csrf.cookies.title': 'Este formulario ha caducado, o faltan cookies',
  'csrf.cookies.text':
    'El navegador no ha enviado ninguna cookie, y sin ellas no se puede entrar. Permite las cookies de este sitio, si están bloqueadas, y envía otra vez. No se ha guardado nada.',
  'unavailable.title': 'Enseguida volvemos',
  'unavailable.text':
    'La base de datos no responde. Lo que ya estaba en la lista está guardado. Suele tardar pocos segundos.',
  'historyFull.title': 'Demasiados cambios en un solo día',
  'historyFull.text': {
    one: 'Se ha alcanzado el límite de cambios por día y este aún no se ha guardado. Inténtalo otra vez dentro de una hora.',
    other:
      'Se ha alcanzado el límite de cambios por día y este aún no se ha guardado. Inténtalo otra vez dentro de {count} horas.'
  },
  'full.title': 'No hay espacio para guardarlo',
  'full.text':
    'El disco de este servicio está lleno. Lo que ya estaba en la lista sigue ahí y se puede ver; lo que acabas de enviar todavía no se ha guardado.',
  'readOnly.title': 'De momento solo se puede leer',
  'readOnly.text':
    'La base de datos no acepta cambios en este momento. Lo que ya estaba en la lista sigue ahí y se puede ver; lo que acabas de enviar todavía no se ha guardado.',
  'busy.title': 'Hay mucha gente entrando',
  'busy.text': 'Espera unos segundos e inténtalo otra vez. No se ha perdido nada.',
  'tooManyRequests.title': 'Demasiadas peticiones desde esta red',
  'tooManyRequests.text': 'Espera un minuto e inténtalo otra vez.',
  'tooManyPages.title': 'Demasiadas páginas en poco tiempo',
  'tooManyPages.text': 'Si acabas de enviar un cambio, esto no le afecta. Espera un minuto para ver esta página.',
  'tooManyWrites.title': 'Demasiados cambios en poco tiempo',
  'tooManyWrites.text': 'Este todavía no se ha guardado. Espera un minuto y envíalo otra vez.',
  'tooManyWrites.api':
    'Esta cuenta puede hacer {max} cambios por minuto, entre todos sus tokens y sesiones. Espera {wait} s.',
  'notFound.title': 'Esta página no existe',
  'notFound.text': 'La dirección puede estar mal, o la página se ha movido.',
  'notAllowed.title': 'No puedes cambiar esta lista',
  'notAllowed.text': '{owner} comparte esta lista contigo. Pídele que te deje hacer esto.',
  'linkReads.title': 'Con este enlace solo se puede ver la lista',
  'linkReads.text': 'Pide otro, que deje marcar y añadir, a quien te lo dio. No se ha guardado nada.',
  'linkClosed.title': 'Este enlace ya no sirve',
  'linkClosed.text': 'Ha caducado o se ha desactivado. Pide otro a quien te lo dio.',
  'listGone.title': 'Esta lista ya no está aquí',
  'listGone.text':
    'Esta lista, o lo que buscas en ella, se ha borrado, o la dirección está mal. Una lista borrada sigue 30 días en «Listas»: puedes recuperarla allí.',
  'listClosed.title': 'Esta lista ya no está aquí',
  'listClosed.text': 'Ya no se comparte contigo, quien la tenía la ha borrado, o la dirección está mal.',
  'itemGone.title': 'Este artículo ya no está aquí',
  'itemGone.text': 'Se ha borrado o se ha movido a otra lista, o la dirección está mal.',
  'nothingToUndo.title': 'Nada que deshacer',
  'nothingToUndo.text': 'No había nada que deshacer: ese cambio no cambió nada, o ya no está en el historial.',
  'methodNotAllowed.title': 'No se puede hacer eso aquí',
  'methodNotAllowed.text': 'Esta dirección no acepta ese tipo de petición. Vuelve y usa los botones de la página.',
  'tooLarge.title': 'Es demasiado grande',
  'tooLarge.text': 'Lo que has enviado pasa del tamaño permitido. Acorta el texto o cambia menos artículos a la vez.',
  'unsupportedMedia.title': 'Este formato no sirve',
  'unsupportedMedia.text': 'La petición llegó en un formato que aquí no se lee. Usa el formulario de la página.',
  'badRequest.title': 'No se ha podido leer la petición',
  'badRequest.text':
    'Ha llegado incompleta, o la página estaba abierta desde antes de una actualización. Ábrela de nuevo e inténtalo otra vez.',
  'notUtf8.title': 'Este texto no se puede leer',
  'notUtf8.text':
    'No ha llegado en UTF-8. No se ha guardado nada, para que nada quede alterado. Escríbelo otra vez en la página.',
  'internal.title': 'Algo ha fallado',
  'internal.text': 'El fallo es nuestro y ha quedado registrado. Inténtalo otra vez dentro de un momento.',
  'flash.signedOut': 'Has salido de la cuenta. Hasta pronto.',
  'flash.signedUp': 'Hola, {name}. Tu cuenta está lista.'
}
