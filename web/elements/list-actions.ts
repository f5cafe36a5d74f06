import { MAX_QUANTITY, ONE } from '../../src/lists/items/quantity.ts'
import { effectsOfUndo } from '../outbox/effects.ts'
import { type Entry, type EntryContent, newEntry, versionOf } from '../outbox/entry.ts'
import { hasUnstoredEntries, outbox, store } from '../outbox/page-outbox.ts'
import type { Json } from '../shared/request.ts'
import { say } from '../shared/texts.ts'
import type { showEditor } from './item-editor.ts'
import type { ItemList } from './item-list.ts'
import { amountIn, boxIn, firstIn, keepFocus, nextBox, readRow, rowsOf } from './item-rows.ts'
import { toast } from './toast-region.ts'

/** An extra button that the server offers with its message. It posts one field. */
export interface Offer {
  text: string
  path: string
  name: string
  value: string
}

type Change = Omit<EntryContent, 'account' | 'list'> & Partial<Pick<Entry, 'list'>>

/** The actions on a list. Each is shown at once, goes through the outbox, and ends with a toast. */
export class ListChanges {
  /** Loads the offline editor; app.ts sets this. */
  static editing: () => Promise<{ showEditor?: typeof showEditor }> = async () => ({})

  private readonly list: ItemList

  constructor(list: ItemList) {
    this.list = list
  }

  tick(box: HTMLInputElement): void {
    const { value: id, checked } = box
    const { name } = this.readRow(id)
    const fields: Entry['fields'] = checked ? { done: id } : { open: id }
    const text = say(checked ? 'list.js.ticked' : 'list.js.unticked', { type: name })
    void this.change({ action: 'marcar', fields, name, before: [{ id, name, isTicked: !checked }] }, () => text)
  }

  step(id: string, delta: number): void {
    const { name, thousandths } = this.readRow(id)
    const next = thousandths + delta
    if (next <= 0 || next > MAX_QUANTITY * ONE) return
    const [before, after] = [[{ id, name, thousandths }], [{ id, thousandths: next }]]
    const text = ({ amount }: Json) => say('list.js.counted', { type: name, amount: String(amount ?? '') })
    void this.change({ action: 'quantidade', fields: { step: `${id}:${delta}` }, name, before, after }, text)
  }

  remove(id: string): void {
    const [row] = rowsOf(this.list, id)
    const seen = this.readRow(id)
    const { name } = seen
    const text = () => say('list.js.removed', { type: name })
    void this.change({ action: 'apagar', fields: { id }, name, before: [seen] }, text).then(isDone => {
      if (isDone) for (const one of rowsOf(this.list, id)) one.classList.toggle('gone', one.matches('.going'))
    })
    this.list.closePanel()
    if (row) (nextBox(row) ?? amountIn(row))?.focus({ preventScroll: true })
  }

  /** Opens the offline editor. Returns false when online, where the item's own page is used. */
  edit(id: string, panel: Element): boolean {
    if (!this.list.isOffline && navigator.onLine) return false
    const [row] = rowsOf(this.list, id)
    const save = (fields: Record<string, string>, file?: Entry['file']) => {
      this.list.closePanel()
      const { name, thousandths, unit } = readRow(row, id)
      const action = file ? `artigo/${id}/fotografias` : `artigo/${id}`
      const change = { action, fields, name, before: [{ id, name, thousandths, unit }], ...(file && { file }) }
      void this.change(change, () => say('flash.edited', { type: fields.product_type ?? name }))
    }
    void ListChanges.editing().then(({ showEditor }) => row && showEditor?.(panel, row, save))
    return true
  }

  async clear(button: HTMLButtonElement): Promise<void> {
    const rows = Array.from(this.list.querySelectorAll('.done li:not(.going)')).filter(row => boxIn(row)?.checked)
    const before = rows.map(row => readRow(row, boxIn(row)?.value ?? ''))
    const was = rows.map(row => `${boxIn(row)?.value}:${row.getAttribute('data-version')}`).join()
    const text = ({ removed }: Json) => say('list.js.cleared', { count: (removed as unknown[]).length })
    if (!(await this.change({ action: 'limpar', fields: { was }, name: say('list.basket'), before }, text))) return
    await this.list.refreshNow()
    keepFocus(this.list, button)
  }

  /** Does what a message about `entry` offers beside undoing. */
  async acceptOffer({ list }: Entry, { text, path, name, value }: Offer, itemName: string): Promise<void> {
    const action = path.replace(/.*\//, '')
    if (await this.change({ list, action, fields: { [name]: value }, name: itemName }, () => text))
      await this.list.refreshNow()
  }

  /** Undoes an entry, whether it is sent or not, or else the change `version` that somebody made to the entry's item. */
  async undo(entry: Entry, version = versionOf(entry)): Promise<void> {
    const after = effectsOfUndo(entry)
    const fields = { version: String(version ?? entry.key) }
    const name = `${say('undo.button')}: ${entry.name}`
    const { list, rows } = entry
    const undoing = this.send({ list, action: 'anular', fields, name, after, ...(rows && { rows }) })
    if (version === undefined) await this.list.redraw()
    const json = (await undoing)?.outcome?.json
    if (!json) return
    toast(String(json.message ?? ''), 'success')
    await this.list.refreshNow()
    if (document.activeElement !== document.body) return
    ;(boxIn(rowsOf(this.list, entry.before?.[0]?.id ?? '')[0]) ?? firstIn(this.list))?.focus({ preventScroll: true })
  }

  /** Says that the change waits for a connection. */
  reportWaiting(entry: Entry): void {
    const text = hasUnstoredEntries() || store.isAdding(entry.key) ? 'list.js.waitingHere' : 'list.js.waiting'
    toast(say(text, { type: entry.name }), 'info', entry.action === 'anular' ? undefined : () => this.undo(entry))
    this.list.refreshWhenQuiet()
  }

  /** Points to the notice above the list, which may be out of sight. */
  reportNotice({ name }: Entry): void {
    const show = async () => document.querySelector<HTMLElement>('#questions .wrong:last-of-type button')?.focus()
    toast(say('list.js.seeNotice', { type: name }), 'info', undefined, { text: say('list.js.show'), act: show })
  }

  private readRow(id: string) {
    return readRow(rowsOf(this.list, id)[0], id)
  }

  /** Sends a change, and shows the server's message or else `text`. True if it succeeded. */
  private async change(change: Change, text: (json: Json) => string): Promise<boolean> {
    const entry = await this.send(change)
    if (!entry?.outcome) return false
    const { json } = entry.outcome
    const hasChanged = versionOf(entry) !== undefined
    const message = typeof json.message === 'string' ? json.message : text(json)
    toast(message, hasChanged ? 'success' : 'info', hasChanged ? () => this.undo(entry) : undefined)
    return true
  }

  /** Shows a change at once and sends it. Returns it with its outcome, unless that became a notice. */
  private async send(change: Change): Promise<Entry | undefined> {
    if (!outbox.hasRoom(change.file?.content)) {
      toast(say('list.js.tooMany'), 'error')
      await this.list.redraw()
      return undefined
    }
    const entry = newEntry({ ...this.list.origin, ...change })
    const settling = outbox.enqueue(entry, () => this.reportWaiting(entry))
    this.list.showOutbox()
    const settled = await settling
    if (settled) this.list.noteOwn(settled)
    if (settled?.refusal === undefined) return settled
    this.reportNotice(entry)
    await this.list.refreshNow()
    return undefined
  }
}
