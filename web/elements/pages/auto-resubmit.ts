import { createElement } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'

/** Wraps a form whose submission failed, and resubmits it after a delay, unless a password has to be entered again. */
class AutoResubmit extends HTMLElement {
  connectedCallback(): void {
    if (!this.hasAttribute('after') || this.querySelector('input[type="password"]')) return
    const afterSeconds = Number(this.getAttribute('after'))
    const notice = createElement('p', 'hint', t('resend.auto'))
    this.append(notice)
    // Not `requestSubmit`, which Safari has from 16 on.
    const timer = setTimeout(() => this.querySelector('button')?.click(), afterSeconds * 1_000)
    // A user who starts editing decides when to submit.
    const stop = () => {
      clearTimeout(timer)
      notice.remove()
    }
    this.addEventListener('focusin', stop, { once: true })
  }
}

customElements.define('send-again', AutoResubmit)
