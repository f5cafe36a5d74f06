import type { Translations } from '../catalogue.ts'
import type { itemFieldTexts as portuguese } from '../pt/item-fields.ts'

export const itemFieldTexts: Translations<typeof portuguese> = {
  'label.type': 'Artículo',
  'history.field.type': 'nombre: {before} → {after}',
  'file.column.name': 'Artículo',
  'doubt.js.priceInName': 'Parece que el nombre incluye un precio.',
  'doubt.js.priceForEach': 'El precio se ha leído por unidad, pero puede ser el total.',
  'doubt.js.amountInName': 'Parece que el nombre incluye una cantidad u otro artículo.',
  'doubt.js.longName': 'El nombre era demasiado largo, así que el resto está en la nota.',
  'list.js.details': 'Detalles',

  'label.quantity': 'Cantidad',
  'history.field.amount': 'cantidad: {before} → {after}',
  'file.column.quantity': 'Cantidad',

  'label.unit': 'Unidad',
  'file.column.unit': 'Unidad',

  'label.shop': 'Tienda',
  'history.field.shop': 'tienda: {before} → {after}',
  'file.column.shop': 'Tienda',
  'list.js.otherShop': 'Otra tienda',
  'list.js.shopName': 'Nombre de la tienda',

  'label.note': 'Nota',
  'history.field.note': 'nota: {before} → {after}',
  'file.column.note': 'Nota',

  'label.aisle': 'Pasillo',
  'history.field.aisle': 'pasillo: {before} → {after}',
  'file.column.aisle': 'Pasillo',

  'label.price': 'Precio',
  'history.field.price': 'precio: {before} → {after}',
  'file.column.price': 'Precio',
  'field.price': 'Escribe un precio de 0 a {max}, con dos decimales como máximo: 2 o 1,29.',

  'label.pricePer': 'Cantidad a la que corresponde el precio',
  'history.field.pricePer': 'precio por: {before} → {after}',
  'file.column.pricePer': 'Precio por',

  'label.shelfPrice': 'Precio por peso o volumen',
  'history.field.shelfPrice': 'precio por peso o volumen: {before} → {after}',
  'file.column.shelfPrice': 'Precio por peso o volumen',

  'label.shelfUnit': 'Unidad de ese precio',
  'history.field.shelfUnit': 'unidad del precio: {before} → {after}',
  'file.column.shelfUnit': 'Unidad de peso o volumen'
}
