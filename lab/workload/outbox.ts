import type { RequestRecord, WriteAction } from './history.ts'
import type { ItemRow, ListPage, WriteRequest } from './list-page.ts'

/** A write, as it is sent for the first time and again. */
export interface PendingWrite {
  what: WriteAction
  request: WriteRequest
  recordFields: Partial<RequestRecord>
  /** The names of what is ticked, by id. */
  ticked?: ReadonlyMap<string, string>
}

/** A phone without a signal: its page goes on with what is done there, and keeps it until it can be sent. */
export class SimulatedOutbox {
  readonly page: ListPage
  readonly #queue: PendingWrite[] = []

  /** @param page as it was last loaded, with scripts */
  constructor(page: ListPage) {
    this.page = page
  }

  enqueue(write: PendingWrite): void {
    this.#queue.push(write)
    this.page.rows = this.page.rows.flatMap(row =>
      row.name === write.recordFields.item ? applyToRow(row, write) : row
    )
  }

  /** In the order in which it was done. @param send resolves when there is an answer: until then nothing else is sent */
  async flush(send: (write: PendingWrite) => Promise<unknown>): Promise<void> {
    for (let first = this.#queue[0]; first; first = this.#queue[0]) {
      await send(first)
      this.#queue.shift()
    }
  }
}

/** What the page shows of an item at once; nothing when it was removed. */
function applyToRow(row: ItemRow, { what, recordFields: { done = row.done, delta = 0 } }: PendingWrite): ItemRow[] {
  return what === 'remove' ? [] : [{ ...row, done, thousandths: row.thousandths + delta }]
}
