import type { Translations } from '../catalogue.ts'
import type { aisleLayoutTexts as pt } from '../pt/aisle-layout.ts'

export const aisleLayoutTexts: Translations<typeof pt> = {
  'aisles.lead':
    'Pon los pasillos en el orden de tu recorrido, para todos los que usan la lista. Toca un nombre para cambiarlo en todas las tiendas.',
  'aisles.areOff': 'Esta lista no se agrupa por pasillo. Su propietario puede cambiarlo:',
  'aisles.otherShop': 'Otra tienda',
  'aisles.showShop': 'Ordenar esta tienda',
  'aisles.oneShop': 'Indica solo una tienda, sin comas.',
  'aisles.order.none': 'Nadie ha fijado este orden todavía.',
  'aisles.order.learned': 'Este orden se ha aprendido de tus compras. Si mueves un pasillo, se queda como lo dejes.',
  'aisles.order.set': 'Este orden se ha fijado a mano. Las compras no lo cambian.',
  'aisles.order.general': 'Esta tienda sigue el orden de todas las tiendas, hasta que muevas aquí un pasillo.',
  'aisles.name': 'Nombre del pasillo',
  'aisles.standardName': 'Nombre original: «{name}».',
  'aisles.rename': 'Cambiar el nombre',
  'aisles.new': 'Nuevo pasillo',
  'aisles.new.hint':
    'Por ejemplo, Farmacia o Maderas. Para poner ahí un artículo, toca el final de su fila en la lista y luego Pasillo.',
  'aisles.add': 'Añadir pasillo',
  'aisles.forget': 'Olvidar este orden',
  'aisles.added': 'Se ha añadido el pasillo «{name}».',
  'aisles.renamed': 'El pasillo se llama ahora «{name}».',
  'aisles.deleted': 'Se ha eliminado el pasillo «{name}». Sus artículos siguen en la lista.',
  'aisles.forgotten': 'Se ha olvidado el orden.',
  'aisles.unchanged': 'No ha cambiado nada.',
  'aisles.notFound': 'Ese pasillo se ha eliminado.',
  'aisles.fellBack': 'Ese pasillo se ha eliminado, así que «{type}» se queda en {aisle}.',
  'aisles.deletedAisle': 'un pasillo eliminado',
  'history.aisleAdded': 'Añadió el pasillo «{after}».',
  'history.aisleRenamed': 'Cambió el nombre del pasillo «{before}» a «{after}».',
  'history.aisleDeleted': 'Eliminó el pasillo «{before}».',
  'history.aisleOrderSet': 'Cambió el orden de los pasillos ({shop}).',
  'history.aisleOrderForgotten': 'Eliminó el orden de los pasillos ({shop}).',
  'history.allShops': 'todas las tiendas',
  'problem.aisles_full': 'Demasiados pasillos',
  'problem.aisles_full.text': 'Una lista puede tener {max} pasillos propios. Elimina uno primero.',
  'problem.aisle_orders_full': 'Demasiados órdenes de pasillos',
  'problem.aisle_orders_full.text':
    'Una lista puede tener el orden de los pasillos de {max} tiendas. Olvida primero el orden de una.',
  'problem.aisle_name_taken': 'Nombre de pasillo en uso',
  'problem.aisle_name_taken.text': 'La lista ya tiene un pasillo con ese nombre.',
  'problem.built_in_aisle': 'Pasillo predefinido',
  'problem.built_in_aisle.text': 'Un pasillo predefinido puede cambiar de nombre, pero no se puede eliminar.'
}
