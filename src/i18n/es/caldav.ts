import type { Translations } from '../catalogue.ts'
import type { calDavTexts as pt } from '../pt/caldav.ts'

export const calDavTexts: Translations<typeof pt> = {
  'caldav.title': 'Conectar otra aplicación',
  'caldav.hint': 'Home Assistant y aplicaciones de tareas',
  'caldav.lead':
    'Consulta y cambia tus listas en Home Assistant, Thunderbird u otra aplicación de tareas compatible con CalDAV.',
  'caldav.hint.name': 'El nombre de la aplicación o del dispositivo, para reconocerlo más tarde.',
  'caldav.hint.password': 'La aplicación recibe su propia contraseña y nunca ve la tuya.',
  'caldav.submit': 'Crear los datos de acceso',
  'caldav.disconnect': 'Desconectar una aplicación',
  'caldav.shown.title': 'Conectar «{name}»',
  'caldav.shown.text': 'En la aplicación, añade una cuenta CalDAV con estos datos.',
  'caldav.shown.address': 'Dirección del servidor',
  'caldav.shown.user': 'Nombre de usuario',
  'caldav.shown.once':
    'Copia la contraseña ahora: no se vuelve a mostrar. Quien la tenga podrá ver y cambiar tus listas hasta que la revoques en los tokens de la API.',
  'caldav.shown.back': 'Ya la he copiado',
  'caldav.untitled': 'Sin nombre',
  'caldav.error.credentials':
    'Usa tu correo electrónico y la contraseña creada en «Conectar otra aplicación», en la página de la cuenta.',
  'caldav.error.malformed': 'La solicitud no es WebDAV válido, tiene un DOCTYPE o es demasiado compleja.',
  'caldav.error.invalidTodo':
    'Envía una sola tarea en iCalendar. Su UID y su nombre de archivo pueden tener hasta 255 caracteres.',
  'caldav.error.tooLarge':
    'La solicitud es demasiado grande. Las notas, alarmas y adjuntos de una tarea pueden ocupar hasta 63 KiB.',
  'caldav.error.uidConflict': 'El UID de una tarea no puede cambiar ni repetirse en la lista.',
  'caldav.error.changed': 'El artículo ha cambiado entretanto. Sincroniza e inténtalo de nuevo.',
  'caldav.error.syncToken': 'Hay que volver a sincronizar toda la lista.',
  'caldav.error.unsupported': 'Esta consulta no se admite.',
  'caldav.error.siteOnly': 'Usa el sitio web para crear o borrar listas y para mover artículos entre ellas.',
  'caldav.error.notAPage': 'Introduce esta dirección en una aplicación compatible con CalDAV.'
}
