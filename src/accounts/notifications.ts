import type { Language } from '../i18n/index.ts'
import { toStoredLanguage } from '../i18n/stored-language.ts'
import { generateRandomId } from '../shared/crypto.ts'
import type { mails } from '../store/tables.ts'
import type { AccountDeps } from './deps.ts'

export type NotificationMailRow = typeof mails.$inferSelect

/**
 * Builds the mails to queue in the same transaction as the change that they report. Returns none if mail is not
 * configured.
 */
export function buildNotificationMails(
  { hasMail }: Pick<AccountDeps, 'hasMail'>,
  { accountId, language }: { accountId: number; language: Language },
  messages: Pick<NotificationMailRow, 'kind' | 'address'>[]
): NotificationMailRow[] {
  const now = Date.now()
  return (hasMail ? messages : []).map(message => {
    return {
      id: generateRandomId(),
      accountId,
      ...toStoredLanguage(language),
      ...message,
      queuedAt: now,
      dueAt: now,
      tries: 0
    }
  })
}
