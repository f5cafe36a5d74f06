import type { Language } from '../../i18n/languages.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import type { SuggestionService } from '../../lists/suggestions/service.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { foldItemName } from '../../model/names/fold.ts'
import type { DbSession } from '../../store/db-session.ts'

export interface SuggestionRemovalDeps {
  suggestionService: SuggestionService
  shopService: Pick<ShopService, 'removeNameFromAllOrders'>
}

/**
 * Removes names from the suggestions and from the shops' item orders, unless they were bought again after `seenAt`.
 * Returns how many were removed.
 */
export async function removeSuggestedNames(
  { suggestionService, shopService }: SuggestionRemovalDeps,
  db: DbSession,
  accountId: number,
  names: readonly string[],
  seenAt: number,
  language?: Language
): Promise<number> {
  const removedNames: string[] = []
  let count = 0
  for (const name of names) {
    const wasRemoved = await suggestionService.remove(db, accountId, name, seenAt, language)
    if (wasRemoved) count += 1
    // An earlier attempt may have failed between the two steps, so a name that is already missing is removed from the
    // orders too.
    if (wasRemoved || !(await suggestionService.has(db, accountId, name))) removedNames.push(name)
  }
  const toKey = (name: string) => toNameKey(foldItemName(name))
  const removedKeys = new Set(removedNames.map(toKey))
  if (removedKeys.size > 0)
    await shopService.removeNameFromAllOrders(db, accountId, name => removedKeys.has(toKey(name)))
  return count
}
