import { createElement, querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { type MessageKey, t } from '../shared/texts.ts'
import type { ClusterPageFault } from './fault-list.ts'
import { integerFormatter, timeOfDayFormatter } from './formats.ts'
import {
  type ClusterPageTestWriter,
  createClusterPageTestWriter,
  type TestWriterViewState,
  type TimestampedLedgerComparison
} from './ledger-writer.ts'
import { LEDGER_VERDICT_SYMBOLS, toLedgerComparisonCounts } from './test-write-ledger.ts'

const MAX_LISTED_ITEMS = 6

const PHASE_MESSAGE_KEYS: Partial<Record<TestWriterViewState['doing'], MessageKey>> = {
  starting: 'cluster.js.starting',
  writing: 'cluster.js.writing',
  stopping: 'cluster.js.stopped',
  cleaning: 'cluster.js.cleaning',
  cleaned: 'cluster.js.cleaned',
  signedOut: 'cluster.js.signedOut'
}

/**
 * Shows the state of the test writer and the results of its comparisons. Dispatches the events `faults-compared` and
 * `news`.
 */
class LedgerPanel extends HTMLElement {
  private writer?: ClusterPageTestWriter
  private lastVerdict?: string

  connectedCallback(): void {
    const writer = createClusterPageTestWriter({
      canSignUp: this.getAttribute('signup') === 'open',
      onChange: view => this.show(view),
      onCompared: (result, faults) => this.onCompared(result, faults)
    })
    this.writer = writer
    querySelectorOrThrow(this, '#write').addEventListener('click', () => writer.toggle())
    querySelectorOrThrow(this, '#clean').addEventListener('click', () => writer.clean())
    querySelectorOrThrow(this, '#check').addEventListener('click', () => writer.compareSoon())
    void writer.run()
  }

  /** The fault gets its `result` from the next comparison. */
  compareSoon(fault: ClusterPageFault): void {
    this.writer?.compareSoon(fault)
  }

  private show(view: TestWriterViewState): void {
    this.showVerdict(view)
    const { book, doing, problem, lastResult } = view
    const { added, removed } = book.totals
    const parts = lastResult
      ? [
          t('cluster.js.checkedAt', { time: timeOfDayFormatter.format(lastResult.at) }),
          t('cluster.js.totals', { added: integerFormatter.format(added), removed: integerFormatter.format(removed) }),
          ...(book.staleReads > 0 ? [t('cluster.js.stale', { count: integerFormatter.format(book.staleReads) })] : [])
        ]
      : []
    setElementTextIfChanged(querySelectorOrThrow(this, '#totals'), parts.join(' '))
    setElementTextIfChanged(querySelectorOrThrow(this, '#doing'), describePhase(view))
    const isWriting = doing === 'writing' || doing === 'starting'
    setElementTextIfChanged(querySelectorOrThrow(this, '#write'), t(isWriting ? 'cluster.js.stop' : 'cluster.js.start'))
    querySelectorOrThrow(this, '#closed').hidden = problem?.kind !== 'closed'
    querySelectorOrThrow(this, '#own-list').hidden = problem?.kind !== 'ownList'
    const panel = document.querySelector('session-panel')
    if (view.session !== undefined) panel?.show(view.session, view.servedBy)
    panel?.showLogins(view.repeatedLogins)
  }

  private showVerdict({ lastResult, isListUnavailable, book }: TestWriterViewState): void {
    const verdict = querySelectorOrThrow(this, '.verdict')
    const state = isListUnavailable ? 'unread' : (lastResult?.verdict ?? 'nothing')
    verdict.dataset.verdict = state
    setElementTextIfChanged(querySelectorOrThrow(verdict, '.sign'), LEDGER_VERDICT_SYMBOLS[state])
    setElementTextIfChanged(querySelectorOrThrow(verdict, '.said'), t(`cluster.js.${state}`))
    const { lost = [], duplicated = [], resurrected = [], acknowledged = 0, present = 0 } = lastResult ?? {}
    const evidence = [
      ...formatItemList('cluster.js.lost', lost),
      ...formatItemList('cluster.js.twice', duplicated),
      ...formatItemList('cluster.js.cameBack', resurrected)
    ]
    const list = querySelectorOrThrow(verdict, '.evidence')
    if (list.textContent !== evidence.join(''))
      list.replaceChildren(...evidence.map(text => createElement('li', '', text)))
    const anomalies = { lost: lost.length, duplicated: duplicated.length, resurrected: resurrected.length }
    // A write is in doubt if it was sent, got no response, and will be retried.
    const figures = { acknowledged, present, ...anomalies, inDoubt: isInDoubt(book) ? 1 : 0 }
    for (const [name, value] of Object.entries(figures)) {
      const figure = querySelectorOrThrow(this, `[data-figure="${name}"]`)
      setElementTextIfChanged(figure, integerFormatter.format(value))
      figure.parentElement?.classList.toggle('bad', value > 0 && name in anomalies)
    }
  }

  private onCompared(result: TimestampedLedgerComparison, faults: ClusterPageFault[]): void {
    for (const fault of faults) fault.result = result
    if (faults.length > 0) this.dispatchEvent(new CustomEvent('faults-compared', { bubbles: true }))
    const shouldAnnounce = faults.length > 0 || (this.lastVerdict !== undefined && result.verdict !== this.lastVerdict)
    this.lastVerdict = result.verdict
    if (!shouldAnnounce || result.verdict === 'nothing') return
    const detail = `${t(`cluster.js.${result.verdict}`)}: ${t('cluster.js.compared', toLedgerComparisonCounts(result))}`
    this.dispatchEvent(new CustomEvent('news', { bubbles: true, detail }))
  }
}

const isInDoubt = ({ pending }: TestWriterViewState['book']): boolean => (pending?.tries ?? 0) > 1

function formatItemList(key: MessageKey, items: string[]): string[] {
  if (items.length === 0) return []
  const more = items.length > MAX_LISTED_ITEMS ? ' …' : ''
  return [t(key, { items: items.slice(0, MAX_LISTED_ITEMS).join(', ') + more })]
}

function describePhase({ doing, problem, book, hasNoResponse }: TestWriterViewState): string {
  if (problem?.kind === 'refused') return t('cluster.js.refused', { message: problem.message })
  if (isInDoubt(book)) return t('cluster.js.retrying', { item: book.pending?.item })
  if (hasNoResponse && doing !== 'nothing') return t('cluster.js.unanswered')
  const key = PHASE_MESSAGE_KEYS[doing] ?? (book.next > 1 ? 'cluster.js.stopped' : undefined)
  return key ? t(key) : ''
}

declare global {
  interface HTMLElementTagNameMap {
    'ledger-panel': LedgerPanel
  }
}
customElements.define('ledger-panel', LedgerPanel)
