import type { RequestRecord, WorkloadWriteKind } from './history.ts'
import type { PreparedWorkloadWrite, ScrapedItemRow, ScrapedListPage } from './list-page.ts'

/** A write that can be sent and resent, with the fields to record in the history for each attempt. */
export interface PendingWorkloadWrite {
  what: WorkloadWriteKind
  request: PreparedWorkloadWrite
  recordFields: Partial<RequestRecord>
  /** For a clear, the names of the ticked items by id. */
  ticked?: ReadonlyMap<string, string>
}

/** Simulates an offline phone: it applies writes to the open page and queues them until they can be sent. */
export class SimulatedOutbox {
  readonly page: ScrapedListPage
  readonly #queue: PendingWorkloadWrite[] = []

  /** @param page the list page as last loaded, with scripts */
  constructor(page: ScrapedListPage) {
    this.page = page
  }

  enqueue(write: PendingWorkloadWrite): void {
    this.#queue.push(write)
    this.page.rows = this.page.rows.flatMap(row =>
      row.name === write.recordFields.item ? applyToRow(row, write) : row
    )
  }

  /**
   * Sends the queued writes in order, one at a time.
   * @param send must resolve only when the write has a response
   */
  async flush(send: (write: PendingWorkloadWrite) => Promise<unknown>): Promise<void> {
    for (let first = this.#queue[0]; first; first = this.#queue[0]) {
      await send(first)
      this.#queue.shift()
    }
  }
}

/** Applies a write to a row optimistically, as the page does. Returns no row for a removal. */
function applyToRow(
  row: ScrapedItemRow,
  { what, recordFields: { done = row.done, delta = 0 } }: PendingWorkloadWrite
): ScrapedItemRow[] {
  return what === 'remove' ? [] : [{ ...row, done, thousandths: row.thousandths + delta }]
}
