import { MAX_QUANTITY, ONE } from '../../src/lists/quantity.ts'
import { type Entry, newEntry } from '../outbox/entry.ts'
import { isSaved, outbox } from '../outbox/page.ts'
import { say } from '../shared/texts.ts'
import type { showEditor } from './item-editor.ts'
import type { ItemList } from './item-list.ts'
import { amountIn, boxIn, firstIn, keepFocus, nextBox, readAmount, rowsOf, typeIn } from './item-rows.ts'
import { toast } from './toast-region.ts'

/** An extra button that the server offers with its message. It posts one field. */
export interface Offered {
  text: string
  path: string
  name: string
  value: string
}

/** The JSON of a server's answer. */
type Answered = Record<string, unknown>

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
    const type = typeIn(rowsOf(this.list, id)[0])
    const text = say(checked ? 'list.js.ticked' : 'list.js.unticked', { type })
    void this.change('marcar', checked ? { done: id } : { open: id }, type, () => text, id)
  }

  step(id: string, delta: number): void {
    const [row] = rowsOf(this.list, id)
    const next = readAmount(row).thousandths + delta
    if (next <= 0 || next > MAX_QUANTITY * ONE) return
    const type = typeIn(row)
    const text = ({ amount }: Answered) => say('list.js.counted', { type, amount: String(amount ?? '') })
    void this.change('quantidade', { step: `${id}:${delta}` }, type, text, id)
  }

  remove(id: string): void {
    const [row] = rowsOf(this.list, id)
    const type = typeIn(row)
    void this.change('apagar', { id }, type, () => say('list.js.removed', { type }), id).then(isDone => {
      if (isDone) for (const one of rowsOf(this.list, id)) one.classList.add('gone')
    })
    this.list.closePanel()
    if (row) (nextBox(row) ?? amountIn(row))?.focus({ preventScroll: true })
  }

  /** Opens the offline editor. Returns false when online, where the item's own page is used. */
  edit(id: string, panel: Element): boolean {
    if (!outbox.isAway && !isSaved() && navigator.onLine) return false
    const [row] = rowsOf(this.list, id)
    const type = typeIn(row)
    const save = (fields: Record<string, string>, file?: Entry['file']) => {
      this.list.closePanel()
      const action = file ? `artigo/${id}/fotografias` : `artigo/${id}`
      void this.send(action, fields, type, file).then(() => this.list.refreshWhenQuiet())
    }
    void ListChanges.editing().then(({ showEditor }) => row && showEditor?.(panel, row, save))
    return true
  }

  async clear(button: HTMLButtonElement): Promise<void> {
    const rows = Array.from(this.list.querySelectorAll('.done li:not(.going)')).filter(row => boxIn(row)?.checked)
    const was = rows.map(row => `${boxIn(row)?.value}:${row.getAttribute('data-version')}`).join()
    const text = ({ removed }: Answered) =>
      say('list.js.cleared', { count: (removed as unknown[] | undefined)?.length ?? 0 })
    if (!(await this.change('limpar', { was }, say('list.basket'), text))) return
    await this.list.refreshNow()
    keepFocus(this.list, button)
  }

  /** Sends a change, and shows the server's message or else `text`. True if it succeeded. */
  private async change(
    action: string,
    fields: Record<string, string>,
    name: string,
    text: (json: Answered) => string,
    id?: string
  ): Promise<boolean> {
    const json = await this.send(action, fields, name)
    if (json) this.tell(text(json), json, id)
    return json !== undefined
  }

  /** Shows a change at once and sends it. A refused change is reported and rolled back. */
  private async send(
    action: string,
    fields: Record<string, string>,
    name: string,
    file?: Entry['file']
  ): Promise<Answered | undefined> {
    if (!outbox.hasRoom(file?.content)) {
      toast(say('list.js.tooMany'), 'error')
      await this.list.redraw()
      return undefined
    }
    const entry = newEntry({ ...this.list.origin, action, fields, name, ...(file && { file }) })
    const noted = outbox.note(entry, () => this.tellWaiting(entry))
    this.list.showOutbox()
    const outcome = await noted
    this.list.refreshWhenQuiet()
    if (!outcome || outcome.ok) return outcome?.json
    if (!outcome.isLate) toast(String(outcome.json.message || say('list.js.notDone', { type: name })), 'error')
    await this.list.refreshNow()
    return undefined
  }

  /** Says that the change waits for a connection. */
  tellWaiting({ key, name, action }: Entry): void {
    const undo = action === 'anular' ? undefined : () => this.undo(key)
    toast(say('list.js.waiting', { type: name }), 'info', undo)
    this.list.refreshWhenQuiet()
  }

  /** Shows the server's message, or else `text`. */
  private tell(text: string, { version, message, removedBy }: Answered, id?: string): void {
    this.list.noteOwn(version)
    // If somebody had removed the item, Undo takes back that removal.
    const change = version ?? removedBy
    toast(
      typeof message === 'string' ? message : text,
      version === undefined ? 'info' : 'success',
      typeof change === 'number' ? () => this.undo(change, id) : undefined
    )
  }

  /** Undoes a change by its version, or a waiting entry by its key. The focus then goes to the item `id`. */
  async undo(change: number | string, id?: string): Promise<void> {
    const undoing = this.send('anular', { version: String(change) }, say('undo.button'))
    if (typeof change === 'string') await this.list.redraw()
    const json = await undoing
    if (!json) return
    this.list.noteOwn(json.change)
    toast(String(json.message ?? ''), 'success')
    await this.list.refreshNow()
    if (document.activeElement !== document.body) return
    const box = id ? boxIn(rowsOf(this.list, id)[0]) : null
    ;(box ?? firstIn(this.list))?.focus({ preventScroll: true })
  }

  /** Does what a message offers beside undoing. */
  async follow({ text, path, name, value }: Offered): Promise<void> {
    if (!(await this.change(path.slice(this.list.origin.list.length + 1), { [name]: value }, text, () => text))) return
    await this.list.refreshNow()
  }
}
