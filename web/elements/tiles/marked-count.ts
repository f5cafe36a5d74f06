import { t } from '../../shared/texts.ts'

/** Shows the number of checked boxes on the Add button, which is missing if everything is on the list already. */
class MarkedCount extends HTMLElement {
  connectedCallback(): void {
    const button = this.querySelector('button')
    if (!button) return
    const defaultLabel = button.textContent
    const updateLabel = () => {
      const checkedCount = this.querySelectorAll('input[name="entry"]:checked').length
      button.textContent = checkedCount === 0 ? defaultLabel : t('usual.js.add', { count: checkedCount })
    }
    this.addEventListener('change', updateLabel)
    // Some browsers restore the checkboxes when the user returns to the page.
    addEventListener('pageshow', updateLabel)
  }
}

customElements.define('marked-count', MarkedCount)
