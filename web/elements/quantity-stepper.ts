import { isComposing } from '../shared/composing.ts'
import { makeButton } from '../shared/dom.ts'

/** Around the field of a quantity: buttons for thumbs, and the arrow keys, between its limits. */
class QuantityStepper extends HTMLElement {
  connectedCallback(): void {
    if (this.querySelector('.step')) return
    this.prepend(this.button(-1, '−'))
    this.append(this.button(1, '+'))
    this.addEventListener('keydown', event => {
      if ((event.key !== 'ArrowUp' && event.key !== 'ArrowDown') || isComposing(event)) return
      event.preventDefault()
      this.step(event.key === 'ArrowUp' ? 1 : -1)
    })
  }

  private step(by: number): void {
    const input = this.querySelector('input')
    if (!input) return
    // Decimals are kept. Fractions such as `1/2` are left alone.
    const [, ones, rest = ''] = /^\s*(\d*)([.,]\d*)?\s*$/.exec(input.value) ?? []
    if (ones === undefined) return
    const next = Number(ones) + by
    const value = next + Number(`0${rest.replace(',', '.')}`)
    if (value > 0 && value <= Number(input.dataset.max)) input.value = next + rest
  }

  /** Not reached by keyboard or screen reader, which have the field itself. */
  private button(by: number, sign: string): HTMLButtonElement {
    const button = makeButton('step', sign, () => this.step(by))
    button.tabIndex = -1
    button.dataset.step = String(by)
    button.setAttribute('aria-hidden', 'true')
    return button
  }
}

customElements.define('quantity-stepper', QuantityStepper)
