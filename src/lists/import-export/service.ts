import type { ImportExportItem, ListData } from '../../formats/types.ts'
import type { Language } from '../../i18n/index.ts'
import { withItemFieldDefaults } from '../../model/items/fields.ts'
import { toPricePer } from '../../model/prices/basis.ts'
import { FALLBACK_CURRENCY } from '../../model/prices/currency.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { mapYielding, yieldIfDue } from '../../shared/event-loop.ts'
import { extend } from '../../shared/extend.ts'
import type { DbSession } from '../../store/db-session.ts'
import { createOwnerListAccess, type ListAccess } from '../access.ts'
import { withGuessedAisle } from '../aisles/assign.ts'
import { findCorrectedAisle, readAisleCorrections } from '../aisles/corrections.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type RecordedChange, toChangeResult } from '../changes/results.ts'
import { toFrozenImportFormat } from '../frozen-formats.ts'
import { toContent } from '../items/add/complete.ts'
import { createRetryRecognizer } from '../items/add/retries.ts'
import { type AddRejection, addToLockedList } from '../items/add/service.ts'
import type { NewItem } from '../items/add/types.ts'
import { hasDishTitles, withoutDishTitles } from '../items/dish-titles.ts'
import type { LayoutRejection } from '../layout/queries.ts'
import { assertCanOwnMoreLists, type ListLimitExceeded } from '../list-quota.ts'
import { findPriceBasisChoice, readPriceBases } from '../prices/basis-choices.ts'
import type { ListService } from '../service.ts'
import type { ListStore } from '../store.ts'
import { splitIntoChanges } from './change-batches.ts'
import { importLayouts } from './merge-layouts.ts'
import { createImportReplayOperations, formatAdditionPart, type ImportRequest } from './replay.ts'

export type ImportService = ReturnType<typeof createImportService>

/** Lists show the highest id first, so a file's first item is added last. */
const toAdditions = ({ items }: ListData) => splitIntoChanges(items.toReversed())

/** Returns the items of a file's lists for adding them to an existing list. */
export const toItemsForExistingList = (lists: readonly ListData[]): (NewItem & ImportExportItem)[] =>
  lists
    .flatMap(({ items, currency }) => items.map(item => (currency && hasAnyPrice(item) ? { ...item, currency } : item)))
    .reverse()

/**
 * Returns the digest input of an import. One that needs several changes, which no earlier release could record, is
 * hashed in parts to save memory.
 */
async function toDigestInput(lists: readonly ListData[]): Promise<string> {
  const serialize = (some: readonly ListData[]) => JSON.stringify(toFrozenImportFormat(some))
  const divided = lists.map(list => ({ list, additions: toAdditions(list) }))
  if (divided.every(({ additions }) => additions.length <= 1)) return serialize(lists)
  const digests: string[] = []
  for (const { list, additions } of divided)
    for (const items of [[], ...additions]) {
      await yieldIfDue()
      digests.push(computeSha256Digest(serialize([{ ...list, items }])))
    }
  return digests.join()
}

/** The statements that create a list take about as long as inserting this many items. */
const ROWS_PER_LIST = 50

/** Returns the lists with an aisle for each item. A new list has no corrections yet. */
export async function withGuessedAisles(lists: readonly ListData[], language?: Language): Promise<ListData[]> {
  const completed: ListData[] = []
  for (const list of lists) {
    const items = await mapYielding(list.items, item => withGuessedAisle({ aisle: '', ...item }, language))
    completed.push({ ...list, items })
  }
  return completed
}

/** The stored detail of an import has the item's fields first. */
const toImportedContent = (item: ImportExportItem, at: number, language: Language | undefined): ItemContent =>
  extend(withItemFieldDefaults(item), toContent({ ...item, isPriceGuessed: true }, at, language))

/** Creates the service that imports lists atomically and undoes imports. */
export function createImportService(store: ListStore, { remove }: Pick<ListService, 'remove'>) {
  const { lists, items: itemQueries, changes, history, members } = store
  const { addOnce } = createRetryRecognizer(store)

  return {
    ...createImportReplayOperations(store),

    /** Returns a file's lists with the aisles and price bases that the users of `access` chose, which an import applies. */
    async withListChoices(db: DbSession, access: ListAccess, fileLists: readonly ListData[]): Promise<ListData[]> {
      const { language } = access
      const listId = (await itemQueries.findList(db, access))?.id ?? 0
      const all = fileLists.flatMap(({ items }) => items)
      const corrections = await readAisleCorrections(
        db,
        listId,
        all.flatMap(({ name, aisle }) => (aisle ? name : [])),
        language
      )
      const bases = await readPriceBases(
        db,
        listId,
        all.filter(({ isBasisAssumed }) => isBasisAssumed),
        language
      )
      const withChoices = (item: ImportExportItem): ImportExportItem => {
        const aisle = item.aisle && findCorrectedAisle(corrections, item.name, language)
        const basis = item.isBasisAssumed && findPriceBasisChoice(bases, item, language)
        return { ...item, ...(aisle && { aisle }), ...(basis && { pricePer: toPricePer(basis, item) }) }
      }
      return fileLists.map(list => ({ ...list, items: list.items.map(withChoices) }))
    },

    /** Merges the items and aisles of a file's lists into an existing list, as one change. */
    async importIntoList(db: DbSession, list: ListAccess, importedLists: readonly ListData[], request: ImportRequest) {
      const addition = { items: toItemsForExistingList(importedLists), source: 'copy', ifListed: 'sum' } as const
      if (splitIntoChanges(addition.items).length > 1) return { status: 'tooLargeToAdd' } as const
      const { actorId, language, localeCurrency: assumedCurrency } = list
      return addOnce<AddRejection | LayoutRejection>(db, list, addition, request, async (tx, locked, at) => {
        const merged = await importLayouts(tx, locked, importedLists)
        const imported = toItemsForExistingList(merged.lists).map(item => ({ ...item, isPriceGuessed: true }))
        const hidesTitles = imported.some(hasDishTitles) && (await members.isVisibleToOthers(tx, locked, actorId))
        const hideTitles = (item: NewItem) =>
          hasDishTitles(item) ? { ...item, needs: withoutDishTitles(toContent(item), language).needs } : item
        const items = hidesTitles ? imported.map(hideTitles) : imported
        const matched = { ...addition, items }
        const change = await addToLockedList(store, tx, locked, matched, { actorId, at, language, assumedCurrency })
        return { ...change, detail: { ...change.detail, ...merged.detail } }
      })
    },

    /**
     * Creates the lists with their items, and returns their ids in `lists`, in the given order. The returned change is
     * the one that created the last list.
     * @param importedLists must not be empty
     * @param localeCurrency the currency of a list that has prices and names none
     * @param textDigest the digest of the request as it was sent, by which `findReplay` recognises a retry
     */
    async importLists(
      db: DbSession,
      accountId: number,
      importedLists: readonly ListData[],
      key?: string,
      language?: Language,
      localeCurrency = FALLBACK_CURRENCY,
      textDigest?: string
    ): Promise<ChangeApplied<{ lists: number[] }> | ChangeRejected | ListLimitExceeded> {
      const completedLists = await withGuessedAisles(importedLists, language)
      const changeRequest = createChangeRequest(accountId, key, 'import', await toDigestInput(importedLists))
      if (textDigest) changeRequest.textDigest = textDigest
      const itemCount = completedLists.reduce((sum, { items }) => sum + items.length, 0)
      // The preparation takes seconds on a busy machine, and is no time spent on the database.
      db.resetDeadline()
      const outcome = await changes.applyToLists<ListLimitExceeded>(db, changeRequest, async (tx, recordChange) => {
        await tx.expectRows(itemCount + ROWS_PER_LIST * completedLists.length)
        await assertCanOwnMoreLists(tx, accountId, importedLists.length, changeRequest.at)
        const listIds: number[] = []
        const allContents: ItemContent[] = []
        let lastChange: RecordedChange | undefined
        for (const listData of completedLists) {
          const { name, isTemplate, isArchived, items, currency } = listData
          let additions = toAdditions(listData)
          const list = await lists.add(tx, {
            ownerId: accountId,
            createdAt: changeRequest.at,
            name,
            isTemplate,
            putAwayAt: isArchived ? changeRequest.at : null,
            currency: currency ?? (items.some(hasAnyPrice) ? localeCurrency : ''),
            version: 1 + additions.length
          })
          listIds.push(list.id)
          if (listData.layout) additions = (await importLayouts(tx, list, [listData])).lists.flatMap(toAdditions)
          // Version 1 creates the list with its aisles. The following changes, which can be undone, add its items.
          let version = 1
          for (const [index, addition] of additions.entries()) {
            const contents = await mapYielding(addition, item => toImportedContent(item, changeRequest.at, language))
            const listAtAddition = { ...list, version: version + 1 }
            const ids = await listWriter.add(tx, listAtAddition, contents)
            const added = contents.map((after, at) => ({ id: ids[at] as number, before: null, after })).reverse()
            const part = formatAdditionPart(listIds.length - 1, index)
            const recorded = await recordChange(listAtAddition, { kind: 'add', detail: { items: added } }, part)
            version = recorded.version
            allContents.push(...contents.toReversed())
          }
          const detail = { items: [], list: { before: {}, after: { name, isTemplate } } }
          const listAtCreation = { ...list, version: 1 }
          lastChange =
            listIds.length < importedLists.length
              ? await recordChange(listAtCreation, { kind: 'make', detail }, `list ${listIds.length}`)
              : await recordChange(listAtCreation, {
                  kind: 'make',
                  detail: { ...detail, imported: listIds },
                  added: allContents
                })
        }
        return lastChange as RecordedChange
      })
      return toChangeResult(outcome, ({ detail }) => ({ lists: detail.imported ?? [] }))
    },

    /**
     * Deletes the lists that this change imported and returns their ids. Each can be restored for 30 days. Returns
     * undefined if there is no such import.
     */
    async undoImport(
      db: DbSession,
      accountId: number,
      { listId, version }: { listId: number; version: number },
      key: string
    ): Promise<number[] | undefined> {
      // Include deleted lists, because a retry finds the list already deleted.
      if (!(await lists.findIncludingRemoved(db, accountId, listId))) return undefined
      const change = await history.find(db, listId, version)
      const listIds = change?.detail.imported
      for (const id of listIds ?? [])
        await remove(db, createOwnerListAccess(accountId, id), computeSha256Digest(key, id))
      return listIds
    }
  }
}
