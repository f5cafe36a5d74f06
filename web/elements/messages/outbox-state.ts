import { onOutboxChange, pageOutbox } from '../../outbox/page-outbox.ts'
import { isTooOldToSendUnconfirmed } from '../../outbox/send-order-and-retries.ts'
import { setElementTextIfChanged } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { listRejectedEntries } from './notices.ts'

/** How long the summary of the sent changes stays visible. */
const SUMMARY_VISIBLE_MS = 10_000
/** A falling count is shown only once it holds for this long, so that a screen reader does not count down. */
const COUNTDOWN_DELAY_MS = 1_000

function summarize(): string {
  const { entries, pending, sent, saved, isPaused } = pageOutbox
  const count = listRejectedEntries().length
  if (sent === 0) return ''
  if (count > 0) return t('list.js.needLook', { count })
  // The notice is on another list's page.
  if (entries.some(({ refusal }) => refusal !== undefined)) return ''
  // Storage that cannot be read may hold more changes.
  return saved === sent && pending.length === 0 && !isPaused ? t('list.js.allSaved') : ''
}

/** Shows how many changes wait, and how they fared once they were sent. */
class OutboxState extends HTMLElement {
  private timer?: number
  private text = ''
  private waitingCount = 0

  connectedCallback(): void {
    onOutboxChange(() => this.update())
  }

  private update(): void {
    const { pending, isOffline } = pageOutbox
    // Exactly these are counted in `sent` later.
    const count = pending.filter(entry => entry.hasWaited && !isTooOldToSendUnconfirmed(entry)).length
    const text = count > 0 ? t(isOffline ? 'list.js.offlineCount' : 'list.js.unsentCount', { count }) : summarize()
    if (text === this.text) return
    const isCountingDown = count > 0 && count <= this.waitingCount && !isOffline
    this.text = text
    this.waitingCount = count
    clearTimeout(this.timer)
    if (isCountingDown) this.timer = setTimeout(() => setElementTextIfChanged(this, text), COUNTDOWN_DELAY_MS)
    else setElementTextIfChanged(this, text)
    if (count === 0) this.timer = setTimeout(() => setElementTextIfChanged(this, ''), SUMMARY_VISIBLE_MS)
  }
}

customElements.define('outbox-state', OutboxState)
