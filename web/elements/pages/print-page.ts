import { createNonSubmitButton } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'

/** Replaces the hint about the browser's print menu with a Print button. */
class PrintPage extends HTMLElement {
  connectedCallback(): void {
    this.replaceChildren(createNonSubmitButton('screen-only', t('print.js.print'), () => window.print()))
  }
}

customElements.define('print-page', PrintPage)
