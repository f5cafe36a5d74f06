// A row of `remembered` holds the latest use of a name in its columns, and the uses before it in `earlierUses`.

import { type SQL, sql } from 'drizzle-orm'
import { rememberedItems } from '../../store/tables.ts'

/** The fields of a use, in their stored order. */
const FIELDS = ['boughtAt', 'thousandths', 'listId', 'name', 'unit', 'shop', 'listShop'] as const
/** Ends each field. It is a control character, which an item's texts cannot contain. */
const SEPARATOR = '\u001f'
/** The width of the column, which holds about eight uses. The oldest one may be cut off. */
const MAX_LENGTH = 400

/** One addition or purchase of a name. `boughtAt` is the time of its change, by which an undo finds it. */
export type NameUse = Pick<typeof rememberedItems.$inferSelect, (typeof FIELDS)[number]>

const storedColumns = sql.join([...FIELDS.map(field => rememberedItems[field]), rememberedItems.earlierUses], sql`, `)
const allUses = sql`concat_ws(${sql.raw(`'${SEPARATOR}'`)}, ${storedColumns})`

/** The value of `earlierUses` in a statement that overwrites the latest use. It saves each addition a read. */
export const pushLatestUseSql: SQL = sql`substr(${allUses}, 1, ${sql.raw(String(MAX_LENGTH))})`

export const serializeUses = (uses: readonly NameUse[]): string =>
  uses.flatMap(use => FIELDS.map(field => use[field] + SEPARATOR)).join('')

/** Returns the uses that a row holds, latest first. */
export function listUses({ earlierUses, ...latest }: NameUse & { earlierUses: string }): NameUse[] {
  const uses = [latest]
  const values = earlierUses.split(SEPARATOR)
  while (values.length > FIELDS.length) {
    const [boughtAt, thousandths, listId, name = '', unit = '', shop = '', listShop = ''] = values.splice(
      0,
      FIELDS.length
    )
    const numbers = { boughtAt: Number(boughtAt), thousandths: Number(thousandths), listId: Number(listId) }
    uses.push({ name, unit, shop, listShop, ...numbers })
  }
  return uses
}
