// The words of our exports and sent lists, by which every release recognises them. They must never change, so they are
// not among the translations.

import { type Language, type ParserLanguage, toParserLanguage } from '../../i18n/languages.ts'
import type { Aisle } from '../../model/aisles/aisle.ts'
import { getBuiltInAisle } from '../../model/aisles/item-aisle.ts'

export const EXPORTED_AISLE_NAMES: Readonly<Record<ParserLanguage, Record<Aisle, string>>> = {
  pt: {
    produce: 'Fruta e legumes',
    bakery: 'Padaria',
    dairy: 'Laticínios e ovos',
    deli: 'Charcutaria',
    meat: 'Talho',
    fish: 'Peixaria',
    frozen: 'Congelados',
    pantry: 'Mercearia',
    snacks: 'Doces e aperitivos',
    drinks: 'Bebidas',
    household: 'Casa e limpeza',
    'personal-care': 'Higiene e saúde',
    baby: 'Bebé',
    pets: 'Animais',
    other: 'Outros'
  },
  en: {
    produce: 'Fruit and veg',
    bakery: 'Bakery',
    dairy: 'Dairy and eggs',
    deli: 'Deli',
    meat: 'Meat',
    fish: 'Fish',
    frozen: 'Frozen',
    pantry: 'Food cupboard',
    snacks: 'Snacks and sweets',
    drinks: 'Drinks',
    household: 'Household',
    'personal-care': 'Personal care',
    baby: 'Baby',
    pets: 'Pets',
    other: 'Other'
  },
  es: {
    produce: 'Fruta y verdura',
    bakery: 'Panadería',
    dairy: 'Lácteos y huevos',
    deli: 'Charcutería',
    meat: 'Carnicería',
    fish: 'Pescadería',
    frozen: 'Congelados',
    pantry: 'Despensa',
    snacks: 'Dulces y aperitivos',
    drinks: 'Bebidas',
    household: 'Hogar y limpieza',
    'personal-care': 'Higiene y salud',
    baby: 'Bebé',
    pets: 'Mascotas',
    other: 'Otros'
  }
}

/** Returns the name under which an item's built-in aisle is exported; empty for an item that has none. */
export function formatExportedAisle(aisle: string, language: Language): string {
  const key = getBuiltInAisle(aisle)
  return key && EXPORTED_AISLE_NAMES[toParserLanguage(language)][key]
}

/** `pricesIn` precedes a list's currency, and `each` follows the price of one piece. */
export const EXPORT_WORDS = {
  pt: { template: 'Modelo', archived: 'Arquivada', pricesIn: 'Preços em', each: 'cada' },
  en: { template: 'Template', archived: 'Archived', pricesIn: 'Prices in', each: 'each' },
  es: { template: 'Plantilla', archived: 'Archivada', pricesIn: 'Precios en', each: 'c/u' }
} as const satisfies Record<ParserLanguage, object>
