import type { TranslateFunction } from '../i18n/index.ts'

/**
 * Returns the name that a user sees for a list. An unnamed list is, or was, an account's first list, and other members
 * see it under its owner's name. `isFirst` means that it is this user's own first list.
 */
export function formatListName(
  t: TranslateFunction,
  { name, isFirst, owner }: { name: string; isFirst: boolean; owner: string }
): string {
  if (name) return name
  return isFirst ? t('list.title') : t('list.ofOwner', { owner })
}
