// The menu's entry that undoes the user's last change, and says what that was.

import { createOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'
import { querySelectorOrThrow } from '../../shared/dom.ts'
import { fetchOwnAppResponse, parseOwnAppJsonResponse } from '../../shared/request.ts'
import { t } from '../../shared/texts.ts'
import type { ItemListElement } from './item-list.ts'

const TIMEOUT_MS = 5_000

interface LastChange {
  text: string
  undo(): unknown
}

/** An entry in the JSON of src/features/history/pages.ts. */
interface HistoryEntry {
  version: number
  kind: string
  text: string
  isOthers: boolean
  canUndo: boolean
}

function describeAction({ action, fields, name, before = [], outcome }: OutboxEntry): string {
  if (action === 'marcar') return t(fields.done ? 'list.js.ticked' : 'list.js.unticked', { type: name })
  if (action === 'apagar') return t('list.js.removed', { type: name })
  if (action === 'limpar') return t('list.js.cleared', { count: before.length })
  if (typeof outcome?.json.message === 'string') return outcome.json.message
  if (action === '') return t('flash.added', { type: name })
  return /^(artigo|quantidade)/.test(action) ? t('flash.edited', { type: name }) : name
}

/** Finds the page's own last action, which may still be waiting, or else the user's last change in the list's history. */
async function findLastChange({ changes, entryTarget }: ItemListElement): Promise<LastChange | undefined> {
  const { lastAction } = changes
  if (lastAction) return { text: describeAction(lastAction), undo: () => changes.findUndo(lastAction)?.() }
  const headers = { accept: 'application/json' }
  const response = await fetchOwnAppResponse(`${entryTarget.list}/historico`, { headers, timeoutMs: TIMEOUT_MS })
  const history = (response && parseOwnAppJsonResponse(response).changes) as HistoryEntry[] | undefined
  const change = history?.find(({ kind, isOthers, canUndo }) => canUndo && !isOthers && kind !== 'undo')
  if (!change) return undefined
  const { text, version } = change
  const entry = createOutboxEntry({ ...entryTarget, action: 'history', fields: {}, name: text })
  return { text, undo: () => changes.undo(entry, version) }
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
