import { type inflectUnit, MAX_QUANTITY, QUANTITY_SCALE } from '../../../src/model/amounts/quantity.ts'
import type { formatRowNote } from '../../../src/model/row/columns.ts'
import {
  createOutboxEntry,
  getOutboxEntryListVersion,
  isOvertaken,
  isTemporaryItemId,
  listExpectedRemarks,
  type OutboxEntry,
  type OutboxEntryContent,
  type OutboxEntryOutcome
} from '../../outbox/entry.ts'
import { getOptimisticRowUpdates, getRowStatesToUndoEntry } from '../../outbox/optimistic-row-states.ts'
import { hasMemoryOnlyOutboxEntries, pageOutbox, pageOutboxStore } from '../../outbox/page-outbox.ts'
import type { JsonObject } from '../../shared/request.ts'
import { t } from '../../shared/texts.ts'
import type { ItemEditorHost } from '../editor/item-editor.ts'
import type { EditorTool, TimingWish } from '../editor/item-panel.ts'
import { announce, showToast, type ToastAction } from '../messages/toast-region.ts'
import {
  type DisplayedItem,
  findAdjacentRowCheckbox,
  findFallbackFocusTarget,
  findItemRowCheckbox,
  findItemRowElements,
  findRowQuantityButton,
  readDisplayedItem,
  readListVersion
} from './item-rows.ts'
import { countItemsLeft } from './items-left.ts'
import { describeSeenRow, describeTick } from './seen-fields.ts'
import { readViewedShop } from './viewed-shop.ts'

/** An extra button that the server offers with its message. Pressing it posts one field. */
export interface ToastFollowUpButton {
  text: string
  path: string
  name: string
  value: string
  /** The list's version at the offer. */
  shown?: number | undefined
}

export type FollowUpEffect = Pick<OutboxEntry, 'name' | 'before' | 'after' | 'rows'>

const MAX_FOLLOW_UP_BUTTONS = 3

export function getFollowUpButtons({ outcome }: OutboxEntry): ToastFollowUpButton[] {
  const { action = [], moreActions = [], shown } = outcome?.json ?? {}
  const buttons = [action, moreActions].flat().slice(0, MAX_FOLLOW_UP_BUTTONS) as ToastFollowUpButton[]
  return buttons.map(button => ({ ...button, shown: shown as number | undefined }))
}

/** Returns the item or line that an entry's notice is about. */
export const getNoticeSubject = ({ name, outcome }: OutboxEntry): string =>
  (outcome?.json.attention as string | undefined) ?? name

/** Dismisses the notice which says that a row is still to buy, now that the user has ticked or deleted that row. */
function dismissRemainderNotice(id: string): void {
  const isAboutRow = ({ name, value }: ToastFollowUpButton) => name === 'confirm' && value.replace(/:\d+$/, '') === id
  const notice = pageOutbox.entries.find(entry => entry.refusal && getFollowUpButtons(entry).some(isAboutRow))
  if (notice) void pageOutbox.discard([notice])
}

/** The list element that the actions are applied to: an `<item-list>`. */
interface ActionTarget extends HTMLElement {
  readonly isOffline: boolean
  readonly entryTarget: Pick<OutboxEntry, 'account' | 'list'>
  dismissPanel(): void
  recordOwnChange(entry: OutboxEntry): void
  redraw(): Promise<void>
  refreshNow(): Promise<void>
  refreshWhenQuiet(delayMs?: number): void
  showOutbox(): void
}

type EntryDraft = Omit<OutboxEntryContent, 'account' | 'list'> & Partial<Pick<OutboxEntry, 'list'>>

/** Whether an entry is one of several that are sent after a reconnect. Only the last of those gets a toast. */
export const isAmidBacklog = ({ hasWaited }: OutboxEntry): boolean =>
  hasWaited === true && pageOutbox.pending.some(entry => entry.hasWaited)

interface EditorScript extends Record<EditorTool, (panel: Element, host: ItemEditorHost) => void> {
  setTiming(id: string, wish: TimingWish): void
}

/** The user's actions on a list. Each is shown at once, goes through the outbox, and is confirmed. */
export class ListUserActionHandler {
  /** Loads the editor; app.ts sets this. */
  static loadEditor: () => Promise<Partial<EditorScript>> = async () => ({})

  /** Each returns buttons for an entry that has to wait. Scripts that load later add them. */
  readonly waitingActionSources: ((entry: OutboxEntry) => ToastAction[])[] = []

  /** Returns what else a step changes in a row; row-edits.ts sets this. */
  predictStep?: (item: DisplayedItem, delta: number) => Partial<DisplayedItem>

  /** Writes a row's unit and note as the server does; amount-labels.ts sets this. */
  labels?: { inflectUnit: typeof inflectUnit; formatRowNote: typeof formatRowNote }

  /** Returns the rows before and after an untick that joins two; planned-rows.ts sets this. */
  predictUntick?: (id: string) => Pick<OutboxEntry, 'before' | 'after'> | undefined

  /** Returns the effect of a button that the server has offered; follow-ups.ts sets this. */
  describeFollowUp?: (fields: Record<string, string>, name: string, offer?: OutboxEntryOutcome) => FollowUpEffect

  private readonly list: ActionTarget
  /** This page's actions that can be undone, by idempotency key, in the order in which the user took them. */
  private readonly undoable = new Map<string, OutboxEntry>()

  constructor(list: ActionTarget) {
    this.list = list
  }

  tick(box: HTMLInputElement): void {
    const { value: id, checked } = box
    const item = this.readRow(id)
    const { name, tickedAt } = item
    const fields = describeTick(this.list, box, box.closest('li') as Element)
    const effect = (!checked && this.predictUntick?.(id)) || { before: [{ id, name, isTicked: !checked, tickedAt }] }
    const content = { action: 'marcar', fields, name, item, ...effect }
    void this.send(content).then(entry => entry?.outcome && !isAmidBacklog(entry) && this.announceTick(entry))
    if (checked) dismissRemainderNotice(id)
  }

  /** A second tap undoes a tick, so only screen readers get a message. */
  private announceTick({ fields, name }: OutboxEntry): void {
    const text = t(fields.done ? 'list.js.ticked' : 'list.js.unticked', { type: name })
    announce(countItemsLeft(this.list) === 0 ? `${text} ${t('list.js.allDone')}` : text)
  }

  adjustQuantity(id: string, delta: number): void {
    const item = this.readRow(id)
    const { name, thousandths } = item
    const next = thousandths + delta
    if (next <= 0 || next > MAX_QUANTITY * QUANTITY_SCALE) return
    const effect = { thousandths: next, ...this.predictStep?.(item, delta), id }
    const earlier = Object.entries(item).filter(([key]) => key in effect)
    const [before, after] = [[{ ...Object.fromEntries(earlier), id, name }], [effect]]
    const text = ({ amount }: JsonObject) => t('list.js.counted', { type: name, amount: String(amount ?? '') })
    void this.sendAndReport(
      {
        action: 'quantidade',
        fields: { step: `${id}:${delta}`, step_unit: item.unit, ...this.describeSeen(id) },
        name,
        item,
        before,
        after
      },
      text
    )
  }

  remove(id: string): void {
    const [row] = findItemRowElements(this.list, id)
    const rowState = { ...this.readRow(id), isRemoved: false }
    const { name } = rowState
    const text = () => t('list.js.removed', { type: name })
    void this.sendAndReport(
      { action: 'apagar', fields: { id, ...this.describeSeen(id) }, name, before: [rowState] },
      text
    ).then(isDone => {
      if (isDone)
        for (const itemRow of findItemRowElements(this.list, id))
          itemRow.classList.toggle('gone', itemRow.matches('.going'))
    })
    dismissRemainderNotice(id)
    this.list.dismissPanel()
    if (row) (findAdjacentRowCheckbox(row) ?? findRowQuantityButton(row))?.focus({ preventScroll: true })
  }

  async setTiming(id: string, wish: TimingWish, pageUrl: string): Promise<void> {
    const { setTiming } = await ListUserActionHandler.loadEditor()
    if (setTiming) setTiming(id, wish)
    else location.assign(pageUrl)
  }

  async edit(id: string, panel: Element, tool: EditorTool, pageUrl: string): Promise<void> {
    const show = (await ListUserActionHandler.loadEditor())[tool]
    // The user may have closed the panel while the editor was loading.
    if (!panel.isConnected) return
    if (!show) return location.assign(pageUrl)
    const item = this.readRow(id)
    const { name } = item
    const seen = this.describeSeen(id)
    const sendEdit = (change: Pick<EntryDraft, 'action' | 'fields' | 'after' | 'file'>) => {
      const text = () => t('flash.edited', { type: change.fields.product_type ?? name })
      const { isTicked: _, ...before } = item
      void this.sendAndReport({ ...change, name, item, before: [before] }, text)
    }
    show(panel, {
      item,
      seen,
      // An unsent item has no page yet.
      pageUrl: this.list.isOffline || !navigator.onLine || isTemporaryItemId(id) ? undefined : pageUrl,
      hasAisles: !this.list.hasAttribute('data-no-aisles'),
      save: (fields, effect) => sendEdit({ action: `artigo/${id}`, fields: { ...fields, ...seen }, after: [effect] }),
      addPicture: content => {
        if (!panel.querySelector('.dirty')) this.list.dismissPanel()
        sendEdit({ action: `artigo/${id}/fotografias`, fields: {}, file: { name: 'fotografia', content } })
      },
      close: () => this.list.dismissPanel()
    })
  }

  /** Sends an edit again, with further fields that overwrite what another user saved, or that restore its item. */
  async overwrite(entry: OutboxEntry, further: Record<string, string>): Promise<void> {
    // A tick may have updated the entry since its notice was drawn.
    const { list, action, name, after, ...latest } = pageOutbox.entries.find(({ key }) => key === entry.key) ?? entry
    const fields = { ...latest.fields, ...further }
    const text = () => t('flash.edited', { type: fields.product_type ?? name })
    if (await this.sendAndReport({ list, action, fields, name, ...(after && { after }) }, text))
      await this.list.refreshNow()
  }

  /** Removes the ticked items, also those whose rows have not moved into the basket yet. */
  async clearBasket(button: HTMLElement | null): Promise<void> {
    // The offer for an old basket does not concern today's ticks.
    const part = button?.closest('#old-basket') ? '.done' : 'section'
    const keptIds = button?.matches('[name=meus]') ? this.list.dataset.othersTicks?.split(',') : undefined
    const ticked = Array.from(this.list.querySelectorAll(`${part} li:not(.going)`)).filter(
      row => findItemRowCheckbox(row)?.checked && !keptIds?.includes(row.getAttribute('data-item') ?? '')
    )
    // An item with several shops has a row under each.
    const rows = Array.from(new Map(ticked.map(row => [row.getAttribute('data-item'), row])).values())
    if (rows.length === 0) return
    const before = rows.map(row => ({ ...readDisplayedItem(row), isRemoved: false }))
    const versionedIds = rows
      .map(row => `${findItemRowCheckbox(row)?.value}:${row.getAttribute('data-version')}`)
      .join()
    const loja = readViewedShop()
    const fields = { was: versionedIds, ...(loja !== undefined && { loja }) }
    const text = ({ removed }: JsonObject) => t('list.js.cleared', { count: (removed as unknown[]).length })
    const clearing = this.sendAndReport({ action: 'limpar', fields, name: t('list.clear'), before }, text)
    findFallbackFocusTarget(this.list)?.focus({ preventScroll: true })
    if (await clearing) await this.list.refreshNow()
  }

  /** Sends the action of a button that has no script of its own. The rows change when the server has responded. */
  async runButton({ formAction: path, name, value, textContent }: HTMLButtonElement): Promise<void> {
    const text = textContent.trim()
    const shown = readListVersion(this.list)
    // The button stays until the list is refreshed, so it may be pressed again.
    const isSamePress = ({ fields }: OutboxEntry) => fields.shown === String(shown) && fields[name] === value
    const earlier = Array.from(this.undoable.values()).find(isSamePress)
    if (!earlier) await this.runFollowUp(this.list.entryTarget, { text, path, name, value, shown }, text)
    else if (earlier.outcome) this.reportOutcome(earlier, String(earlier.outcome.json.message), 'success')
    else if (this.list.isOffline) this.reportWaiting(earlier)
  }

  /** Runs the follow-up action that the server offered in its response to an entry. */
  async runFollowUp(
    { list, outcome }: Pick<OutboxEntry, 'list' | 'outcome'>,
    { text, path, name, value, shown }: ToastFollowUpButton,
    itemName: string
  ): Promise<void> {
    const action = path.replace(/.*\//, '')
    const fields = { ...(name && { [name]: value }), ...(shown !== undefined && { shown: String(shown) }) }
    const vista = readViewedShop()
    if (vista !== undefined) Object.assign(fields, { vista })
    if (
      await this.sendAndReport(
        { list, action, fields, name: itemName, ...this.describeFollowUp?.(fields, itemName, outcome) },
        () => text
      )
    )
      await this.list.refreshNow()
  }

  /**
   * Sends an entry, which can be undone from now on. Resolves like `OfflineOutbox.enqueue`, and shows a toast if the
   * entry has to wait.
   */
  async enqueue(entry: OutboxEntry, onWait?: () => void): Promise<OutboxEntry | undefined> {
    const { key } = entry
    if (entry.action !== 'anular') this.undoable.set(key, entry)
    const settled = await pageOutbox.enqueue(entry, () => {
      onWait?.()
      this.reportWaiting(entry)
    })
    if (settled) this.list.recordOwnChange(settled)
    const hasChanged = settled?.outcome?.isAccepted && getOutboxEntryListVersion(settled) !== undefined
    if (hasChanged && this.undoable.has(key)) this.undoable.set(key, settled)
    else this.undoable.delete(key)
    return settled
  }

  /** The latest of this page's actions that can be undone. */
  get lastAction(): OutboxEntry | undefined {
    return Array.from(this.undoable.values()).pop()
  }

  /** Returns a function that undoes an action, by default the latest. Undefined if it changed nothing or is undone. */
  findUndo(action = this.lastAction): (() => Promise<void>) | undefined {
    if (!action || !this.undoable.has(action.key)) return undefined
    return async () => {
      const entry = this.undoable.get(action.key)
      if (entry) await this.undo(entry)
    }
  }

  /**
   * Undoes an entry, whether or not it was sent. With `version`, undoes that change by another user to the entry's item
   * instead, and saves the tick that it had prevented.
   */
  async undo(entry: OutboxEntry, version = getOutboxEntryListVersion(entry)): Promise<void> {
    this.undoable.delete(entry.key)
    const isLostTick = entry.action === 'marcar' && entry.outcome?.isAccepted === false
    const { done = '', open = '' } = entry.fields
    const after = isLostTick ? getOptimisticRowUpdates(entry) : getRowStatesToUndoEntry(entry)
    const fields = { version: String(version ?? entry.key), ...(isLostTick && { then_done: done, then_open: open }) }
    const name = `${t('undo.button')}: ${entry.name}`
    const { list, rows } = entry
    const undoing = this.send({ list, action: 'anular', fields, name, after, ...(rows && { rows }) })
    if (entry.refusal !== undefined) void pageOutbox.discard([entry])
    if (version === undefined) await this.list.redraw()
    const json = (await undoing)?.outcome?.json
    if (!json) return
    showToast(String(json.message ?? ''), 'success')
    await this.list.refreshNow()
    if (document.activeElement !== document.body) return
    ;(
      findItemRowCheckbox(findItemRowElements(this.list, entry.before?.[0]?.id ?? '')[0]) ??
      findFallbackFocusTarget(this.list)
    )?.focus({
      preventScroll: true
    })
  }

  /** Shows a toast that a change has not been sent, and whether the page must stay open for it. */
  private reportWaiting(entry: OutboxEntry): void {
    const isStored = !hasMemoryOnlyOutboxEntries() && !pageOutboxStore.isAdding(entry.key)
    const key = pageOutbox.isPaused ? 'list.js.paused' : isStored ? 'list.js.waiting' : 'list.js.waitingHere'
    this.list.refreshWhenQuiet()
    if (key === 'list.js.waiting' && entry.action === 'marcar') {
      this.announceTick(entry)
      return
    }
    // The remarks on several items would fill the screen, and the user has seen them before adding.
    const [remark = ''] = entry.action === '' && entry.rows?.length === 1 ? listExpectedRemarks(entry.rows) : []
    const text = `${t(key, { type: entry.name })} ${remark}`.trim()
    showToast(
      text,
      'info',
      this.findUndo(entry),
      this.waitingActionSources.flatMap(listActions => listActions(entry))
    )
  }

  /** Shows a toast about the notice above the list, which may be out of sight. */
  reportNotice(entry: OutboxEntry): void {
    const { key, name, refusal = '', outcome } = entry
    if (isOvertaken(entry)) {
      const actions = getFollowUpButtons(entry).map(offer => ({
        text: offer.text,
        onClick: async () =>
          void (await Promise.all([this.runFollowUp(entry, offer, name), pageOutbox.discard([entry])]))
      }))
      showToast(refusal, 'info', undefined, actions)
      return
    }
    const show = async () => document.querySelector<HTMLElement>(`#questions [data-keys="${key}"] button`)?.focus()
    const text = t('list.js.seeNotice', { type: getNoticeSubject(entry) })
    if (outcome?.json.alreadyTicked) showToast(refusal, 'info')
    else showToast(text, 'info', this.findUndo(entry), [{ text: t('list.js.show'), onClick: show }])
  }

  /** Shows a toast for an accepted entry, with Undo and the buttons that the server offers. */
  reportOutcome(entry: OutboxEntry, message: string, kind: 'success' | 'info'): void {
    if (isAmidBacklog(entry)) return
    const actions = getFollowUpButtons(entry).map(offer => ({
      text: offer.text,
      onClick: () => this.runFollowUp(entry, offer, entry.fields.product_type ?? entry.name)
    }))
    showToast(message, kind, this.findUndo(entry), actions)
  }

  private describeSeen(id: string): Record<string, string> {
    return describeSeenRow(this.list, findItemRowElements(this.list, id)[0] as Element)
  }

  private readRow(id: string) {
    return readDisplayedItem(findItemRowElements(this.list, id)[0] as Element)
  }

  /** Sends a change, and shows the server's message or else `text`. Returns true if it succeeded. */
  async sendAndReport(change: EntryDraft, text: (json: JsonObject) => string): Promise<boolean> {
    const entry = await this.send(change)
    if (!entry?.outcome) return false
    const { json } = entry.outcome
    const hasChanged = getOutboxEntryListVersion(entry) !== undefined
    const message = typeof json.message === 'string' ? json.message : text(json)
    this.reportOutcome(entry, message, hasChanged ? 'success' : 'info')
    return true
  }

  private send(change: EntryDraft): Promise<OutboxEntry | undefined> {
    return this.submit(createOutboxEntry({ ...this.list.entryTarget, ...change }))
  }

  /**
   * Shows an entry at once and sends it. Returns it with its outcome, or undefined if it was dropped or became a notice.
   */
  async submit(entry: OutboxEntry): Promise<OutboxEntry | undefined> {
    if (!pageOutbox.hasCapacity(entry.file?.content)) {
      showToast(t('list.js.tooMany'), 'error')
      await this.list.redraw()
      return undefined
    }
    for (const { id } of entry.before ?? []) document.querySelector('unseen-changes')?.markSeen(id)
    const settling = this.enqueue(entry)
    this.list.showOutbox()
    const settled = await settling
    if (settled?.refusal === undefined) return settled
    this.reportNotice(settled)
    // A tick was saved, and its neighbours must not move under the next tap.
    if (settled.action !== 'marcar' || !settled.outcome?.isAccepted || settled.outcome.json.isOvertaken)
      await this.list.refreshNow()
    return undefined
  }
}
