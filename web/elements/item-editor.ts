// The editors and the aisle picker, which open in a row's panel.

import { AISLES } from '../../src/lists/aisles/aisle.ts'
import {
  formatQuantity,
  MAX_QUANTITY,
  MAX_UNIT_LENGTH,
  parseQuantityField,
  parseUnitField
} from '../../src/lists/amounts/quantity.ts'
import { MAX_NOTE_LENGTH } from '../../src/lists/limits.ts'
import type { EnteredPrice } from '../../src/lists/prices/entered-price.ts'
import { buildPriceEditFields } from '../../src/lists/prices/form-fields.ts'
import { hasAnyPrice } from '../../src/lists/prices/price.ts'
import { hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../src/shared/text.ts'
import { type ItemRowTargetState, isTemporaryItemId } from '../outbox/entry.ts'
import { createElement, createNonSubmitButton } from '../shared/dom.ts'
import { isImeComposing } from '../shared/ime-composition.ts'
import { ACCEPTED_IMAGE_TYPES, downscaleImageBeforeUpload } from '../shared/resize-image.ts'
import { getPageLanguage, type MessageKey, t } from '../shared/texts.ts'
import { type DisplayedItem, hasListPrices } from './item-rows.ts'
import { PriceEditor, predictPrices } from './price-editor.ts'

export interface ItemEditorHost {
  item: DisplayedItem
  /** The URL of the item's own page; undefined if it cannot be opened at present. */
  pageUrl: string | undefined
  hasAisles: boolean
  /** Receives the fields of the item's form, and their effect on the row. */
  save(fields: Record<string, string>, effect: ItemRowTargetState): void
  addPicture(content: Blob): void
  close(): void
}

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

/** The fields of a row that an edit sets one by one, unlike its quantity and unit. */
const EDITED_KEYS = ['name', 'shop', 'note', 'aisle', 'price', 'pricePer', 'shelfPrice', 'shelfUnit'] as const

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
  const seen = Object.entries(toFormFields(item)).map(([name, value]) => [`seen_${name}`, value])
  // An unsent item without a price may get its last one, which the user has not seen.
  const isPriceUnknown = isTemporaryItemId(item.id) && !hasAnyPrice(item)
  const prices = Object.entries(buildPriceEditFields(item, edited, entered, getPageLanguage())).filter(
    ([name]) => !(isPriceUnknown && name.startsWith('seen_'))
  )
  return { ...toFormFields(edited), ...Object.fromEntries([...seen, ...prices]) }
}

function saveChanges({ item, save, close }: ItemEditorHost, edited: DisplayedItem, entered?: EnteredPrice): void {
  const result = predictPrices(item, edited, entered)
  const keys = EDITED_KEYS.filter(key => result[key] !== item[key])
  const { thousandths, unit } = edited
  const hasNewAmount = thousandths !== item.thousandths || unit !== item.unit
  close()
  if (keys.length === 0 && !hasNewAmount) return
  save(buildEditFields(item, edited, entered), {
    id: item.id,
    ...Object.fromEntries(keys.map(key => [key, result[key]])),
    ...(hasNewAmount && { thousandths, unit })
  })
}

function createField<C extends Control>(label: MessageKey, control: C, attributes: Record<string, string | number>) {
  for (const [name, value] of Object.entries({ dir: 'auto', autocomplete: 'off', ...attributes }))
    control.setAttribute(name, String(value))
  const field = createElement('label', `edit-${attributes.name}`, t(label))
  field.append(control)
  return { field, control }
}

function createAisleSelect({ aisle }: DisplayedItem): HTMLSelectElement {
  const select = createElement('select')
  // An unsent item has no aisle yet.
  if (aisle === '') select.append(Object.assign(createElement('option', '', t('aisles.automatic')), { value: '' }))
  for (const value of AISLES) select.append(Object.assign(createElement('option', '', t(`aisle.${value}`)), { value }))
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

/** Replaces a panel's buttons with the item's fields. The editor has the class `dirty` once something was typed. */
function showFields(panel: Element, host: ItemEditorHost, isPriceOnly: boolean): void {
  const input = () => createElement('input')
  const fields = {
    name: createField('file.column.name', input(), { name: 'product_type', maxlength: MAX_TEXT_FIELD_LENGTH }),
    quantity: createField('file.column.quantity', input(), { name: 'quantity', inputmode: 'decimal' }),
    unit: createField('file.column.unit', input(), {
      name: 'unit',
      maxlength: MAX_UNIT_LENGTH,
      autocapitalize: 'none'
    }),
    price: createField('file.column.price', input(), { name: 'price', inputmode: 'decimal' }),
    note: createField('file.column.note', createElement('textarea'), {
      name: 'note',
      rows: 1,
      maxlength: MAX_NOTE_LENGTH
    }),
    aisle: createField('file.column.aisle', createAisleSelect(host.item), { name: 'aisle' }),
    shop: createField('file.column.shop', input(), { name: 'local', maxlength: MAX_TEXT_FIELD_LENGTH })
  }
  const values = toFormFields(host.item)
  for (const { control } of Object.values(fields)) control.value = values[control.name] ?? ''
  for (const { field } of Object.values(fields)) field.hidden = isPriceOnly
  fields.aisle.field.hidden ||= !host.hasAisles
  const prices = new PriceEditor(host.item, fields.price.control)
  for (const element of [fields.price.field, prices.total, prices.choices]) element.hidden = !hasListPrices()
  const read = (key: keyof typeof fields) => fields[key].control.value.trim()
  const readAmount = () => ({
    thousandths: parseQuantityField(read('quantity')).value,
    unit: parseUnitField(read('unit')).value
  })
  const error = Object.assign(createElement('p', 'wrong'), { id: 'e-editor' })

  const reject = ({ control }: { control: Control }, text: string) => {
    error.textContent = text
    control.setAttribute('aria-invalid', 'true')
    control.setAttribute('aria-describedby', error.id)
    control.focus()
  }
  const save = () => {
    for (const { control } of Object.values(fields))
      for (const name of ['aria-invalid', 'aria-describedby']) control.removeAttribute(name)
    const { thousandths, unit } = readAmount()
    const price = prices.read()
    if (!hasVisibleCharacters(read('name'))) return reject(fields.name, t('field.required'))
    if (thousandths === undefined) return reject(fields.quantity, t('field.amount', { max: MAX_QUANTITY }))
    if (unit === undefined) return reject(fields.unit, t('field.unit'))
    if (price.error) return reject(fields.price, price.error)
    const texts = { name: read('name'), note: read('note'), shop: read('shop'), aisle: read('aisle') }
    saveChanges(host, { ...host.item, ...texts, thousandths, unit }, price.entered)
  }

  const extraControl = createPageLinkOrPictureInput(host)
  const actions = createElement('div', 'editor-actions')
  actions.append(
    createNonSubmitButton('primary', t('item.save'), save),
    createNonSubmitButton('', t('list.js.cancel'), host.close),
    extraControl
  )
  const editor = createElement('div', 'editor')
  editor.append(...Object.values(fields).map(({ field }) => field), error, actions)
  fields.price.field.after(prices.total, prices.choices)
  editor.addEventListener('input', ({ target }) => {
    if ((target as Control).type === 'file') return
    editor.classList.add('dirty')
    const { thousandths, unit } = readAmount()
    prices.update(thousandths === undefined || unit === undefined ? undefined : { thousandths, unit })
    if (!host.pageUrl) return
    // The item's page takes over what was typed.
    const { price: _, ...typed } = Object.fromEntries(
      Object.values(fields).map(({ control }) => [control.name, control.value])
    )
    const query = new URLSearchParams({ ...buildEditFields(host.item, host.item), ...typed, ...prices.pageFields })
    extraControl.setAttribute('href', `${host.pageUrl}?${query}`)
  })
  editor.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || isImeComposing(event) || !(event.target as Element).matches('input[name]')) return
    // Enter would otherwise press the first button of the list's form.
    event.preventDefault()
    save()
  })
  panel.replaceChildren(editor)
  ;(isPriceOnly ? fields.price : fields.name).control.focus({ preventScroll: true })
  // Typing then replaces the old price.
  if (isPriceOnly) fields.price.control.select()
  panel.scrollIntoView({ block: 'nearest' })
}

export const showEditor = (panel: Element, host: ItemEditorHost): void => showFields(panel, host, false)

export const showPriceEditor = (panel: Element, host: ItemEditorHost): void => showFields(panel, host, true)

/** Replaces a panel's buttons with one for each aisle, which saves at once. */
export function showAislePicker(panel: Element, host: ItemEditorHost): void {
  const picker = createElement('div', 'editor aisle-picker')
  for (const aisle of AISLES) {
    const button = createNonSubmitButton('', t(`aisle.${aisle}`), () => saveChanges(host, { ...host.item, aisle }))
    button.dataset.aisle = aisle
    button.setAttribute('aria-pressed', String(aisle === host.item.aisle))
    picker.append(button)
  }
  panel.replaceChildren(picker)
  ;(picker.querySelector<HTMLElement>('[aria-pressed="true"]') ?? picker.querySelector('button'))?.focus({
    preventScroll: true
  })
  panel.scrollIntoView({ block: 'nearest' })
}
