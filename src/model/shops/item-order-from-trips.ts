import { HOUR_MS } from '../../shared/time.ts'

/** Learns a shop's item order from the order in which items were ticked there. All item and shop names are folded. */

interface Tick {
  name: string
  /** The shops where the item can be bought. */
  shops: readonly string[]
  at: number
}

export interface ShoppingTrip {
  shop: string
  /** The time of the trip's last tick. */
  at: number
  /**
   * Item names in the order in which they were ticked. Names ticked at the same time share a stop and are unordered
   * within it.
   */
  stops: readonly (readonly string[])[]
}

/** The longest gap between two ticks of one trip. A longer gap starts a new trip. */
const TRIP_GAP_MS = 3 * HOUR_MS
/** The fewest ticks that show a walk through a shop. Somebody who needs less goes straight to each thing. */
const MIN_TICKS_PER_WALK = 5
/** The maximum time between two ticks for an item with several shops to be assigned to the other tick's shop. */
const NEARBY_TICK_MS = HOUR_MS / 2
/** The time after which a trip's weight has halved. */
const TRIP_HALF_LIFE_MS = 60 * 24 * HOUR_MS
/** The evidence needed to swap two names in a shop's order, in trips. */
const SWAP_THRESHOLD = 0.25
/** The maximum number of item names in a shop's order. */
export const MAX_ITEM_NAMES_PER_SHOP_ORDER = 300
/** The tolerance for comparing scores. */
const EPSILON = 1e-9
const MAX_SWEEPS = 8

/**
 * Groups ticks, given in any order, into shopping trips. An item with several shops is assigned to the shop of the
 * nearest tick.
 */
export function groupTicksIntoTrips(ticks: readonly Tick[]): ShoppingTrip[] {
  const sorted = [...ticks].sort((a, b) => a.at - b.at)
  const currentTrips = new Map<string, { shop: string; at: number; stops: string[][] }>()
  const allTrips: ShoppingTrip[] = []
  const shops = inferShops(sorted)
  for (const [index, { name, at }] of sorted.entries()) {
    const shop = shops[index]
    if (shop === undefined) continue
    const current = currentTrips.get(shop)
    if (current && at - current.at <= TRIP_GAP_MS) {
      const last = current.stops.at(-1)
      if (at === current.at) last?.push(name)
      else current.stops.push([name])
      current.at = at
    } else {
      const trip = { shop, at, stops: [[name]] }
      currentTrips.set(shop, trip)
      allTrips.push(trip)
    }
  }
  return allTrips.filter(({ stops }) => stops.length > 1)
}

/** Returns the ticked items that show a walk: not those of short trips, nor urgent ones, which are fetched first. */
export function selectWalkedItems<T extends { doneAt?: number | null; urgentAt?: number | null }>(
  ticked: readonly T[]
): T[] {
  const trips: T[][] = []
  let previousAt = Number.NEGATIVE_INFINITY
  for (const item of ticked.toSorted((a, b) => (a.doneAt ?? 0) - (b.doneAt ?? 0))) {
    if (!item.doneAt || item.urgentAt) continue
    if (item.doneAt - previousAt > TRIP_GAP_MS) trips.push([])
    trips.at(-1)?.push(item)
    previousAt = item.doneAt
  }
  return trips.filter(trip => trip.length >= MIN_TICKS_PER_WALK).flat()
}

/** Returns, for each tick, the latest one up to it whose only shop is among its own. */
function findPrecedingTicks(ticks: readonly Tick[]): (Tick | undefined)[] {
  const latestIndexes = new Map<string | undefined, number>()
  return ticks.map(({ shops }, index) => {
    if (shops.length === 1) latestIndexes.set(shops[0], index)
    return ticks[Math.max(...shops.map(shop => latestIndexes.get(shop) ?? -1))]
  })
}

/** Returns the shop of each tick; undefined if its item has several, and no nearby tick tells which. */
function inferShops(sorted: readonly Tick[]): (string | undefined)[] {
  const preceding = findPrecedingTicks(sorted)
  const following = findPrecedingTicks(sorted.toReversed()).reverse()
  return sorted.map(({ at }, index) => {
    const getGap = (other: Tick | undefined) => (other ? Math.abs(other.at - at) : Number.POSITIVE_INFINITY)
    const nearest = getGap(preceding[index]) <= getGap(following[index]) ? preceding[index] : following[index]
    return getGap(nearest) < NEARBY_TICK_MS ? nearest?.shops[0] : undefined
  })
}

/** The evidence from all trips on which name of each pair comes first. */
interface Evidence {
  /** The known names, then new ones, those of the newest trips first. */
  names: readonly string[]
  /** The indexes of the names that occur in trips, those of the newest trips first. */
  recent: readonly number[]
  /** A matrix with a row for each name a: the weight for a coming before b, or negative if it comes after. */
  net: Float64Array
  /** A matrix of whether any trip had one of two names before the other. */
  isKnown: Uint8Array
}

function weighEvidence(known: readonly string[], trips: readonly ShoppingTrip[], now: number): Evidence {
  const indexes = new Map<string, number>()
  const getIndex = (name: string): number => {
    const index = indexes.get(name) ?? indexes.size
    indexes.set(name, index)
    return index
  }
  known.forEach(getIndex)
  const newestFirst = [...trips].sort((a, b) => b.at - a.at)
  const weightedTrips = newestFirst.map(({ at, stops }) => ({
    weight: 2 ** (-Math.max(0, now - at) / TRIP_HALF_LIFE_MS),
    stops: stops.map(stop => stop.map(getIndex))
  }))
  const size = indexes.size
  const net = new Float64Array(size * size)
  const isKnown = new Uint8Array(size * size)
  const recent = new Set<number>()
  for (const { weight, stops } of weightedTrips) {
    const seen = new Set<number>()
    for (const stop of stops) {
      const fresh = stop.filter(name => !seen.has(name))
      for (const name of fresh) {
        for (const earlier of seen) {
          const [forward, backward] = [earlier * size + name, name * size + earlier]
          net[forward] = (net[forward] ?? 0) + weight
          net[backward] = (net[backward] ?? 0) - weight
          isKnown[forward] = isKnown[backward] = 1
        }
      }
      for (const name of fresh) seen.add(name)
    }
    for (const name of seen) recent.add(name)
  }
  return { names: [...indexes.keys()], recent: [...recent], net, isKnown }
}

/**
 * Computes a shop's new item order from the known order and the trips since. A pair is swapped only if the trips with
 * both items favour that by more than SWAP_THRESHOLD; names on no trip keep their position. A new name goes after the
 * names that it followed on trips, or else before those that followed it.
 */
export function learnItemOrderFromTrips(
  known: readonly string[],
  trips: readonly ShoppingTrip[],
  now: number
): string[] {
  const knownNames = [...new Set(known)]
  const { names, recent, net, isKnown } = weighEvidence(knownNames, trips, now)
  const size = names.length
  const score: Score = (a, b) => {
    const pairIndex = a * size + b
    if (!isKnown[pairIndex]) return 0
    const bias = a >= knownNames.length || b >= knownNames.length ? 0 : a < b ? SWAP_THRESHOLD : -SWAP_THRESHOLD
    return (net[pairIndex] ?? 0) + bias
  }

  const order = knownNames.map((_, index) => index)
  for (const name of recent) {
    if (name >= knownNames.length) order.splice(findBestPosition(order, name, score).forNew, 0, name)
  }
  // Each move improves the total score, so this converges, usually long before MAX_SWEEPS.
  let moved = true
  for (let sweep = 0; moved && sweep < MAX_SWEEPS; sweep += 1) {
    moved = false
    for (const name of recent) {
      const from = order.indexOf(name)
      order.splice(from, 1)
      const { nearest, gain } = findBestPosition(order, name, score, from)
      const isBetter = gain > EPSILON
      order.splice(isBetter ? nearest : from, 0, name)
      moved ||= isBetter
    }
  }
  return truncateOrder(order, new Set(recent)).map(index => names[index] ?? '')
}

/** Returns the weight in favour of a coming before b. */
type Score = (a: number, b: number) => number

/**
 * Finds the best positions for a name: `nearest` to its old index `from`, with the `gain` in score, and `forNew` for a
 * new name.
 */
function findBestPosition(others: readonly number[], name: number, score: Score, from = 0) {
  // At position i the name precedes the others from i on; each step to the right swaps one pair.
  const values = [0]
  let value = 0
  let best = 0
  let [follows, isFollowed] = [false, false]
  for (const other of others) {
    const after = score(other, name)
    if (after > 0) follows = true
    if (after < 0) isFollowed = true
    value += 2 * after
    values.push(value)
    if (value > best) best = value
  }
  const isBest = (index: number) => best - (values[index] ?? 0) <= EPSILON
  let [first, last, nearest] = [-1, -1, -1]
  for (let index = 0; index < values.length; index += 1) {
    if (!isBest(index)) continue
    if (first < 0) first = index
    if (nearest < 0 || Math.abs(index - from) < Math.abs(nearest - from)) nearest = index
    last = index
  }
  const forNew = follows ? first : isFollowed ? last : others.length
  return { nearest, forNew, gain: best - (values[from] ?? 0) }
}

/** Truncates an order to MAX_ITEM_NAMES_PER_SHOP_ORDER, first dropping names that were not bought recently, from the end. */
function truncateOrder(order: readonly number[], recent: ReadonlySet<number>): number[] {
  let excess = order.length - MAX_ITEM_NAMES_PER_SHOP_ORDER
  if (excess <= 0) return [...order]
  const remaining = [...order].reverse().filter(name => recent.has(name) || excess-- <= 0)
  return remaining.reverse().slice(0, MAX_ITEM_NAMES_PER_SHOP_ORDER)
}
