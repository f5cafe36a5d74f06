import { formatQuantity } from '../../src/lists/items/quantity.ts'
import { parseQuickEntryText } from '../../src/lists/quick-entry/entries.ts'
import { formatItemAsQuickEntry } from '../../src/lists/quick-entry/format.ts'
import { createElement, createNonSubmitButton } from '../shared/dom.ts'
import { isImeComposing } from '../shared/ime-composition.ts'
import { downscaleImageBeforeUpload } from '../shared/resize-image.ts'
import { getPageLanguage, t } from '../shared/texts.ts'
import { findItemRowElements, readDisplayedQuantity, readItemNameFromRow } from './item-rows.ts'

type SaveHandler = (fields: Record<string, string>, file?: { name: string; content: Blob }) => void

/** Builds the fields of the item's form. The note is left out, and so stays unchanged. */
const buildItemFields = (name: string, thousandths: number, unit: string, shop: string) => ({
  product_type: name,
  quantity: formatQuantity(thousandths, getPageLanguage()),
  unit,
  local: shop
})

/** Shows the offline replacement for an item's page, which edits the item as one line or adds a picture. */
export function showEditor(panel: Element, row: Element, save: SaveHandler): void {
  const { thousandths, unit } = readDisplayedQuantity(row)
  const name = readItemNameFromRow(row)
  // An item with several shops has a row under each, and an item in the basket is under none.
  const isInOneShop =
    !row.closest('.done') &&
    findItemRowElements(row.closest('item-list') ?? document, row.getAttribute('data-item') ?? '').length === 1
  const shop = (isInOneShop && row.closest('section')?.dataset.shop) || ''

  const editor = createElement('div', 'editor')
  const field = Object.assign(createElement('input'), {
    value: formatItemAsQuickEntry({ name, thousandths, unit, shop, note: '', done: false }, getPageLanguage())
  })
  field.setAttribute('aria-label', t('list.edit'))
  const label = createElement('label', 'button second', t('pictures.add'))
  const photo = Object.assign(createElement('input', 'unseen'), { type: 'file', accept: 'image/*' })
  label.append(photo)

  const saveLine = () => {
    const parsed = parseQuickEntryText(field.value)
    const [entry] = parsed.ok ? parsed.entries : []
    if (!entry) return field.focus()
    const original = Object.entries(buildItemFields(name, thousandths, unit, shop))
    const edited = buildItemFields(entry.name, entry.thousandths, entry.unit, isInOneShop ? entry.shop : '')
    save({ ...edited, ...Object.fromEntries(original.map(([key, value]) => [`seen_${key}`, value])) })
  }
  editor.append(field, createNonSubmitButton('', t('item.save'), saveLine), label)
  field.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || isImeComposing(event)) return
    // Enter would otherwise press the first button of the list's form.
    event.preventDefault()
    saveLine()
  })
  photo.addEventListener('change', async () => {
    const [file] = Array.from(photo.files ?? [])
    if (file) save({}, { name: 'fotografia', content: await downscaleImageBeforeUpload(file) })
  })
  panel.replaceChildren(editor)
  field.focus()
}
