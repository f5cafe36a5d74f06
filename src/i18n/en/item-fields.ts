import type { Translations } from '../catalogue.ts'
import type { itemFieldTexts as portuguese } from '../pt/item-fields.ts'

export const itemFieldTexts: Translations<typeof portuguese> = {
  'label.type': 'Item',
  'history.field.type': 'name: {before} → {after}',
  'file.column.name': 'Item',
  'doubt.js.priceInName': 'The name seems to contain a price.',
  'doubt.js.priceForEach': 'The price was read as for each one, but it may be for all.',
  'doubt.js.amountInName': 'The name seems to contain a quantity, or another item.',
  'doubt.js.longName': 'The name was too long, so the rest is in the note.',
  'list.js.details': 'Details',

  'label.quantity': 'Quantity',
  'history.field.amount': 'quantity: {before} → {after}',
  'file.column.quantity': 'Quantity',

  'label.unit': 'Unit',
  'file.column.unit': 'Unit',

  'label.shop': 'Shop',
  'history.field.shop': 'shop: {before} → {after}',
  'file.column.shop': 'Shop',
  'list.js.otherShop': 'Another shop',
  'list.js.shopName': 'Name of the shop',

  'label.note': 'Note',
  'history.field.note': 'note: {before} → {after}',
  'file.column.note': 'Note',

  'label.aisle': 'Aisle',
  'history.field.aisle': 'aisle: {before} → {after}',
  'file.column.aisle': 'Aisle',

  'label.price': 'Price',
  'history.field.price': 'price: {before} → {after}',
  'file.column.price': 'Price',
  'field.price': 'Type a price from 0 to {max}, with two decimals at most: 2 or 1.29.',

  'label.pricePer': 'Quantity that the price is for',
  'history.field.pricePer': 'price per: {before} → {after}',
  'file.column.pricePer': 'Price per',

  'label.shelfPrice': 'Price by weight or volume',
  'history.field.shelfPrice': 'price by weight or volume: {before} → {after}',
  'file.column.shelfPrice': 'Price by weight or volume',

  'label.shelfUnit': 'Unit of that price',
  'history.field.shelfUnit': 'unit of the price: {before} → {after}',
  'file.column.shelfUnit': 'Unit of weight or volume'
}
