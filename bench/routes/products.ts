/** What the benchmark's families buy and cook: staples every few trips, and a few new products on each. */
import { readFileSync } from 'node:fs'

const readFirstColumn = (path: string): string[] =>
  readFileSync(new URL(`../${path}`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map(line => line.split('\t')[0] as string)

const NAMES = readFirstColumn('aisle-names/development/en-list.tsv')
const INGREDIENTS = readFirstColumn('recipe-lines/en.tsv')
const BRANDS = ['', 'organic ', 'value ', 'finest ', 'local ']
const STAPLES = readFirstColumn('aisle-names/weekly/en.txt')
const STAPLES_PER_TRIP = 22
const OCCASIONAL_COUNT = 60
const OCCASIONAL_PER_TRIP = 8
const NEW_PER_TRIP = 4
const INGREDIENTS_PER_RECIPE = 8
const SHOPS = ['Lidl', 'Tesco', '']

const take = (names: readonly string[], from: number, count: number): string[] =>
  Array.from({ length: count }, (_, index) => names[(from + index) % names.length] as string)

const RARE = BRANDS.flatMap(brand => NAMES.slice(OCCASIONAL_COUNT).map(name => brand + name))

export interface Product {
  name: string
  quantity: number
  shop: string
  price?: number
}

/** Every other product has a price. */
const toProduct = (name: string): Product => ({
  name,
  quantity: 1 + (name.length % 3),
  shop: SHOPS[name.length % SHOPS.length] as string,
  ...(name.length % 2 === 0 && { price: name.length / 4 })
})

/** @param trip counts back from the latest, so that all families end on the same trips */
export const listTripProducts = (trip: number): Product[] =>
  [
    ...take(STAPLES, trip * STAPLES_PER_TRIP, STAPLES_PER_TRIP),
    ...take(NAMES.slice(0, OCCASIONAL_COUNT), trip * OCCASIONAL_PER_TRIP, OCCASIONAL_PER_TRIP),
    ...take(RARE, trip * NEW_PER_TRIP, NEW_PER_TRIP)
  ].map(toProduct)

/** The items that every list has at the start of a round. */
export const LISTED_PRODUCTS = STAPLES.slice(0, 20).map(toProduct)

export const buildRecipe = (index: number) => ({
  title: `Dinner ${index + 1}`,
  servings: 4,
  ingredients: take(INGREDIENTS, index * 7, INGREDIENTS_PER_RECIPE),
  method: 'Chop everything, and simmer it for half an hour. '.repeat(10)
})
