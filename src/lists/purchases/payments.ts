import { and, between, eq, gt } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { tripPayments } from '../../store/tables.ts'

export type TripPayment = Omit<typeof tripPayments.$inferSelect, 'listId'>

/** The effect of a change on a trip's payment. Null means that the trip had none. */
export interface PaymentChange {
  id: string
  before: TripPayment | null
  after: TripPayment | null
}

const { id, paid, version, boughtAt, shop } = tripPayments
const COLUMNS = { id, paid, version, boughtAt, shop }

const isOfList = (listId: number) => eq(tripPayments.listId, listId)

export const isPaymentUnchangedSince = (current: TripPayment | null, { after }: PaymentChange): boolean =>
  current?.version === after?.version

/** Queries on `trip_payments`. A write needs the list's lock. */
export const paymentQueries = {
  /** @param after the actor's `historyStart` */
  findBetween: async (db: Db, listId: number, after: number, from: number, to: number): Promise<TripPayment[]> =>
    db
      .select(COLUMNS)
      .from(tripPayments)
      .where(and(isOfList(listId), gt(version, after), between(boughtAt, from, to))),

  async find(db: Db, listId: number, tripId: string): Promise<TripPayment | null> {
    const [found] = await db
      .select(COLUMNS)
      .from(tripPayments)
      .where(and(isOfList(listId), eq(id, tripId)))
    return found ?? null
  },

  hasAny: async (db: Db, listId: number): Promise<boolean> =>
    (await db.select({ id }).from(tripPayments).where(isOfList(listId)).limit(1)).length > 0,

  async write(tx: Db, listId: number, change: PaymentChange): Promise<void> {
    if (change.before) await tx.delete(tripPayments).where(and(isOfList(listId), eq(id, change.id)))
    if (change.after) await tx.insert(tripPayments).values({ listId, ...change.after })
  },

  /**
   * Reverts changes, given latest first, and returns those of the undo in that order. A payment returns with its old
   * version, so that a member who joined after it still does not see it.
   * @throws `Rollback` if a payment was changed since
   */
  async revert(tx: Db, listId: number, changes: readonly PaymentChange[]): Promise<PaymentChange[]> {
    const reverted: PaymentChange[] = []
    for (const change of changes) {
      const current = await paymentQueries.find(tx, listId, change.id)
      if (!isPaymentUnchangedSince(current, change)) throw new Rollback({ status: 'overtaken' })
      const inverse = { id: change.id, before: current, after: change.before }
      await paymentQueries.write(tx, listId, inverse)
      reverted.unshift(inverse)
    }
    return reverted
  }
}
