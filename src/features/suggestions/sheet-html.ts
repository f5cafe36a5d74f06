import type { FastifyReply } from 'fastify'
import { listLabel } from '../../http/auth/list-access.ts'
import { getInputLanguage } from '../../http/request/language.ts'
import { searchForm } from '../../http/request/search-form.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import type { FormErrors } from '../../http/response/respond.ts'
import { presentThisWeek, toRecipeJson } from '../../http/response/this-week.ts'
import { getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { cacheByLanguage } from '../../i18n/languages.ts'
import { formatTimeAgo } from '../../i18n/time-ago.ts'
import type { ItemService, NewItem } from '../../lists/items/service.ts'
import { getProductKey } from '../../lists/product-key.ts'
import type { KeptRecipeService } from '../../lists/recipes/service.ts'
import { findLastBoughtAt, selectFirstPurchases } from '../../lists/suggestions/bought-products.ts'
import { toOfferKey } from '../../lists/suggestions/offers.ts'
import type { Purchase, TripPurchase } from '../../lists/suggestions/purchases.ts'
import { filterByNamePrefix, type PurchasedItem } from '../../lists/suggestions/service.ts'
import type { TileService, TileSheet } from '../../lists/suggestions/tile-service.ts'
import type { TileProduct, TileSection } from '../../lists/suggestions/tiles.ts'
import { findProductIcon } from '../../model/aisles/icons.ts'
import { type AisleNames, getBuiltInAisle } from '../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { splitIcon } from '../../model/aisles/product-pictures.ts'
import { formatItemQuantityLabel } from '../../model/amounts/quantity.ts'
import { toDisplayedColumns } from '../../model/row/columns.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { notFoundError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { groupBy } from '../../shared/group-by.ts'
import { memoize } from '../../shared/memoize.ts'
import { formatItemAsQuickEntry } from '../../text/exports/format.ts'
import { buildSheetUrl, type SheetState, toSheetFields, toTileId } from './sheet-state.ts'

/** More recipes at the top would push the regulars out of sight. */
const RECENT_RECIPE_COUNT = 6
const MAX_CACHED_ENTRIES = 2000

export interface TileSheetDeps {
  itemService: ItemService
  tileService: TileService
  keptRecipeService: KeptRecipeService
}

function formatHeading({ key }: TileSection, names: AisleNames, language: Language): string {
  const t = getTranslatorForLanguage(language)
  if (key === 'regulars') return t('suggestions.title')
  const hasOwnText = key === 'otherLists' || key === 'found' || key === 'other'
  return hasOwnText && !names.has(key) ? t(`tiles.${key}`) : formatAisle(key, language, names)
}

/** A list that is not known to be for groceries may still be. Returns the section where they begin, unless they lead. */
const findGroceriesKey = (sections: readonly TileSection[]): string | undefined =>
  sections[0]?.key === 'other' ? sections.find(({ key }) => key === 'otherLists' || key === 'produce')?.key : undefined

/** Writing an entry includes parsing it, and every sheet has the same few hundred common products. */
const getEntryFormatter = cacheByLanguage(language =>
  memoize(json => formatItemAsQuickEntry({ note: '', done: false, ...JSON.parse(json) }, language), MAX_CACHED_ENTRIES)
)

const toEntry = ({ name, thousandths, unit, shop }: PurchasedItem, language: Language): string =>
  getEntryFormatter(language)(JSON.stringify({ name, thousandths, unit, shop }))

/** In a shop's view, a tile adds its product for any shop, so one tile is enough. */
const withoutShops = (products: readonly TileProduct[], language: Language): TileProduct[] =>
  Array.from(groupBy(products, getProductKey(language)).values(), ([first]) => ({
    ...(first as TileProduct),
    shop: '',
    isForShop: false
  }))

function presentTile(product: TileProduct, repeat: number, sheet: TileSheet, language: Language) {
  const { listedKeys, undoableVersions } = sheet
  const { name, shop, thousandths, unit } = product
  const key = toOfferKey(product, language)
  const boughtAt = findLastBoughtAt(sheet.bought, product, language)
  return {
    id: toTileId(name, repeat),
    query: new URLSearchParams({
      ...(repeat > 0 && { repeat: String(repeat) }),
      ...(product.isForShop && { shop: '1' })
    }).toString(),
    isForShop: product.isForShop === true,
    name,
    shop,
    amount: formatItemQuantityLabel(thousandths, unit, language),
    entry: toEntry(product, language),
    bought: boughtAt && { at: new Date(boughtAt).toISOString(), ago: formatTimeAgo(language, boughtAt) },
    ...splitIcon(findProductIcon(product, language)),
    aisle: getBuiltInAisle(product.aisle),
    isListed: listedKeys.has(key),
    undoVersion: undoableVersions.get(key) ?? 0
  }
}

/** Returns the item that *Same as last time* adds for a purchase. */
export function toRepeatedItem(purchase: Purchase, language: Language): NewItem {
  const { name, thousandths, unit, shop } = purchase
  const { note, needs, amountFact } = toDisplayedColumns(purchase, language)
  return { name, thousandths, unit, shop, note, needs, amountFact }
}

const presentPurchase = (purchase: TripPurchase, { listedKeys }: TileSheet, language: Language) => ({
  id: purchase.id,
  json: JSON.stringify(toRepeatedItem(purchase, language)),
  name: purchase.name,
  amount: formatItemQuantityLabel(purchase.thousandths, purchase.unit, language),
  details: purchase.note.split('\n').filter(Boolean).join(' · '),
  shop: purchase.shop,
  isListed: listedKeys.has(toOfferKey(purchase, language))
})

/** Renders the sheet of tiles. It is a page of its own, which a list's script shows on top of the list. */
export async function renderTileSheet(
  { itemService, tileService, keptRecipeService }: TileSheetDeps,
  reply: FastifyReply,
  state: SheetState,
  formErrors: FormErrors
): Promise<string> {
  const { request } = reply
  const { db, list } = request
  const view = await itemService.findListView(db, list)
  if (!view) throw notFoundError()
  const language = getInputLanguage(request)
  const sheet = await tileService.buildSheet(db, list, view, { ...state, language })
  const { regulars } = sheet
  const firstPurchases = selectFirstPurchases(sheet.lastTrip, sheet.bought, language)
  const tileCounts = new Map<string, number>()
  const countEarlierTiles = ({ name }: TileProduct) => {
    const count = tileCounts.get(toNameKey(name)) ?? 0
    tileCounts.set(toNameKey(name), count + 1)
    return count
  }
  const dishes = state.query ? [] : await keptRecipeService.findThisWeek(db, list, view)
  const { week, others } = presentThisWeek(dishes, await keptRecipeService.findAll(db, list), language)
  const recipes = others.map(recipe => ({ id: recipe.id, name: recipe.title, json: toRecipeJson(recipe) }))
  const matching = filterByNamePrefix(recipes, state.query)
  return reply.page('items/suggestions', {
    base: list.base,
    listName: listLabel(request, view.list),
    listId: view.list.id,
    version: view.list.version,
    isVisibleToOthers: sheet.isVisibleToOthers,
    sections: sheet.sections.map(section => ({
      key: section.key,
      heading: formatHeading(section, view.layout.names, language),
      isNamedByUser: view.layout.names.has(section.key),
      tiles: (state.shop === undefined ? section.products : withoutShops(section.products, language)).map(product =>
        presentTile(product, countEarlierTiles(product), sheet, language)
      )
    })),
    week,
    mayWrite: true,
    cupboardJson: JSON.stringify(await keptRecipeService.readCupboard(db, list)),
    usualShopsJson: JSON.stringify(sheet.uses.map(({ name, shop }) => [name, shop])),
    recentRecipes: matching.slice(0, RECENT_RECIPE_COUNT),
    otherRecipes: matching.slice(RECENT_RECIPE_COUNT).sort((a, b) => a.name.localeCompare(b.name, language)),
    groceriesKey: findGroceriesKey(sheet.sections),
    regulars: Array.from(
      groupBy(regulars, ({ name }) => name),
      ([name, [first]]) => ({ name, entry: toEntry(first as PurchasedItem, language) })
    ).sort((a, b) => a.name.localeCompare(b.name, language)),
    seen: Math.max(0, ...regulars.map(({ boughtAt }) => boughtAt)),
    lastTrip: sheet.lastTrip.map(purchase => ({
      ...presentPurchase(purchase, sheet, language),
      isFirst: firstPurchases.has(purchase)
    })),
    selection: rawValue(request.query as RawFormValues, 'select'),
    search: searchForm.fields,
    query: state.query,
    shopQuery: toShopQuery(state.shop),
    stateFields: toSheetFields(state),
    allTilesUrl: buildSheetUrl(list, { ...state, query: '' }),
    operation: generateRandomId(),
    ...formErrors
  })
}
