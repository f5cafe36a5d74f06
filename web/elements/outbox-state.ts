import { onOutboxChange, pageOutbox } from '../outbox/page-outbox.ts'
import { isTooOldToSendUnconfirmed } from '../outbox/send-order-and-retries.ts'
import { setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'

/** How long the count of sent changes stays visible. */
const SUMMARY_VISIBLE_MS = 10_000

/** Shows how many changes wait, or were sent after waiting. */
class OutboxState extends HTMLElement {
  private timer?: number
  private text = ''

  connectedCallback(): void {
    onOutboxChange(() => this.update())
  }

  private update(): void {
    const { pending, sent, saved } = pageOutbox
    // Exactly these are counted in `sent` later.
    const waiting = pending.filter(entry => entry.hasWaited && !isTooOldToSendUnconfirmed(entry))
    const isWaiting = waiting.length > 0
    const summary = sent > 0 ? t('list.js.sent', { sent, saved }) : ''
    const text = isWaiting ? t('list.js.unsentCount', { count: waiting.length }) : summary
    if (text === this.text) return
    this.text = text
    setElementTextIfChanged(this, text)
    clearTimeout(this.timer)
    if (!isWaiting) this.timer = setTimeout(() => setElementTextIfChanged(this, ''), SUMMARY_VISIBLE_MS)
  }
}

customElements.define('outbox-state', OutboxState)
