import type { Shops } from '../../lists/shops/rules.ts'
import type { DbSession } from '../../store/db-session.ts'
import { isSameName, type Suggestions } from './rules.ts'

export interface Forgetful {
  suggestions: Suggestions
  shops: Pick<Shops, 'forgetName'>
}

/** Forgets names, in the order of each shop, too, but for those that were bought again after `seen`. How many were there. */
export async function forgetNames(
  { suggestions, shops }: Forgetful,
  db: DbSession,
  accountId: number,
  names: readonly string[],
  seen: number
): Promise<number> {
  const gone: string[] = []
  let count = 0
  for (const name of names) {
    const wasThere = await suggestions.forget(db, accountId, name, seen)
    if (wasThere) count += 1
    // Sent again after an answer that was lost, what is left of the name goes, too.
    if (wasThere || !(await suggestions.knows(db, accountId, name))) gone.push(name)
  }
  if (gone.length > 0) await shops.forgetName(db, accountId, other => gone.some(name => isSameName(other, name)))
  return count
}
