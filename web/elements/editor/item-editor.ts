// The editors and the shop picker, which open in a row's panel.

import { SEEN_AISLE_ID_FIELD, toUnchangedAisleInput } from '../../../src/model/aisles/item-aisle.ts'
import {
  formatQuantity,
  MAX_QUANTITY,
  MAX_UNIT_LENGTH,
  parseQuantityField
} from '../../../src/model/amounts/quantity.ts'
import { parseUnitField } from '../../../src/model/amounts/standard-units.ts'
import { readAmountEntries, rewriteChangedAmounts } from '../../../src/model/items/amount-fields.ts'
import { MAX_NOTE_LENGTH } from '../../../src/model/limits.ts'
import type { EnteredPrice } from '../../../src/model/prices/entered-price.ts'
import { buildPriceEditFields, PRICE_CHOICE_FIELD } from '../../../src/model/prices/form-fields.ts'
import { hasAnyPrice } from '../../../src/model/prices/price.ts'
import { decodeRow } from '../../../src/model/row/columns.ts'
import { findSnoozeEnd } from '../../../src/model/row/timing.ts'
import { hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../../src/shared/text.ts'
import { readTypedAmount } from '../../../src/text/amounts/fields.ts'
import { type ItemRowTargetState, isTemporaryItemId } from '../../outbox/entry.ts'
import { createElement, createNonSubmitButton, setElementTextIfChanged } from '../../shared/dom.ts'
import { isImeComposing } from '../../shared/ime-composition.ts'
import { ACCEPTED_IMAGE_TYPES, downscaleImageBeforeUpload } from '../../shared/resize-image.ts'
import { getInputLanguage, getPageLanguage, type MessageKey, t } from '../../shared/texts.ts'
import type { DisplayedItem } from '../list/item-rows.ts'
import { listAisles } from '../list/list-aisles.ts'
import { putOffUntil } from '../list/timing-actions.ts'
import { keepAboveKeyboard, scrollIntoViewWithFocus } from './above-keyboard.ts'
import { AmountEntries } from './amount-entries.ts'
import { PriceEditor } from './price-editor.ts'
import { diffItem, predictEdit } from './row-edits.ts'
import { ShopEditor } from './shop-editor.ts'

export interface ItemEditorHost {
  item: DisplayedItem
  /** What an edit says about the state of the item that it saw. A page of release 1.4 has none. */
  seen?: Record<string, string>
  /** The URL of the item's own page; undefined if it cannot be opened at present. */
  pageUrl: string | undefined
  hasAisles: boolean
  /** Receives the fields of the item's form, and their effect on the row. */
  save(fields: Record<string, string>, effect: ItemRowTargetState): void
  addPicture(content: Blob): void
  close(): void
}

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

/** Returns an item with only the words of its note, which are what an editor shows there. */
const withWords = (item: DisplayedItem): DisplayedItem => ({ ...item, note: decodeRow(item).note })

/** Returns an item's form fields, apart from its prices. */
const toFormFields = ({ name, thousandths, unit, shop, note, aisle }: DisplayedItem): Record<string, string> => ({
  product_type: name,
  quantity: formatQuantity(thousandths, getPageLanguage()),
  unit,
  local: shop,
  note,
  aisle
})

/** Returns the fields of an edit, each with the value that the user saw. The server leaves the unchanged ones alone. */
function buildEditFields(item: DisplayedItem, edited: DisplayedItem, entered?: EnteredPrice): Record<string, string> {
  const seen = Object.entries(toFormFields(withWords(item))).map(([name, value]) => [`seen_${name}`, value])
  // An unsent item without a price may get its last one, which the user has not seen.
  const isPriceUnknown = isTemporaryItemId(item.id) && !hasAnyPrice(item)
  const prices = Object.entries(buildPriceEditFields(item, edited, entered, getPageLanguage())).filter(
    ([name]) => !(isPriceUnknown && name.startsWith('seen_'))
  )
  const seenAisle = toUnchangedAisleInput(item.aisle)
  return {
    ...toFormFields(edited),
    ...Object.fromEntries([...seen, ...prices]),
    aisle: edited.aisle === item.aisle ? seenAisle : edited.aisle,
    seen_aisle: seenAisle,
    [SEEN_AISLE_ID_FIELD]: item.aisle,
    ...(entered && { [PRICE_CHOICE_FIELD]: entered.choice })
  }
}

/** @param edited has only words in its note */
function saveChanges(
  { item, save, close }: ItemEditorHost,
  edited: DisplayedItem,
  entered?: EnteredPrice,
  amountFields: Record<string, string> = {}
): void {
  const { edits: amounts } = readAmountEntries(amountFields)
  const words = edited.note === withWords(item).note ? undefined : edited.note
  // The server explains an edit that the row has no room for.
  const predicted = predictEdit(item, { ...edited, note: item.note }, { entered, words, amounts })
  const effect = diffItem(item, predicted ?? item)
  close()
  if (predicted && Object.keys(effect).length === 0) return
  const { thousandths, unit } = predicted ?? item
  const hasNewAmount = thousandths !== item.thousandths || unit !== item.unit
  const fields = { ...buildEditFields(item, edited, entered), ...(amounts.length > 0 && amountFields) }
  save(fields, { ...effect, id: item.id, ...(hasNewAmount && { thousandths, unit }) })
}

function setUpControl<C extends Control>(control: C, attributes: Record<string, string | number>): C {
  for (const [name, value] of Object.entries({ dir: 'auto', autocomplete: 'off', ...attributes }))
    control.setAttribute(name, String(value))
  return control
}

function createParent(tag: 'div' | 'label' | 'summary' | 'details', className: string, ...children: (Node | string)[]) {
  const parent = createElement(tag, className)
  parent.append(...children)
  return parent
}

const createField = (label: MessageKey, control: Control): HTMLElement => createParent('label', '', t(label), control)

function createAisleSelect({ aisle }: DisplayedItem): HTMLSelectElement {
  const select = createElement('select')
  // An unsent item has no aisle yet.
  if (aisle === '') select.append(Object.assign(createElement('option', '', t('aisles.automatic')), { value: '' }))
  for (const { id, name, isNamedByUser } of listAisles())
    select.append(Object.assign(createElement('option', '', name), { value: id, translate: !isNamedByUser }))
  return select
}

/** Returns a link to the item's page, or else a control that queues a picture. */
function createPageLinkOrPictureInput({ pageUrl, addPicture }: ItemEditorHost): HTMLElement {
  if (pageUrl) return Object.assign(createElement('a', 'usual', t('list.js.itemPage')), { href: pageUrl })
  const label = createElement('label', 'usual', t('pictures.add'))
  const input = Object.assign(createElement('input', 'unseen'), { type: 'file', accept: ACCEPTED_IMAGE_TYPES.join() })
  input.addEventListener('change', async () => {
    const [file] = Array.from(input.files ?? [])
    if (file) addPicture(await downscaleImageBeforeUpload(file))
  })
  label.append(input)
  return label
}

/** Returns the day on which an item comes back from *Later*, as a date input has it, in the user's time zone. */
function formatReturnDay(item: DisplayedItem): string {
  const end = findSnoozeEnd({ ...item, doneAt: null }, Date.now())
  return end === null ? '' : new Date(end - new Date(end).getTimezoneOffset() * 60_000).toISOString().slice(0, 10)
}

/** Creates a control for each of an item's fields. The inputs for the price and for another shop start empty. */
function createControls(item: DisplayedItem) {
  const createInput = (attributes: Record<string, string | number>) => setUpControl(createElement('input'), attributes)
  const filled = {
    name: createInput({ name: 'product_type', maxlength: MAX_TEXT_FIELD_LENGTH }),
    quantity: createInput({ name: 'quantity', inputmode: 'decimal' }),
    unit: createInput({ name: 'unit', maxlength: MAX_UNIT_LENGTH, autocapitalize: 'none' }),
    note: setUpControl(createElement('textarea'), { name: 'note', rows: 1, maxlength: MAX_NOTE_LENGTH }),
    aisle: setUpControl(createAisleSelect(item), { name: 'aisle' })
  }
  const values = toFormFields(withWords(item))
  for (const control of Object.values(filled)) control.value = values[control.name] ?? ''
  return {
    ...filled,
    shop: createInput({ name: 'local', maxlength: MAX_TEXT_FIELD_LENGTH }),
    price: createInput({ name: 'price', inputmode: 'decimal' })
  }
}

/**
 * The item's fields, arranged as on its page (views/partials/item-fields.njk). The element has the class `dirty` once
 * something was entered.
 */
class ItemEditor {
  readonly element = createElement('div', 'editor')
  readonly controls: ReturnType<typeof createControls>
  private readonly host: ItemEditorHost
  private readonly prices: PriceEditor
  private readonly shops: ShopEditor
  private readonly amounts: AmountEntries
  private readonly pageControl: HTMLElement
  private readonly returnDay: HTMLInputElement
  private readonly summary = createElement('span')
  private readonly error = Object.assign(createElement('p', 'wrong'), { id: 'e-editor' })

  constructor(host: ItemEditorHost, isPriceOnly: boolean) {
    this.host = host
    this.controls = createControls(host.item)
    this.prices = new PriceEditor(host.item, this.controls.price)
    this.shops = new ShopEditor(host.item.shop, this.controls.shop)
    this.amounts = new AmountEntries(decodeRow(host.item))
    this.pageControl = createPageLinkOrPictureInput(host)
    this.returnDay = setUpControl(createElement('input'), {
      type: 'date',
      name: 'until',
      value: formatReturnDay(host.item)
    })
    this.error.setAttribute('role', 'alert')
    const actions = createParent(
      'div',
      'editor-actions',
      createNonSubmitButton('primary', t('item.save'), () => this.save()),
      createNonSubmitButton('', t('list.js.cancel'), host.close)
    )
    const fields = isPriceOnly ? [this.prices.element] : [...this.createMainFields(), this.createDetails()]
    this.element.append(...fields, this.error, actions)
    this.element.addEventListener('input', this.onInput)
    this.element.addEventListener('keydown', this.onKeyDown)
    this.showSummary()
  }

  private createMainFields(): HTMLElement[] {
    const { name, quantity, unit, note } = this.controls
    for (const attribute of ['aria-label', 'placeholder']) unit.setAttribute(attribute, t('file.column.unit'))
    return [
      createField('file.column.name', name),
      createParent('div', 'amount-fields', createField('file.column.quantity', quantity), unit),
      ...this.amounts.elements,
      createField('file.column.note', note)
    ]
  }

  private createDetails(): HTMLElement {
    const details = createParent(
      'details',
      'item-details',
      createParent('summary', '', t('list.js.details'), ' ', this.summary),
      this.shops.element,
      this.prices.element,
      ...(this.host.item.isTicked ? [] : [createField('list.js.notBefore', this.returnDay)]),
      createParent(
        'div',
        'editor-actions',
        ...(this.host.hasAisles ? [createField('file.column.aisle', this.controls.aisle)] : []),
        this.pageControl
      )
    )
    details.addEventListener('toggle', () => void this.shops.loadOfferedShops(), { once: true })
    details.addEventListener('toggle', () => scrollIntoViewWithFocus(this.element))
    return details
  }

  /** Shows the value of each folded field, or its label if it has none. */
  private showSummary(): void {
    const aisle = listAisles().find(({ id }) => id === this.controls.aisle.value)
    const parts = [
      this.shops.value || t('file.column.shop'),
      this.prices.summary || t('file.column.price'),
      this.host.hasAisles && (aisle?.name ?? t('file.column.aisle'))
    ]
    setElementTextIfChanged(this.summary, parts.filter(Boolean).join(' · '))
  }

  /** Returns the item's amount, and the fields of its further amounts. */
  private readAmount() {
    const { quantity: seen_quantity } = toFormFields(this.host.item)
    const typed = {
      ...this.amounts.fields,
      seen_quantity,
      quantity: this.controls.quantity.value,
      unit: this.controls.unit.value
    }
    const plain = rewriteChangedAmounts(typed, getPageLanguage(), fields =>
      readTypedAmount(fields, getPageLanguage(), getInputLanguage())
    )
    const { quantity, unit, seen_quantity: _seen, ...entries } = { ...typed, ...plain }
    return { thousandths: parseQuantityField(quantity).value, unit: parseUnitField(unit).value, entries }
  }

  private reject(control: Control, text: string): void {
    this.error.textContent = text
    control.setAttribute('aria-invalid', 'true')
    control.setAttribute('aria-describedby', this.error.id)
    control.closest('details')?.setAttribute('open', '')
    control.focus()
    this.error.scrollIntoView({ block: 'nearest' })
  }

  private save(): void {
    const { controls, host } = this
    for (const control of [...Object.values(controls), ...this.amounts.inputs])
      for (const name of ['aria-invalid', 'aria-describedby']) control.removeAttribute(name)
    const { thousandths, unit, entries } = this.readAmount()
    const price = this.prices.read()
    const texts = {
      name: controls.name.value.trim(),
      note: controls.note.value.trim(),
      shop: this.shops.value,
      aisle: controls.aisle.value
    }
    const { errors } = readAmountEntries(entries)
    const invalid = this.amounts.inputs.find(({ name }) => name in errors)
    const error = invalid && errors[invalid.name]
    if (!hasVisibleCharacters(texts.name)) this.reject(controls.name, t('field.required'))
    else if (thousandths === undefined) this.reject(controls.quantity, t('field.amount', { max: MAX_QUANTITY }))
    else if (unit === undefined) this.reject(controls.unit, t('field.unit'))
    else if (invalid && error) this.reject(invalid, t(error.key as MessageKey, error.params))
    else if (Array.from(texts.shop).length > MAX_TEXT_FIELD_LENGTH)
      this.reject(controls.shop, t('field.tooLong', { max: MAX_TEXT_FIELD_LENGTH }))
    else if (price.error) this.reject(controls.price, price.error)
    else {
      saveChanges(host, { ...host.item, ...texts, thousandths, unit }, price.entered, entries)
      const { value, defaultValue } = this.returnDay
      if (value !== defaultValue) putOffUntil(host.item.id, Math.max(Date.parse(`${value}T00:00`), 0) || undefined)
    }
  }

  private readonly onInput = ({ target }: Event): void => {
    if ((target as Control).type === 'file') return
    this.element.classList.add('dirty')
    const { thousandths, unit } = this.readAmount()
    this.prices.update(thousandths === undefined || unit === undefined ? undefined : { thousandths, unit })
    this.showSummary()
    this.passInputToPageLink()
  }

  /** Lets the item's page take over what was entered. */
  private passInputToPageLink(): void {
    const { item, seen, pageUrl } = this.host
    if (!pageUrl) return
    const { price: _, ...controls } = this.controls
    const query = new URLSearchParams({
      ...buildEditFields(item, withWords(item)),
      ...seen,
      ...this.amounts.fields,
      ...Object.fromEntries(Object.values(controls).map(({ name, value }) => [name, value])),
      local: this.shops.value,
      ...this.prices.pageFields
    })
    this.pageControl.setAttribute('href', `${pageUrl}?${query}`)
  }

  private readonly onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || isImeComposing(event) || !(event.target as Element).matches('input[name]')) return
    // Enter would otherwise press the first button of the list's form.
    event.preventDefault()
    this.save()
  }
}

/** Replaces a panel's buttons with the item's fields. */
function showFields(panel: Element, host: ItemEditorHost, isPriceOnly: boolean): void {
  const { element, controls } = new ItemEditor(host, isPriceOnly)
  panel.replaceChildren(element)
  ;(isPriceOnly ? controls.price : controls.name).focus({ preventScroll: true })
  // Typing then replaces the old price.
  if (isPriceOnly) controls.price.select()
  panel.scrollIntoView({ block: 'nearest' })
  keepAboveKeyboard(element)
}

export const showEditor = (panel: Element, host: ItemEditorHost): void => showFields(panel, host, false)

export const showPriceEditor = (panel: Element, host: ItemEditorHost): void => showFields(panel, host, true)

/** Replaces a panel's buttons with the item's shops. A tap on one saves it at once, as the only one. */
export function showShopPicker(panel: Element, host: ItemEditorHost): void {
  const input = setUpControl(createElement('input'), { maxlength: MAX_TEXT_FIELD_LENGTH, enterkeyhint: 'done' })
  const save = (shop: string) => saveChanges(host, { ...withWords(host.item), shop })
  const shops = new ShopEditor(host.item.shop, input, save)
  const saveTyped = () => save(input.value.trim() || host.item.shop)
  input.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || isImeComposing(event)) return
    event.preventDefault()
    saveTyped()
  })
  const actions = createParent(
    'div',
    'editor-actions',
    createNonSubmitButton('primary', t('item.save'), saveTyped),
    createNonSubmitButton('', t('list.anywhere'), () => save(''))
  )
  const picker = createParent('div', 'editor shop-picker', shops.element, actions)
  panel.replaceChildren(picker)
  picker.querySelector<HTMLElement>('button, input')?.focus({ preventScroll: true })
  panel.scrollIntoView({ block: 'nearest' })
  keepAboveKeyboard(picker)
  void shops.loadOfferedShops()
}
