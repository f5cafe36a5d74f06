import { createNonSubmitButton } from '../../shared/dom.ts'
import { isImeComposing } from '../../shared/ime-composition.ts'

/** Wraps a quantity field, and steps its value within its limits with − and + buttons and the arrow keys. */
class QuantityStepper extends HTMLElement {
  connectedCallback(): void {
    if (this.querySelector('.step')) return
    this.prepend(this.createButton(-1, '−'))
    this.append(this.createButton(1, '+'))
    this.addEventListener('keydown', event => {
      if ((event.key !== 'ArrowUp' && event.key !== 'ArrowDown') || isImeComposing(event)) return
      event.preventDefault()
      this.step(event.key === 'ArrowUp' ? 1 : -1)
    })
  }

  private step(delta: number): void {
    const input = this.querySelector('input')
    if (!input) return
    // Decimals are kept. Fractions such as `1/2` are left alone.
    const [, integerPart, fractionPart = ''] = /^\s*(\d*)([.,]\d*)?\s*$/.exec(input.value) ?? []
    if (integerPart === undefined) return
    const next = Number(integerPart) + delta
    const value = next + Number(`0${fractionPart.replace(',', '.')}`)
    if (value > 0 && value <= Number(input.dataset.max)) input.value = next + fractionPart
  }

  /** Creates a button that is hidden from keyboards and screen readers, which use the field itself. */
  private createButton(delta: number, sign: string): HTMLButtonElement {
    const button = createNonSubmitButton('step', sign, () => this.step(delta))
    button.tabIndex = -1
    button.dataset.step = String(delta)
    button.setAttribute('aria-hidden', 'true')
    return button
  }
}

customElements.define('quantity-stepper', QuantityStepper)
