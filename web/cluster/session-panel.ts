import { querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { integerFormatter } from './formats.ts'

export interface ClusterPageLoginSession {
  madeOn: string
  email: string
}

/** Shows which server created the session, and how often a new login was needed, which should be never. */
class SessionPanel extends HTMLElement {
  /** `session` is null if no user is signed in. */
  show(session: ClusterPageLoginSession | null, servedBy: string | undefined): void {
    const text = session
      ? t('cluster.js.session', { madeOn: session.madeOn, server: servedBy })
      : t('cluster.js.noSession')
    setElementTextIfChanged(querySelectorOrThrow(this, '#session-text'), text)
  }

  showLogins(count: number): void {
    querySelectorOrThrow(this, '#logins').hidden = false
    setElementTextIfChanged(querySelectorOrThrow(this, '#logins strong'), integerFormatter.format(count))
    this.classList.toggle('bad', count > 0)
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'session-panel': SessionPanel
  }
}
customElements.define('session-panel', SessionPanel)
