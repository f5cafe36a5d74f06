import { toDistinctFormKey } from '../../src/lists/names/distinct-forms.ts'
import { findItemRowCheckbox, readItemNameFromRow } from './item-rows.ts'

/** Adds the regulars of an empty list through the outbox, and keeps their buttons in place while the list fills. */
class RegularsOffer extends HTMLElement {
  /** The buttons whose addition has no outcome yet. */
  private readonly sending = new Set<Element>()
  private isClosed = false

  connectedCallback(): void {
    this.addEventListener('click', event => {
      const control = (event.target as Element).closest<HTMLButtonElement>('.chip, .close')
      if (!control) return
      event.preventDefault()
      if (control.matches('.close')) this.close()
      else if (control.getAttribute('aria-disabled') !== 'true') void this.add(control)
    })
    document.addEventListener('items-changed', () => this.updateButtons())
  }

  /** Takes over a fetched page's offer, which it has once the list is empty. A closed offer returns after the next trip. */
  showOfferFrom(page: Document): void {
    const fresh = page.querySelector('regulars-offer form')
    const current = this.querySelector('form')
    const getVersion = (form: Element | null) => form?.querySelector('[name="until"]')?.getAttribute('value')
    if (page.querySelector('item-list li')) this.isClosed = false
    else if (fresh && !this.isClosed && (!current || getVersion(fresh) !== getVersion(current)))
      this.replaceChildren(fresh)
  }

  private async add(button: HTMLButtonElement): Promise<void> {
    this.sending.add(button)
    this.updateButtons()
    await document.querySelector('item-list')?.changes.addLine(button.value, button.textContent ?? '')
    this.sending.delete(button)
    this.updateButtons()
  }

  /** Disables the buttons of the items that are still to buy. */
  private updateButtons(): void {
    if (!this.firstElementChild) return
    const rows = Array.from(document.querySelectorAll('item-list li:not(.going)'))
    const names = rows.filter(row => !findItemRowCheckbox(row)?.checked).map(readItemNameFromRow)
    const toBuy = new Set(names.map(toDistinctFormKey))
    for (const button of this.querySelectorAll('.chip')) {
      const isAdded = this.sending.has(button) || toBuy.has(toDistinctFormKey(button.textContent ?? ''))
      button.setAttribute('aria-disabled', String(isAdded))
    }
  }

  private close(): void {
    this.isClosed = true
    this.replaceChildren()
    document.querySelector<HTMLElement>('item-list #empty, item-list li input')?.focus({ preventScroll: true })
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'regulars-offer': RegularsOffer
  }
}
customElements.define('regulars-offer', RegularsOffer)
