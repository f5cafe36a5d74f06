/** Adds the regulars of an empty list through the outbox, and keeps their buttons in place while the list fills. */
export class RegularsOffer extends HTMLElement {
  connectedCallback(): void {
    this.addEventListener('click', event => {
      const control = (event.target as Element).closest<HTMLButtonElement>('.chip, .close')
      if (!control) return
      event.preventDefault()
      if (control.matches('.close')) return this.close()
      if (control.getAttribute('aria-disabled') === 'true') return
      control.setAttribute('aria-disabled', 'true')
      void document
        .querySelector('item-list')
        ?.changes.addLine(control.value, control.textContent ?? '')
        .then(isAdded => isAdded || control.removeAttribute('aria-disabled'))
    })
  }

  /** Takes over a fetched page's offer, which it has once the list is empty. */
  showOfferFrom(page: Document): void {
    const fresh = page.querySelector('regulars-offer form')
    const current = this.querySelector('form')
    const getVersion = (form: Element | null) => form?.querySelector('[name="until"]')?.getAttribute('value')
    if (fresh && (!current || getVersion(fresh) !== getVersion(current))) this.replaceChildren(fresh)
  }

  private close(): void {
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
