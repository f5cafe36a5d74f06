// The part of the row editor with the price, the switch for what it buys, and the total.

import type { Amount } from '../../../src/model/amounts/units.ts'
import { hasBasisChoice } from '../../../src/model/prices/basis.ts'
import { formatMoney, resolveCurrency } from '../../../src/model/prices/currency.ts'
import {
  type EnteredPrice,
  fitPriceChoice,
  formatEnteredPrice,
  formatPriceChoice,
  listPriceChoices,
  type PriceChoice,
  toEnteredPrice
} from '../../../src/model/prices/entered-price.ts'
import { formatPriceInput, PRICE_CHOICE_FIELD } from '../../../src/model/prices/form-fields.ts'
import { computeRowTotal, hasAnyPrice, MAX_PRICE } from '../../../src/model/prices/price.ts'
import { withShownQuantity } from '../../../src/model/prices/sum.ts'
import { parsePriceInput } from '../../../src/text/prices/input.ts'
import { createElement, querySelectorOrThrow, setElementTextIfChanged } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { type DisplayedItem, hasListPrices } from '../list/item-rows.ts'
import { createPriceFormat } from '../list/price-rows.ts'
import { predictEdit } from './row-edits.ts'

export class PriceEditor {
  readonly element = createElement('div', 'price-fields')
  private readonly total = createElement('output', 'edit-total')
  private readonly choices = createElement('fieldset', 'price-choices')
  private readonly format = createPriceFormat(
    querySelectorOrThrow<HTMLElementTagNameMap['price-sum']>(document, 'price-sum').currency
  )
  private readonly item: DisplayedItem
  private readonly input: HTMLInputElement
  private choice: PriceChoice = 'each'
  /** An untouched price follows the amount, as it does with the − and + buttons. */
  private isTouched = false
  private amount: Amount | undefined

  constructor(item: DisplayedItem, input: HTMLInputElement) {
    this.item = item
    this.input = input
    const label = createElement('label', '', t('file.column.price'))
    label.append(input)
    this.element.append(label, this.choices, this.total)
    input.addEventListener('input', () => {
      this.isTouched = true
    })
    this.choices.setAttribute('aria-label', t('price.js.choices'))
    this.choices.addEventListener('input', ({ target }) => {
      this.choice = (target as HTMLInputElement).value as PriceChoice
      this.isTouched = true
    })
    this.update(item)
  }

  /** The fields in which the item's page takes over what was entered. */
  get pageFields(): Record<string, string> {
    const selected = querySelectorOrThrow<HTMLInputElement>(this.choices, ':checked')
    return this.isTouched ? { price: this.input.value, [PRICE_CHOICE_FIELD]: selected.value } : {}
  }

  /** The price in the input, as money; empty if there is no valid one. */
  get summary(): string {
    const { cents = null } = parsePriceInput(this.input.value, this.format.currency) ?? {}
    const choice = fitPriceChoice(this.choice, (this.amount ?? this.item).unit)
    return cents === null || this.read().error ? '' : formatEnteredPrice(cents, choice, this.format)
  }

  /** Returns the entered price or its error; neither if the price is untouched. */
  read(): { entered?: EnteredPrice; error?: string } {
    if (!this.isTouched) return {}
    const { currency } = this.format
    const parsed = parsePriceInput(this.input.value, currency)
    if (!parsed) return { error: t('field.price', { max: MAX_PRICE }) }
    const entered = { cents: parsed.cents, choice: this.choice }
    const typed = resolveCurrency(parsed.currency ?? '', currency)
    if (typed === currency) return { entered }
    // A list's first price gives it its currency.
    const isFirst = !hasListPrices() && !document.querySelector('item-list[data-currency]')
    return isFirst ? { entered: { ...entered, currency: typed } } : { error: t('currency.otherThan', { currency }) }
  }

  /** Shows the choices and the total for the editor's amount, which is undefined while it is invalid. */
  update(amount: Amount | undefined): void {
    this.amount = amount
    if (amount && !this.isTouched) this.showOwnPrice(amount)
    if (amount) this.showChoices(amount)
    const { entered, error } = this.read()
    const cents =
      amount && !error
        ? computeRowTotal(
            withShownQuantity(predictEdit(this.item, { ...this.item, ...amount }, { entered }) ?? this.item)
          )
        : null
    // A total that equals the price says nothing new.
    const isObvious = cents === null || cents === parsePriceInput(this.input.value, this.format.currency)?.cents
    const text = isObvious ? '' : t('price.toBuy', { total: formatMoney(cents, this.format) })
    setElementTextIfChanged(this.total, text)
  }

  /** Shows the item's price as it is in the amount's unit. "For all" stays selected, with the new amount's total. */
  private showOwnPrice(amount: Amount): void {
    const { item } = this
    const own = toEnteredPrice(item)
    const predicted = predictEdit(item, { ...item, ...amount }) ?? item
    const converted = own.cents === null || amount.unit === item.unit ? own : toEnteredPrice(predicted)
    const { cents, choice } = own.choice === 'all' ? { ...own, cents: computeRowTotal(predicted) } : converted
    this.input.value = formatPriceInput(cents, this.format.language)
    this.choice = hasAnyPrice(item) || item.pricePer !== null ? choice : 'all'
  }

  private showChoices(amount: Amount): void {
    const selected = fitPriceChoice(this.choice, amount.unit)
    // For one piece or one kilogram, "each" and "for all" are the same.
    const redundant = selected === 'all' ? fitPriceChoice('each', amount.unit) : 'all'
    const choices = [...new Set([...listPriceChoices(this.item, amount.unit), selected])].filter(
      choice => choice !== redundant || hasBasisChoice(amount)
    )
    this.choices.hidden = choices.length < 2 || this.input.value.trim() === ''
    const shown = Array.from(this.choices.querySelectorAll('input'), radio => radio.value)
    // Replacing the buttons would take the focus from the one just chosen.
    if (choices.join() !== shown.join() && !this.choices.contains(document.activeElement))
      this.choices.replaceChildren(...choices.map(choice => this.createButton(choice)))
    for (const radio of this.choices.querySelectorAll('input')) radio.checked = radio.value === selected
  }

  private createButton(value: PriceChoice): HTMLElement {
    const label = createElement('label', 'toggle')
    label.append(
      Object.assign(createElement('input'), { type: 'radio', name: PRICE_CHOICE_FIELD, value }),
      createElement('span', '', formatPriceChoice(value, this.format))
    )
    return label
  }
}
