import { createElement, queryRequired } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { timeOfDayFormat } from './formats.ts'
import { type LedgerComparison, toComparisonCounts, VERDICT_SYMBOLS } from './ledger.ts'

const MAX_FAULTS = 6

export interface ObservedFault {
  /** Also used as the CSS class of the fault's list item. */
  kind: string
  /** The wall-clock time, in milliseconds. */
  at: number
  text: string
  /** The result of the first ledger comparison after the fault. */
  result?: LedgerComparison
}

/** Lists the recent faults, newest first, and whether each lost any writes. */
class FaultList extends HTMLElement {
  private faults: ObservedFault[] = []

  add(fault: ObservedFault): void {
    this.faults = [fault, ...this.faults].slice(0, MAX_FAULTS)
    this.draw()
  }

  find<F extends ObservedFault>(predicate: (fault: ObservedFault) => fault is F): F | undefined {
    return this.faults.find(predicate)
  }

  clear(): void {
    this.faults = []
    this.draw()
  }

  draw(): void {
    queryRequired(this, '#no-events').hidden = this.faults.length > 0
    queryRequired(this, '#events').replaceChildren(...this.faults.map(createFaultItem))
  }
}

function createFaultItem({ kind, at, text, result }: ObservedFault): HTMLElement {
  const item = createElement('li', kind)
  item.append(createElement('time', '', timeOfDayFormat.format(at)), ' ', createElement('span', 'what', text))
  if (result) {
    const summary = t('cluster.js.compared', toComparisonCounts(result))
    item.append(' ', createElement('span', `result ${result.verdict}`, `${VERDICT_SYMBOLS[result.verdict]} ${summary}`))
  }
  return item
}

declare global {
  interface HTMLElementTagNameMap {
    'fault-list': FaultList
  }
}
customElements.define('fault-list', FaultList)
