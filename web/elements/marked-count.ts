import { say } from '../shared/texts.ts'

/** Shows the number of checked boxes on the Add button, which is missing if everything is on the list already. */
class MarkedCount extends HTMLElement {
  connectedCallback(): void {
    const button = this.querySelector('button')
    if (!button) return
    const plain = button.textContent
    const count = () => {
      const marked = this.querySelectorAll('input[name="entry"]:checked').length
      button.textContent =
        marked === 0 ? plain : say(marked === 1 ? 'usual.js.one' : 'usual.js.many', { count: marked })
    }
    this.addEventListener('change', count)
    // Some browsers have the boxes as they were left.
    addEventListener('pageshow', count)
  }
}

customElements.define('marked-count', MarkedCount)
