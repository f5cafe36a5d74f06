import { createElement } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'

/** Around a form that could not be carried out: sends it by itself, unless something has to be typed again. */
class AutoResubmit extends HTMLElement {
  connectedCallback(): void {
    if (!this.hasAttribute('after') || this.querySelector('input[type="password"]')) return
    const afterSeconds = Number(this.getAttribute('after'))
    const notice = createElement('p', 'hint', t('resend.auto'))
    this.append(notice)
    // Not `requestSubmit`, which Safari has from 16 on.
    const timer = setTimeout(() => this.querySelector('button')?.click(), afterSeconds * 1_000)
    // Whoever starts to change something decides when it goes.
    const stop = () => {
      clearTimeout(timer)
      notice.remove()
    }
    this.addEventListener('focusin', stop, { once: true })
  }
}

customElements.define('send-again', AutoResubmit)
