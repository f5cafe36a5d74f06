// The part of the row editor that chooses an item's shops.

import { combineShopChoices, listShopChoices } from '../../../src/model/shops/shop-choices.ts'
import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { createElement, createNonSubmitButton } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { readShopsOnPage } from '../entry/entry-reading.ts'
import { fetchOfferedShops } from '../entry/preview-request.ts'

/** The list's shops as the server last sent them, which include those without an item at present. */
let offeredShops: readonly string[] = []

export const listKnownShops = (): string[] => [...readShopsOnPage(), ...offeredShops]

export class ShopEditor {
  readonly element = createElement('fieldset', 'shop-choices')
  private readonly seenField: string
  private readonly input: HTMLInputElement
  /** The buttons by their shop's folded name. Checkboxes in a row would be taken for its tick. */
  private readonly buttons = new Map<string, HTMLButtonElement>()

  private readonly onPick: ((shop: string) => void) | undefined

  /**
   * @param input takes a shop that has no button
   * @param onPick receives a pressed button's shop, instead of the button being toggled
   */
  constructor(seenField: string, input: HTMLInputElement, onPick?: (shop: string) => void) {
    this.onPick = onPick
    this.seenField = seenField
    this.input = input
    this.element.append(createElement('legend', '', t('file.column.shop')), input)
    this.addMissingButtons()
  }

  /** The item's shop field. */
  get value(): string {
    const chosen = Array.from(
      this.element.querySelectorAll('[aria-pressed="true"]'),
      button => button.textContent ?? ''
    )
    return combineShopChoices(chosen, this.input.value.trim(), this.seenField)
  }

  async loadOfferedShops(): Promise<void> {
    offeredShops = (await fetchOfferedShops()) ?? offeredShops
    this.addMissingButtons()
  }

  private addMissingButtons(): void {
    const own = splitShopNames(this.seenField)
    for (const name of listShopChoices(this.seenField, listKnownShops())) {
      const key = foldCaseAndAccents(name)
      if (this.buttons.has(key)) continue
      const button = this.createButton(name, own.includes(name))
      this.buttons.set(key, button)
      this.input.before(button)
    }
    this.input.placeholder = t(this.buttons.size > 0 ? 'list.js.otherShop' : 'list.js.shopName')
    this.input.setAttribute('aria-label', this.input.placeholder)
  }

  private createButton(name: string, isPressed: boolean): HTMLButtonElement {
    const button = createNonSubmitButton('', name, () => {
      if (this.onPick) return this.onPick(name)
      button.setAttribute('aria-pressed', String(button.getAttribute('aria-pressed') !== 'true'))
      button.dispatchEvent(new Event('input', { bubbles: true }))
    })
    button.setAttribute('aria-pressed', String(isPressed))
    button.setAttribute('translate', 'no')
    button.dir = 'auto'
    return button
  }
}
