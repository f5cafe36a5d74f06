// Predicts the effect of the buttons that the server offers after an addition (src/lists/items/buttons/).

import {
  FOLLOW_UP_BUTTON_TARGET,
  findOfferedDish,
  parseFollowUpButtonValue
} from '../../../src/model/items/follow-up-fields.ts'
import { decodeRow } from '../../../src/model/row/columns.ts'
import { parseQuickEntryText } from '../../../src/text/entries.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import type { AddedItemResult, OutboxEntryOutcome } from '../../outbox/entry.ts'
import { t } from '../../shared/texts.ts'
import type { FollowUpEffect } from '../list/list-actions.ts'
import { describeOnlyHere } from './only-here.ts'
import { type EnteredItem, type ListedRow, predictRows, readListedRows, toRowState } from './planned-rows.ts'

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

function describeFollowUp(fields: Record<string, string>, name: string, offer?: OutboxEntryOutcome): FollowUpEffect {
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
