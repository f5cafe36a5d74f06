import { setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { integerFormatter, oneDecimalFormatter } from './formats.ts'

interface StatusView {
  isPaused: boolean
  /** The time since the last successful response; undefined before the first. */
  msSinceSuccess: number | undefined
  /** A longer time without a successful response is shown as an outage. */
  outageAfterMs: number
  good: number
  failed: number
}

/** A status line that shows whether the cluster is responding, and how many requests succeeded and failed. */
class ResponseStatus extends HTMLElement {
  show({ isPaused, msSinceSuccess, outageAfterMs, good, failed }: StatusView): void {
    const isUnresponsive = !isPaused && msSinceSuccess !== undefined && msSinceSuccess > outageAfterMs
    const state = isPaused
      ? t('cluster.js.paused')
      : isUnresponsive
        ? `✕ ${t('cluster.js.silent', { seconds: oneDecimalFormatter.format(msSinceSuccess / 1000) })}`
        : msSinceSuccess === undefined
          ? t('cluster.js.waiting')
          : `✓ ${t('cluster.js.answering')}`
    this.dataset.state = isUnresponsive ? 'bad' : isPaused || msSinceSuccess === undefined ? 'nothing' : 'good'
    setElementTextIfChanged(
      this,
      `${state} · ${t('cluster.js.counts', { good: integerFormatter.format(good), failed: integerFormatter.format(failed) })}`
    )
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'answer-pulse': ResponseStatus
  }
}
customElements.define('answer-pulse', ResponseStatus)
