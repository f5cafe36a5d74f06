import { makeButton } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'

/** Instead of the hint at the browser's menu: a button. */
class PrintPage extends HTMLElement {
  connectedCallback(): void {
    this.replaceChildren(makeButton('screen-only', say('print.js.print'), () => window.print()))
  }
}

customElements.define('print-page', PrintPage)
