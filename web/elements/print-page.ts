import { createPlainButton } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'

/** Instead of the hint at the browser's menu: a button. */
class PrintPage extends HTMLElement {
  connectedCallback(): void {
    this.replaceChildren(createPlainButton('screen-only', t('print.js.print'), () => window.print()))
  }
}

customElements.define('print-page', PrintPage)
