import { onOutboxChange, outbox } from '../outbox/page-outbox.ts'
import { isHeldForConfirmation } from '../outbox/schedule.ts'
import { setText } from '../shared/dom.ts'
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
    const { pending, sent, saved } = outbox
    // Exactly these are counted in `sent` later.
    const waiting = pending.filter(entry => entry.hasWaited && !isHeldForConfirmation(entry))
    const isWaiting = waiting.length > 0
    const summary = sent > 0 ? t('list.js.sent', { sent, saved }) : ''
    const text = isWaiting ? t('list.js.unsentCount', { count: waiting.length }) : summary
    if (text === this.text) return
    this.text = text
    setText(this, text)
    clearTimeout(this.timer)
    if (!isWaiting) this.timer = setTimeout(() => setText(this, ''), SUMMARY_VISIBLE_MS)
  }
}

customElements.define('outbox-state', OutboxState)
