// The part of the row editor with the amounts below the item's name, as in views/partials/item-fields.njk.

import { formatQuantityWithUnit, MAX_UNIT_LENGTH } from '../../../src/model/amounts/quantity.ts'
import { listAmountEntries, toAmountEntryValues } from '../../../src/model/items/amount-fields.ts'
import type { Row } from '../../../src/model/row/row.ts'
import { createElement } from '../../shared/dom.ts'
import { getPageLanguage, t } from '../../shared/texts.ts'

export class AmountEntries {
  readonly elements: HTMLElement[]
  readonly inputs: HTMLInputElement[] = []
  private readonly initial: Record<string, string>

  constructor(row: Row) {
    this.initial = toAmountEntryValues(row, getPageLanguage())
    this.elements = listAmountEntries(this.initial).map(({ names, seen }) => {
      const amount = formatQuantityWithUnit(seen.thousandths, seen.unit, getPageLanguage())
      const label = createElement('label', '', t(seen.isRestated ? 'list.js.restatedAmount' : 'list.js.furtherAmount'))
      label.append(this.createInput(names.quantity, { inputMode: 'decimal' }))
      const unit = this.createInput(names.unit, { maxLength: MAX_UNIT_LENGTH, autocapitalize: 'none' })
      unit.setAttribute('aria-label', `${t('file.column.unit')}: ${amount}`)
      const box = this.createInput(names.remove, { type: 'checkbox', value: '1' })
      box.setAttribute('aria-label', `${t('list.remove')}: ${amount}`)
      const [entry, fields, remove] = [
        createElement('div', 'amount-entry'),
        createElement('div', 'amount-fields'),
        createElement('label', 'toggle')
      ]
      fields.append(label, unit)
      remove.append(box, createElement('span', '', t('list.remove')))
      entry.append(fields, remove)
      return entry
    })
  }

  get fields(): Record<string, string> {
    const sent = this.inputs.filter(({ type, checked }) => type !== 'checkbox' || checked)
    return { ...this.initial, ...Object.fromEntries(sent.map(({ name, value }) => [name, value])) }
  }

  private createInput(name: string, properties: Partial<HTMLInputElement>): HTMLInputElement {
    const input = Object.assign(
      createElement('input'),
      { name, value: this.initial[name], autocomplete: 'off' },
      properties
    )
    this.inputs.push(input)
    return input
  }
}
