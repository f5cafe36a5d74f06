import type { FastifyRequest } from 'fastify'
import { getPriceFormat } from '../../http/response/price-format.ts'
import { getLocale, type Language } from '../../i18n/languages.ts'
import type { TripPage } from '../../lists/purchases/trip-reader.ts'
import type { BoughtItem, Trip } from '../../lists/purchases/trips.ts'
import { formatAmounts } from '../../model/amounts/sums.ts'
import { formatMoney } from '../../model/prices/currency.ts'
import { formatPriceInput } from '../../model/prices/form-fields.ts'
import type { PriceFormat } from '../../model/prices/labels.ts'
import { decodeNeeds } from '../../model/row/columns.ts'
import { getShownTotal, hasOpenNeed, type Row } from '../../model/row/row.ts'
import { groupBy } from '../../shared/group-by.ts'

type Presented = Record<string, unknown>

/** Beside an open need, the amounts are only those of dishes, and have a plus sign as on the list. */
function formatBoughtAmounts(row: Row, language: Language): string {
  const text = formatAmounts(getShownTotal(row), language)
  return text && hasOpenNeed(row) ? `+ ${text}` : text
}

const isFullyPriced = ({ items }: Trip): boolean => items.every(({ cost }) => cost !== null)

/** Returns an empty string if nothing is known. */
function formatSum(amounts: readonly (number | null)[], isComplete: boolean, format: PriceFormat): string {
  const known = amounts.filter(cents => cents !== null)
  if (known.length === 0) return ''
  const sum = formatMoney(
    known.reduce((total, cents) => total + BigInt(cents), 0n),
    format
  )
  return isComplete ? sum : format.t('price.js.atLeast', { total: sum })
}

const presentItem = (item: BoughtItem, format: PriceFormat): Presented => ({
  id: item.id,
  name: item.name,
  amount: formatBoughtAmounts(decodeNeeds(item), format.language),
  cost: formatSum([item.cost], true, format),
  at: item.doneAt,
  isInBasket: item.removedIn === undefined
})

const presentTrip = (trip: Trip, format: PriceFormat): Presented => ({
  id: trip.id,
  at: trip.at,
  shop: trip.shop,
  total: formatSum([trip.total], isFullyPriced(trip), format),
  paid: formatPriceInput(trip.payment?.paid ?? null, format.language),
  paidLabel: formatSum([trip.payment?.paid ?? null], true, format),
  items: trip.items.map(item => presentItem(item, format))
})

/**
 * Returns the months for views/partials/trips.njk.
 * @param maxTrips how many trips are shown. A month's sum still counts all.
 */
export function presentMonths(request: FastifyRequest, { list, trips }: TripPage, maxTrips = Infinity): Presented[] {
  const format = getPriceFormat(request, list)
  const months = new Intl.DateTimeFormat(getLocale(format.language), { month: 'long', year: 'numeric' })
  const all = groupBy(trips, ({ at }) => months.format(at))
  const shown = groupBy(trips.slice(0, maxTrips), ({ at }) => months.format(at))
  return Array.from(shown, ([name, shownTrips]) => {
    const ofMonth = all.get(name) ?? []
    const amounts = ofMonth.map(({ payment, total }) => payment?.paid ?? total)
    const isComplete = ofMonth.every(trip => trip.payment || isFullyPriced(trip))
    return {
      name,
      sum: formatSum(amounts, isComplete, format),
      trips: shownTrips.map(trip => ({ ...presentTrip(trip, format), listed: list.version }))
    }
  })
}
