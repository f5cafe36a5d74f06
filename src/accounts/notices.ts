import type { Language } from '../i18n/index.ts'
import { newKey } from '../keys.ts'
import type { mails } from '../store/tables.ts'
import type { AccountParts } from './parts.ts'

export type Notice = typeof mails.$inferSelect

/** Mails to be added in the transaction of what they tell of, for any web server to send; none where the site has no mail. */
export function noticesFor(
  { hasMail }: Pick<AccountParts, 'hasMail'>,
  { accountId, language }: { accountId: number; language: Language },
  what: Pick<Notice, 'kind' | 'address'>[]
): Notice[] {
  const now = Date.now()
  return (hasMail ? what : []).map(one => {
    return { id: newKey(), accountId, language, ...one, queuedAt: now, dueAt: now, tries: 0 }
  })
}
