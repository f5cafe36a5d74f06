import type { Translations } from '../catalogue.ts'
import type { pushTexts as pt } from '../pt/push.ts'

export const pushTexts: Translations<typeof pt> = {
  'push.title': 'Notificaciones',
  'push.lead': 'Entérate cuando alguien añada artículos a una lista compartida o vaya a hacer la compra.',
  'push.device': 'Este dispositivo',
  'push.device.on': 'Las notificaciones están activadas en este dispositivo.',
  'push.device.off': 'Las notificaciones están desactivadas en este dispositivo.',
  'push.device.turnOn': 'Activar las notificaciones',
  'push.device.turnOff': 'Desactivar las notificaciones',
  'push.device.denied':
    'Las notificaciones de este sitio están bloqueadas. Permítelas en los ajustes del navegador o del móvil.',
  'push.device.insecure':
    'Las notificaciones necesitan una conexión segura (HTTPS), y esta página se ha abierto sin ella.',
  'push.device.homeScreen':
    'En un iPhone o iPad, toca primero Compartir y «Añadir a pantalla de inicio». Después abre carrinho desde ahí y vuelve a esta página. Hace falta iOS 16.4 o posterior.',
  'push.device.unsupported':
    'Este navegador no puede recibir notificaciones. Las ventanas privadas normalmente tampoco.',
  'push.device.noScript': 'Para activar las notificaciones hace falta JavaScript.',
  'push.device.sharedComputer': 'En un ordenador compartido no hay notificaciones.',
  'push.device.failed':
    'El navegador no ha podido contactar con su servicio de notificaciones. Comprueba que está activado en los ajustes y vuelve a intentarlo.',
  'push.device.unusable': 'Este sitio no puede usar el servicio de notificaciones de este navegador.',
  'push.device.gone':
    'El servicio de notificaciones del navegador ya no reconoce este dispositivo. Vuelve a activar las notificaciones o prueba con otro navegador.',
  'push.unreachable': 'El sitio no responde. Vuelve a intentarlo cuando tengas conexión.',
  'push.list.unmuted': 'Recibes las notificaciones de esta lista en los dispositivos donde las has activado.',
  'push.list.muted': 'Esta lista está silenciada en todos tus dispositivos.',
  'push.list.mute': 'Silenciar esta lista',
  'push.list.unmute': 'Dejar de silenciar',
  'push.flash.muted': 'Lista silenciada.',
  'push.flash.unmuted': 'La lista ya no está silenciada.',
  'push.announce': 'Avisar: voy a hacer la compra',
  'push.told': {
    one: 'Avisando a 1 persona de que vas a hacer la compra.',
    other: 'Avisando a {count} personas de que vas a hacer la compra.'
  },
  'push.toldNobody':
    'Nadie más tiene activadas las notificaciones de esta lista. Pide a los demás que las activen en el menú de la lista, en «Notificaciones».',
  'push.tooSoon': 'Has avisado hace poco. Puedes volver a avisar dentro de {wait}.',
  'push.added': { one: '{who} ha añadido {names}', other: '{who} han añadido {names}' },
  'push.more': '{count} más',
  'push.shopping': '{who} va a hacer la compra. ¿Falta algo?',
  'push.invalidEndpoint': 'Tiene que ser una dirección HTTPS pública, en el puerto habitual y sin credenciales.',
  'push.goneEndpoint': 'Esta suscripción ya no existe en el servicio de notificaciones. Cancélala y crea una nueva.',
  'push.invalidKey': 'No es una clave de suscripción válida.',
  'problem.subscriptions_full': 'Demasiados dispositivos',
  'problem.subscriptions_full.text':
    'Una cuenta puede recibir notificaciones en {max} dispositivos. Desactívalas en uno o cierra las otras sesiones.'
}
