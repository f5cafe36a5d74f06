import type { Line, WriteAction } from './history.ts'
import type { ListPage, Row, Sending } from './list-page.ts'

/** A write, as it is sent for the first time and again. */
export interface Write {
  what: WriteAction
  sending: Sending
  about: Partial<Line>
  /** The names of what is ticked, by id. */
  ticked?: ReadonlyMap<string, string>
}

/** A phone without a signal: its page goes on with what is done there, and keeps it until it can be sent. */
export class Outbox {
  readonly page: ListPage
  readonly #waiting: Write[] = []

  /** @param page as it was last loaded, with scripts */
  constructor(page: ListPage) {
    this.page = page
  }

  note(write: Write): void {
    this.#waiting.push(write)
    this.page.rows = this.page.rows.flatMap(row => (row.name === write.about.item ? change(row, write) : row))
  }

  /** In the order in which it was done. @param send resolves when there is an answer: until then nothing else is sent */
  async empty(send: (write: Write) => Promise<unknown>): Promise<void> {
    for (let first = this.#waiting[0]; first; first = this.#waiting[0]) {
      await send(first)
      this.#waiting.shift()
    }
  }
}

/** What the page shows of an item at once; nothing when it was removed. */
function change(row: Row, { what, about: { done = row.done, delta = 0 } }: Write): Row[] {
  return what === 'remove' ? [] : [{ ...row, done, thousandths: row.thousandths + delta }]
}
