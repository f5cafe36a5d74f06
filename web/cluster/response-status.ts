import { setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { integerFormatter, oneDecimalFormatter } from './formats.ts'

interface StatusView {
  isPaused: boolean
  /** The time since the last successful response; undefined before the first. */
  msSinceSuccess: number | undefined
  /** A longer time without a successful response is shown as an outage. */
  outageAfterMs: number
  /** Whether the web servers respond, but without the database. */
  isDatabaseDown: boolean
  isHostMissing: boolean
  good: number
  failed: number
}

function describeStatus(view: StatusView): [state: 'nothing' | 'bad' | 'degraded' | 'good', text: string] {
  const { msSinceSuccess } = view
  if (view.isPaused) return ['nothing', t('cluster.js.paused')]
  if (msSinceSuccess === undefined) return ['nothing', t('cluster.js.waiting')]
  if (msSinceSuccess > view.outageAfterMs)
    return ['bad', `✕ ${t('cluster.js.silent', { seconds: oneDecimalFormatter.format(msSinceSuccess / 1000) })}`]
  if (view.isDatabaseDown) return ['bad', `✕ ${t('cluster.js.databaseDown')}`]
  if (view.isHostMissing) return ['degraded', `! ${t('cluster.js.degraded')}`]
  return ['good', `✓ ${t('cluster.js.answering')}`]
}

/** A status line that shows whether the cluster is responding, and how many requests succeeded and failed. */
class ResponseStatus extends HTMLElement {
  show(view: StatusView): void {
    const { good, failed } = view
    const [state, text] = describeStatus(view)
    this.dataset.state = state
    setElementTextIfChanged(
      this,
      `${text} · ${t('cluster.js.counts', { good: integerFormatter.format(good), failed: integerFormatter.format(failed) })}`
    )
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'answer-pulse': ResponseStatus
  }
}
customElements.define('answer-pulse', ResponseStatus)
