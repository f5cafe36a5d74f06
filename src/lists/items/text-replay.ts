// Recognises the retry of a typed addition whose text is now parsed differently: by another release, or because the
// account knows other shops. The digest of the parsed items then differs, so the text itself is compared.

import { computeSha256Digest } from '../../shared/crypto.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import { isFirstListId, type ListAccess } from '../access.ts'
import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import type { RecordedChange } from '../changes/change-log.ts'
import type { ListStore } from '../store.ts'
import type { SubmittedItemFields } from './fields.ts'

/** The text of a typed addition, and any other parameter of the request that changes what the text does. */
export interface TypedRequest {
  text: string
  variant?: string | undefined
}

/** Returns the digest of a typed addition's text, as it was sent. */
export const computeTextDigest = (list: ListAccess, { text, variant = '' }: TypedRequest): string =>
  computeSha256Digest('typed text', list.id, variant, text)

/** What one line of a recorded addition became. */
export interface RecordedLine extends SubmittedItemFields {
  /** Set if the line created the item, so that the item's amount is the line's. */
  isNew: boolean
}

const toWords = (text: string): string[] => foldCaseAndAccents(text).match(/\p{L}+/gu) ?? []

/**
 * Decides whether a change without a text digest, which an older release wrote, came from this text. The recorded names
 * must consist of the text's words, and must cover the names that the text gives now. A line whose name is read as
 * before must have the same quantity, and no price.
 */
function wasParsedFromText(
  recorded: readonly RecordedLine[],
  text: string,
  parsed: readonly SubmittedItemFields[]
): boolean {
  // The item of a merged line may have a singular or plural of the name, or may have been renamed or removed since.
  const created = recorded.filter(({ isNew }) => isNew)
  const textWords = new Set(toWords(text))
  if (!created.every(({ name }) => toWords(name).every(word => textWords.has(word)))) return false
  if (recorded.some(({ name }) => name === '')) return true
  const recordedWords = new Set(recorded.flatMap(line => toWords([line.name, line.unit, line.shop, line.note].join())))
  return parsed.every(({ name, thousandths, price }) => {
    const sameName = created.filter(line => line.name === name)
    return sameName.length > 0
      ? price === undefined && sameName.some(line => line.thousandths === thousandths)
      : toWords(name).every(word => recordedWords.has(word))
  })
}

export function createTextReplayFinder({ changes, items }: ListStore) {
  async function readRecordedLines(db: DbSession, list: ListAccess, { detail }: RecordedChange) {
    const changed = detail.items.filter(({ after }) => after !== null)
    const mergedIds = changed.flatMap(({ id, before }) => (before ? id : []))
    const current = new Map((await items.findByIds(db, list, mergedIds)).map(item => [item.id, item]))
    return (detail.each ?? changed.map((_, index) => index)).map((itemIndex, index): RecordedLine => {
      const change = changed[itemIndex]
      const duplicate = detail.present?.find(present => present.index === index)?.item
      const content = { ...(change && current.get(change.id)), ...duplicate, ...change?.after }
      const { name = '', thousandths = QUANTITY_SCALE, unit = '', shop = '', note = '' } = content
      return { name, thousandths, unit, shop, note, isNew: change?.before === null }
    })
  }

  /**
   * Finds the addition that an earlier request with this idempotency key and text recorded.
   * @param parsed the items that the text gives now; empty if it is now rejected
   */
  return async function findTextReplay(
    db: DbSession,
    list: ListAccess,
    key: string,
    typed: TypedRequest,
    parsed: readonly SubmittedItemFields[]
  ): Promise<{ change: RecordedChange; lines: RecordedLine[] } | undefined> {
    const change = await changes.findByKey(db, list.actorId, key)
    if (change?.kind !== 'add') return undefined
    if (change.textDigest !== null && change.textDigest !== computeTextDigest(list, typed)) return undefined
    if (change.listId !== (isFirstListId(list.id) ? (await items.findList(db, list))?.id : list.id)) return undefined
    const lines = await readRecordedLines(db, list, change)
    if (change.textDigest === null && !wasParsedFromText(lines, typed.text, parsed)) return undefined
    await db.awaitDurability()
    return { change, lines }
  }
}
