import { and, asc, eq, lte } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { mails } from '../store/tables.ts'

/** Times are milliseconds since 1970. */
export type MailRow = typeof mails.$inferSelect

/** `mails`: what is still to be sent, by whichever web server comes first. */
export const mailStore = {
  /** The same again changes nothing. */
  async add(db: Db, mail: MailRow): Promise<void> {
    await db.insertNew(mails, mail)
  },

  due: async (db: Db, now: number, limit: number): Promise<MailRow[]> =>
    db.select().from(mails).where(lte(mails.dueAt, now)).orderBy(asc(mails.dueAt)).limit(limit),

  /** Postpones a mail unless its time has changed meanwhile, so that only one server claims it. */
  async putOff(db: Db, mail: MailRow, { dueAt, tries }: Pick<MailRow, 'dueAt' | 'tries'>): Promise<boolean> {
    const isSame = and(eq(mails.id, mail.id), eq(mails.dueAt, mail.dueAt))
    return (await db.update(mails).set({ dueAt, tries }).where(isSame)).affectedRows > 0
  },

  async remove(db: Db, id: string): Promise<void> {
    await db.delete(mails).where(eq(mails.id, id))
  }
}
