import { CENTS_PER_UNIT, MAX_PRICE } from '../../model/prices/price.ts'
import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { PaymentDetail } from '../changes/diff.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import { chooseListCurrency, type OtherCurrencyRejection, writeListCurrency } from '../prices/list-currency.ts'
import type { ListStore } from '../store.ts'
import { paymentQueries } from './payments.ts'
import { openTrips, type TripPage } from './trip-reader.ts'
import { MAX_TRIP_MS, parseTripTime, type Trip } from './trips.ts'

/** A trip's id, or the version of a change that cleared the basket, which stands for the latest of its trips. */
export type TripRef = string | number

/** `currency` is the sign or code that the amount came with. Null removes the payment. */
export interface PaidAmount {
  cents: number | null
  currency?: string | undefined
  /** The version of the list that its form showed. A payment that was changed since is not overwritten. */
  shownVersion?: number | undefined
}

type PaymentRejection =
  | { status: 'tripNotFound' | 'nothingToDo' | 'paymentChanged' | 'paymentHidden' }
  | OtherCurrencyRejection

export type PaymentResult =
  | ChangeApplied<{ payment: PaymentDetail; hasOtherTrips: boolean }>
  | ChangeRejected
  | PaymentRejection

/** Returns the time of a trip's last tick, or of the last one that a change has cleared. It is 0 if there is none. */
const findLastTick = ({ items }: Trip, ref: TripRef): number =>
  items.findLast(({ removedIn }) => typeof ref === 'string' || removedIn === ref)?.doneAt ?? 0

export type TripService = ReturnType<typeof createTripService>

/** Creates the service that shows a list's trips, and stores what was paid for them. */
export function createTripService(store: ListStore) {
  /** Returns the trips that a reference may mean, the likeliest first. */
  async function find(db: DbSession, access: ListAccess, ref: TripRef): Promise<Trip[]> {
    const reader = await openTrips(store, db, access)
    if (!reader) return []
    if (typeof ref === 'number') {
      const trips = (await reader.readCleared(ref)).filter(trip => findLastTick(trip, ref))
      return trips.sort((a, b) => findLastTick(b, ref) - findLastTick(a, ref))
    }
    const time = parseTripTime(ref)
    const trips = time === undefined ? [] : await reader.readPeriod(time - MAX_TRIP_MS, time + 2 * MAX_TRIP_MS)
    const trip = trips.find(({ id }) => id === ref) ?? trips.find(({ formerIds }) => formerIds.has(ref))
    return trip ? [trip] : []
  }

  return {
    find,

    /** Returns undefined if the list does not exist. */
    getPage: async (db: DbSession, access: ListAccess, before?: number): Promise<TripPage | undefined> =>
      (await openTrips(store, db, access))?.readPage(before),

    /**
     * Stores what was paid, by a change that can be undone. An amount for a cleared basket adds to its trip's payment,
     * because an earlier visit or a partner's basket has a receipt of its own.
     */
    async pay(
      db: DbSession,
      access: ListAccess,
      ref: TripRef,
      amount: PaidAmount,
      key?: string
    ): Promise<PaymentResult> {
      const [trip, otherTrip] = await find(db, access, ref)
      const { cents, currency: sign, shownVersion = Infinity } = amount
      const request = createChangeRequest(access.actorId, key, 'pay', access.id, ref, cents ?? '', sign ?? '')
      const outcome = await store.changes.applyToList<PaymentRejection>(db, request, access, async (tx, list) => {
        if (!trip) throw new Rollback<PaymentRejection>({ status: 'tripNotFound' })
        const { id, shop } = trip
        const currency = chooseListCurrency(list.currency, [{ price: cents, currency: sign }], access.localeCurrency)
        const before = await paymentQueries.find(tx, list.id, id)
        if (before && before.version <= list.historyStart)
          throw new Rollback<PaymentRejection>({ status: 'paymentHidden' })
        const known = before?.paid ?? null
        const boughtAt = findLastTick(trip, ref) || trip.at
        // A basket that was restored and cleared again has the same receipt.
        const sum = Math.min(
          (before && before.boughtAt !== boughtAt ? before.paid : 0) + (cents ?? 0),
          MAX_PRICE * CENTS_PER_UNIT
        )
        const paid = typeof ref === 'number' ? (cents === null ? known : sum) : cents
        if (paid === known) throw new Rollback<PaymentRejection>({ status: 'nothingToDo' })
        if (before && before.version > shownVersion) throw new Rollback<PaymentRejection>({ status: 'paymentChanged' })
        const change = { id, before, after: paid === null ? null : { id, paid, version: list.version, boughtAt, shop } }
        await paymentQueries.write(tx, list.id, change)
        return {
          kind: 'edit',
          detail: { items: [], payment: { shop, paid, currency } },
          sideEffects: { payments: [change], ...(await writeListCurrency(tx, list, currency)) }
        }
      })
      return toChangeResult(outcome, ({ detail }) => ({
        payment: detail.payment as PaymentDetail,
        hasOtherTrips: otherTrip !== undefined
      }))
    }
  }
}
