// The build bundles these texts with the main script (scripts/bundle.mjs), so that no list page has to carry them.

import { createBrowserI18nSerializer, getTranslatorForLanguage, SUPPORTED_LANGUAGES } from './index.ts'

const KEY_PREFIXES = [
  'aisle.',
  'aisles.automatic',
  'currency.otherThan',
  'doubt.js.',
  'field.amount',
  'field.controlCharacters',
  'field.price',
  'field.required',
  'field.tooLong',
  'field.unit',
  'file.column.aisle',
  'file.column.name',
  'file.column.note',
  'file.column.price',
  'file.column.quantity',
  'file.column.shop',
  'file.column.unit',
  'flash.edited',
  'item.empty',
  'item.save',
  'label.aisle',
  'list.allShops',
  'list.anywhere',
  'list.basket',
  'list.clear',
  'list.edit',
  'list.js.',
  'list.left',
  'list.less',
  'list.more',
  'list.remove',
  'nav.login',
  'news.js.',
  'offer.onlyHere',
  'offer.shop',
  'pending.leave',
  'pictures.add',
  'preview.js.',
  'price.js.',
  'price.toBuy',
  'quick.inLine',
  'quick.onlyShop',
  'quick.tooManyLines',
  'undo.button'
]

/** The texts that the scripts of a list's page use, by language and message key. */
export const LIST_PAGE_TEXTS: Record<string, Record<string, string>> = Object.fromEntries(
  SUPPORTED_LANGUAGES.map(language => [
    language,
    JSON.parse(createBrowserI18nSerializer(getTranslatorForLanguage(language))(KEY_PREFIXES))
  ])
)
