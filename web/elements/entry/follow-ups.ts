// Predicts the effect of the buttons that the server offers with its messages (src/lists/items/buttons/).

import { completeEdit } from '../../../src/model/items/edits.ts'
import {
  FOLLOW_UP_BUTTON_TARGET,
  findOfferedDish,
  parseFollowUpButtonValue
} from '../../../src/model/items/follow-up-fields.ts'
import { createMergeCandidates } from '../../../src/model/merging/candidates.ts'
import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { decodeRow } from '../../../src/model/row/columns.ts'
import { parseQuickEntryText } from '../../../src/text/entries.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import { createProductKey } from '../../../src/text/items/product-names.ts'
import type { AddedItemResult, OutboxEntryOutcome } from '../../outbox/entry.ts'
import { getInputLanguage, getPageLanguage, t } from '../../shared/texts.ts'
import type { FollowUpEffect } from '../list/list-actions.ts'
import { describeOnlyHere } from './only-here.ts'
import { type EnteredItem, joinRows, type ListedRow, predictRows, readListedRows, toRowState } from './planned-rows.ts'

/** Gives a line that adds up the name and shop that its item has now. */
function followItem(line: ParsedLine, listed: readonly ListedRow[], offer?: OutboxEntryOutcome): EnteredItem {
  const { ids = [], rows = [] } = (offer?.json ?? {}) as { ids?: number[]; rows?: AddedItemResult[] }
  const offeredIds = ids.filter((_, index) => rows[index]?.name === line.name).map(String)
  const items = listed.filter(({ id }) => offeredIds.includes(id))
  const item = items.find(({ shop }) => shop === line.shop) ?? items[0]
  // *One more* is written without its quantity.
  const counted = { ...line, explicit: { ...line.explicit, quantity: true } }
  return item ? { ...counted, name: item.name, shop: item.shop, ...findOfferedDish(decodeRow(item), line) } : counted
}

/** Merges each of these items into another row of its product, as src/lists/items/merge-rows.ts does. */
function describeMerge(ids: readonly string[], name: string): FollowUpEffect {
  const rows = readListedRows()
    .reverse()
    .map(item => ({ item, content: item }))
  const others = rows.filter(({ item }) => !ids.includes(item.id))
  const candidates = createMergeCandidates(others, ids.length, createProductKey(toDistinctFormKey, getInputLanguage()))
  const isRemoved = new Map<(typeof rows)[number], boolean>()
  for (const source of rows.filter(row => !others.includes(row))) {
    const target = candidates.find(source.content).find(row => {
      const merged = !row.content.doneAt === !source.content.doneAt && joinRows(row.content, source.content)
      if (merged) row.content = merged
      return merged
    })
    if (target) isRemoved.set(source, true).set(target, false)
    candidates.put(target ?? source)
  }
  const before = Array.from(isRemoved.keys(), ({ item }) => ({ ...toRowState(item), id: item.id, isRemoved: false }))
  const after = Array.from(isRemoved, ([{ content }, isRemoved]) => ({
    ...toRowState(content),
    id: content.id,
    isRemoved
  }))
  return { name: before[0] ? `${t('offer.merge')}: ${before[0].name}` : name, before, after }
}

/** *Make it 6* sets the household's share of an amount, and leaves that of the recipes. */
function describeOwnAmount(step: string, name: string): FollowUpEffect {
  const [, id = '', thousandths, unit] = /^(\d+)=(\d+)(?: (.*))?$/.exec(step) ?? []
  const item = readListedRows().find(row => row.id === id)
  const ownAmount = { thousandths: Number(thousandths), unit: unit ?? item?.unit ?? '' }
  const edited = item && completeEdit(item, item, { language: getPageLanguage() }, { ownAmount })
  return edited ? { name, before: [{ ...toRowState(item), id }], after: [{ ...toRowState(edited), id }] } : { name }
}

function describeFollowUp(fields: Record<string, string>, name: string, offer?: OutboxEntryOutcome): FollowUpEffect {
  if (fields.step) return describeOwnAmount(fields.step, name)
  if (fields.artigos) return describeMerge(fields.artigos.split(','), name)
  const { ids = [], text } = parseFollowUpButtonValue(fields[FOLLOW_UP_BUTTON_TARGET.field] ?? '') ?? {}
  if (text === undefined) return describeOnlyHere(fields, name)
  const parsed = parseQuickEntryText(text)
  if (!parsed.ok) return { name }
  const listed = readListedRows()
  if (ids.length === 0)
    return {
      name,
      rows: predictRows(
        parsed.entries.map(line => followItem(line, listed, offer)),
        'addUp'
      )
    }
  // *Any shop* is sent as the same item without its shop. Another reading of a line has another name.
  const row = listed.find(({ id }) => id === ids.join())
  if (!row || row.name !== parsed.entries.map(line => line.name).join('\n')) return { name }
  const { id } = row
  return { name: `${t('list.anywhere')}: ${name}`, before: [{ ...toRowState(row), id }], after: [{ id, shop: '' }] }
}

const changes = document.querySelector('item-list')?.changes
if (changes) changes.describeFollowUp = describeFollowUp
