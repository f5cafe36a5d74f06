import { queryRequired, setText } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { integerFormat } from './formats.ts'

export interface SessionSummary {
  madeOn: string
  email: string
}

/** Shows which server created the session, and how often a new login was needed, which should be never. */
class SessionPanel extends HTMLElement {
  /** `session` is null if no user is signed in. */
  show(session: SessionSummary | null, servedBy: string | undefined): void {
    const text = session
      ? t('cluster.js.session', { madeOn: session.madeOn, server: servedBy })
      : t('cluster.js.noSession')
    setText(queryRequired(this, '#session-text'), text)
  }

  showLogins(count: number): void {
    queryRequired(this, '#logins').hidden = false
    setText(queryRequired(this, '#logins strong'), integerFormat.format(count))
    this.classList.toggle('bad', count > 0)
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'session-panel': SessionPanel
  }
}
customElements.define('session-panel', SessionPanel)
