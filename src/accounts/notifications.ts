import type { Language } from '../i18n/index.ts'
import { newKey } from '../shared/crypto.ts'
import type { mails } from '../store/tables.ts'
import type { AccountParts } from './deps.ts'

export type Notice = typeof mails.$inferSelect

/** Builds mails to queue in the transaction of the change that they report. Empty where the site sends no mail. */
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
