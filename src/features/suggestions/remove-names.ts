import type { Shops } from '../../lists/shops/service.ts'
import { isSameName, type Suggestions } from '../../lists/suggestions/service.ts'
import type { DbSession } from '../../store/db-session.ts'

export interface Forgetful {
  suggestions: Suggestions
  shops: Pick<Shops, 'forgetName'>
}

/**
 * Removes names from the suggestions and from the shops' orders, unless they were bought again after `seen`. Returns how
 * many were removed.
 */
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
    // A first try may have failed between the two steps, so a name that is already gone is taken out of the orders, too.
    if (wasThere || !(await suggestions.knows(db, accountId, name))) gone.push(name)
  }
  if (gone.length > 0) await shops.forgetName(db, accountId, other => gone.some(name => isSameName(other, name)))
  return count
}
