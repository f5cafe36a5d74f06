// The menu's entry that undoes the user's last change, and says what that was.

import { TIMING_ACTION } from '../../../src/model/items/timing-fields.ts'
import {
  createOutboxEntry,
  type EnteredNameAndAmount,
  getOutboxEntryListVersion,
  isPendingOutboxEntry,
  type OutboxEntry
} from '../../outbox/entry.ts'
import { querySelectorOrThrow } from '../../shared/dom.ts'
import { fetchOwnAppResponse, parseOwnAppJsonResponse } from '../../shared/request.ts'
import { type MessageKey, t } from '../../shared/texts.ts'
import type { ItemListElement } from './item-list.ts'
import { readListVersion } from './item-rows.ts'
import { listEntriesAfter } from './later-entries.ts'

const TIMEOUT_MS = 5_000
/** The most items that the description of an addition names. */
const MAX_NAMES = 3

interface LastChange {
  text: string
  undo(): unknown
}

/** Whether a line is expected to change the list. One that names what is listed already does not. */
function changesRow({ expected }: EnteredNameAndAmount): boolean {
  const before: Partial<Record<string, unknown>> = { ...expected?.before }
  return !expected || Object.entries(expected.after).some(([key, value]) => before[key] !== value)
}

function describeAddition({ name, fields, rows = [] }: OutboxEntry): string {
  const names = [...new Set(rows.filter(changesRow).map(({ type }) => type))]
  if (names.length > MAX_NAMES && !fields.recipes) return t('flash.filled', { count: names.length })
  return t('flash.added', { type: (!fields.recipes && names.join(', ')) || name })
}

function describeAction(entry: OutboxEntry): string {
  const { action, fields, name, before = [], outcome } = entry
  const type = fields.product_type ?? name
  if (action === 'marcar') return t(fields.done ? 'list.js.ticked' : 'list.js.unticked', { type })
  if (action === 'apagar') return t('list.js.removed', { type })
  if (action === 'limpar') return t('list.js.cleared', { count: before.length })
  if (entry.rows) return describeAddition(entry)
  if (/^(artigo|quantidade)/.test(action)) return t('flash.edited', { type })
  if (!entry.after) return String(outcome?.json.message ?? name)
  const [, wish, shop = ''] = /:(\w+):?(.*)/.exec(fields[TIMING_ACTION.field] ?? '') ?? []
  return wish ? t(`timing.${wish}` as MessageKey, { type, shop }) : name
}

/** Whether an entry has changed the list, or is expected to. */
function changesList(entry: OutboxEntry): boolean {
  if (entry.action === 'anular') return false
  if (!isPendingOutboxEntry(entry)) return getOutboxEntryListVersion(entry) !== undefined
  return entry.rows?.some(changesRow) ?? entry.after?.length !== 0
}

/** Whether the list has had no other changes since this one than those of this device, whose order Undo follows. */
function isFollowedOnlyByOwn(list: ItemListElement, entry: OutboxEntry): boolean {
  const entries = list.ownEntries
  const later = entries.slice(entries.indexOf(entry) + 1).filter(({ outcome }) => outcome?.isAccepted)
  return Number(getOutboxEntryListVersion(entry)) + later.length >= readListVersion(list)
}

/** Asks the server (src/features/history/pages.ts). Returns null if it has nothing to undo, and undefined without a response. */
async function fetchLastChange(list: ItemListElement): Promise<{ version: number; text: string } | null | undefined> {
  const options = { headers: { accept: 'application/json' }, timeoutMs: TIMEOUT_MS }
  const response = await fetchOwnAppResponse(`${list.entryTarget.list}/historico`, options)
  return response && (parseOwnAppJsonResponse(response).last as { version: number; text: string } | null | undefined)
}

/** The server decides, unless a change or an undo is still waiting, or it does not respond. */
async function findLastChange(list: ItemListElement): Promise<LastChange | undefined> {
  const { changes, entryTarget } = list
  const last = list.isOffline || list.ownEntries.some(isPendingOutboxEntry) ? undefined : await fetchLastChange(list)
  const own = listEntriesAfter(list.ownEntries, 0).filter(changesList)
  const entry = last === undefined ? own.pop() : own.find(other => getOutboxEntryListVersion(other) === last?.version)
  if (entry && (last || isPendingOutboxEntry(entry) || isFollowedOnlyByOwn(list, entry)))
    return { text: describeAction(entry), undo: () => changes.undo(entry) }
  if (!last) return undefined
  const { text, version } = last
  const change = createOutboxEntry({ ...entryTarget, action: 'history', fields: {}, name: text })
  return { text, undo: () => changes.undo(change, version) }
}

/** Fills in the entry when its menu has opened. It is the menu's last, so a late response moves no other. */
export async function showLastChange(list: ItemListElement, menuEntry: HTMLElement): Promise<void> {
  const change = await findLastChange(list)
  if (!change) return
  querySelectorOrThrow(menuEntry, 'small').textContent = change.text
  querySelectorOrThrow(menuEntry, 'button').onclick = () => {
    const menu = menuEntry.closest('details')
    menu?.removeAttribute('open')
    menu?.querySelector('summary')?.focus()
    change.undo()
  }
  menuEntry.hidden = false
}
