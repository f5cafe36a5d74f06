import { formatList, getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { fromStoredLanguage } from '../../i18n/stored-language.ts'
import { formatAuthorName } from '../../lists/history/authors.ts'
import { listBasePath } from '../../lists/ids.ts'
import { formatListName } from '../../model/list-name.ts'
import { isolateBidi, truncate } from '../../shared/text.ts'
import type { Db } from '../../store/db.ts'
import type { PushPayload } from '../payload.ts'
import type { PushStore } from '../store.ts'
import type { SubscriptionRow } from '../subscriptions/queries.ts'
import { type Addition, findAdditions } from './additions.ts'
import type { PushMessageRow } from './queries.ts'

const MAX_NAMES = 3
/** With at most seven names, this keeps a message under the 4,096 bytes that every push service accepts. */
const MAX_NAME_LENGTH = 60

const shorten = (name: string): string => truncate(name, MAX_NAME_LENGTH)

/** Joins names as `milk, eggs and bread`, or `milk, eggs and 3 more`. */
function formatNames(language: Language, names: readonly string[]): string {
  const shown = names.length > MAX_NAMES ? names.slice(0, MAX_NAMES - 1) : names
  const count = names.length - shown.length
  const more = count > 0 ? [getTranslatorForLanguage(language)('push.more', { count })] : []
  return formatList(language, [...shown.map(name => isolateBidi(shorten(name))), ...more])
}

/** Returns undefined if there are no additions. */
function describeAdditions(language: Language, additions: readonly Addition[], isUrgent: boolean): string | undefined {
  if (additions.length === 0) return undefined
  const t = getTranslatorForLanguage(language)
  const authors = [...new Map(additions.map(({ author }) => [author.accountId, author])).values()]
  // "A guest" has a capital letter, so it must begin the sentence.
  authors.sort((a, b) => Number(a.who !== null) - Number(b.who !== null))
  const authorNames = authors.map(author => formatAuthorName(t, author))
  const itemNames = additions.map(({ name }) => name)
  return t(isUrgent ? 'push.urgent' : 'push.added', {
    count: authors.length,
    who: formatNames(language, authorNames),
    names: formatNames(language, itemNames)
  })
}

/**
 * Composes a message from the list as it is now. Returns undefined if the sender or the recipient has left the
 * list, the recipient has muted it, or no addition remains.
 */
export async function composePayload(
  store: PushStore,
  db: Db,
  message: PushMessageRow,
  { origin, createdAt, ...stored }: Pick<SubscriptionRow, 'language' | 'languageTag' | 'origin' | 'createdAt'>
): Promise<PushPayload | undefined> {
  const { accountId, listId, senderId } = message
  const list = await store.pushQueue.findList(db, listId)
  if (!list || !(await store.members.findAccess(db, listId, accountId))) return undefined
  if (await store.pushSubscriptions.isMuted(db, { accountId, listId })) return undefined

  const language = fromStoredLanguage(stored)
  const t = getTranslatorForLanguage(language)
  let body: string | undefined
  if (message.kind === 'additions') {
    body = describeAdditions(
      language,
      await findAdditions(store, db, { message, list, subscribedAt: createdAt }),
      message.isUrgent === 1
    )
  } else {
    const sender =
      (await store.members.findAccess(db, listId, senderId)) && (await store.accounts.findIdentity(db, senderId))
    body =
      sender && t('push.shopping', { who: shorten(formatAuthorName(t, { accountId: senderId, who: sender.name })) })
  }
  if (body === undefined) return undefined

  const isFirst = list.firstOf === accountId
  const title = shorten(formatListName(t, { ...list, isFirst }))
  const navigate = `${origin}${listBasePath(isFirst ? 'first' : listId)}/`
  return { web_push: 8030, notification: { title, body, navigate, tag: message.id, lang: language } }
}
