import type { ParserLanguage } from '../i18n/languages.ts'
import type { ItemFieldKey } from '../model/items/fields.ts'

export const TIMING_COLUMNS = ['urgent', 'snoozedUntil'] as const

export type CsvColumn =
  | ItemFieldKey
  | (typeof TIMING_COLUMNS)[number]
  | 'currency'
  | 'done'
  | 'list'
  | 'template'
  | 'archived'
  | 'number'

/** The titles by which every release recognises our CSV exports. They must never change, so they are not translations. */
export const COLUMN_TITLES: Readonly<Record<ParserLanguage, Record<CsvColumn, string>>> = {
  pt: {
    name: 'Artigo',
    thousandths: 'Quantidade',
    unit: 'Unidade',
    shop: 'Loja',
    note: 'Nota',
    aisle: 'Corredor',
    price: 'Preço',
    pricePer: 'Preço por',
    shelfPrice: 'Preço ao peso ou ao litro',
    shelfUnit: 'Unidade de peso ou volume',
    currency: 'Moeda',
    done: 'Comprado',
    urgent: 'Urgente',
    snoozedUntil: 'Adiado até',
    list: 'Lista',
    template: 'Modelo',
    archived: 'Lista arquivada',
    number: 'N.º da lista'
  },
  en: {
    name: 'Item',
    thousandths: 'Quantity',
    unit: 'Unit',
    shop: 'Shop',
    note: 'Note',
    aisle: 'Aisle',
    price: 'Price',
    pricePer: 'Price per',
    shelfPrice: 'Price by weight or volume',
    shelfUnit: 'Unit of weight or volume',
    currency: 'Currency',
    done: 'Bought',
    urgent: 'Urgent',
    snoozedUntil: 'Put off until',
    list: 'List',
    template: 'Template',
    archived: 'Archived list',
    number: 'List no.'
  },
  es: {
    name: 'Artículo',
    thousandths: 'Cantidad',
    unit: 'Unidad',
    shop: 'Tienda',
    note: 'Nota',
    aisle: 'Pasillo',
    price: 'Precio',
    pricePer: 'Precio por',
    shelfPrice: 'Precio por peso o volumen',
    shelfUnit: 'Unidad de peso o volumen',
    currency: 'Moneda',
    done: 'Comprado',
    urgent: 'Urgente',
    snoozedUntil: 'Aplazado hasta',
    list: 'Lista',
    template: 'Plantilla',
    archived: 'Lista archivada',
    number: 'N.º de la lista'
  }
}
