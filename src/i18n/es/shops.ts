import type { Translations } from '../catalogue.ts'
import type { shopTexts as pt } from '../pt/shops.ts'

export const shopTexts: Translations<typeof pt> = {
  'shops.title': 'Tiendas',
  'shops.lead': 'Las tiendas aparecen en la lista en este orden.',
  'shops.names': 'Tiendas en orden',
  'shops.up': 'Subir',
  'shops.down': 'Bajar',
  'shops.inside': 'Orden en la tienda',
  'shops.see': 'Ver solo esta tienda',
  'shops.empty': 'Todavía no hay tiendas. Cuando un artículo de la lista tenga tienda, aparecerá aquí.',
  'shops.orderFull': 'Solo se pueden ordenar los primeros {max} puestos. No se ha movido nada.',
  'shops.firstOnly': 'Solo se muestran los primeros {max} nombres.',
  'shops.tooMany': 'Ya hay {max} tiendas con orden, que es el máximo. Olvida primero el orden de una.',
  'shop.title': 'Orden en {shop}',
  'shop.titleAnywhere': 'Orden de los artículos sin tienda',
  'shop.lead':
    'Tu orden de los productos dentro de cada pasillo. Para mover pasillos enteros, abre Pasillos en el menú de una lista. Lo que todavía no tiene lugar va al final.',
  'shop.names': 'Artículos en orden',
  'shop.empty': 'Nada de lo que hay en las listas se compra aquí.',
  'shop.forget': 'Olvidar el lugar de',
  'shop.forgetAll': 'Olvidar el orden de esta tienda',
  'shops.learning': 'Aprender el orden',
  'shops.learns': 'La lista aprende en qué orden compras en cada tienda y pasa a mostrarla así.',
  'shops.learnsNot': 'El orden dentro de cada tienda solo cambia cuando lo cambias aquí.',
  'shops.learn': 'Aprender el orden',
  'shops.learnNot': 'No aprender el orden',
  'flash.placed': '«{name}» está ahora en el puesto {place}.',
  'flash.learns': 'La lista aprende ahora el orden.',
  'flash.learnsNot': 'La lista ya no aprende el orden. Lo que ha aprendido se queda.',
  'flash.placeForgotten': 'El lugar de «{name}» se ha olvidado.',
  'flash.placeNotForgotten': '«{name}» ya no tenía lugar.',
  'shops.js.unreachable': 'Sin conexión, no se ha podido guardar el cambio. Vuelve a intentarlo en un momento.',
  'shops.js.rejected': 'El cambio no se ha guardado. Recarga la página.'
}
