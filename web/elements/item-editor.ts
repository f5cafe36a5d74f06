import { formatQuantity } from '../../src/lists/items/quantity.ts'
import { readEntries } from '../../src/lists/quick-entry/entries.ts'
import { asEntry } from '../../src/lists/quick-entry/format.ts'
import { isComposing } from '../shared/composing.ts'
import { make, makeButton } from '../shared/dom.ts'
import { shrink } from '../shared/resize-image.ts'
import { languageCode, say } from '../shared/texts.ts'
import { readAmount, rowsOf, typeIn } from './item-rows.ts'

type Save = (fields: Record<string, string>, file?: { name: string; content: Blob }) => void

/** The fields of the item's form. The note is left out, and so stays unchanged. */
const fieldsOf = (name: string, thousandths: number, unit: string, shop: string) => ({
  product_type: name,
  quantity: formatQuantity(thousandths, languageCode()),
  unit,
  local: shop
})

/** The offline stand-in for an item's page: edits the item as one line, or adds a picture. */
export function showEditor(panel: Element, row: Element, save: Save): void {
  const { thousandths, unit } = readAmount(row)
  const name = typeIn(row)
  // What can be bought in several shops has a row in each, and what is in the basket is under none.
  const isInOneShop =
    !row.closest('.done') &&
    rowsOf(row.closest('item-list') ?? document, row.getAttribute('data-item') ?? '').length === 1
  const shop = (isInOneShop && row.closest('section')?.dataset.shop) || ''

  const editor = make('div', 'editor')
  const field = Object.assign(make('input'), {
    value: asEntry({ name, thousandths, unit, shop, note: '', done: false }, languageCode())
  })
  field.setAttribute('aria-label', say('list.edit'))
  const label = make('label', 'button second', say('pictures.add'))
  const photo = Object.assign(make('input', 'unseen'), { type: 'file', accept: 'image/*' })
  label.append(photo)

  const saveLine = () => {
    const read = readEntries(field.value)
    const [entry] = read.ok ? read.entries : []
    if (!entry) return field.focus()
    const seen = Object.entries(fieldsOf(name, thousandths, unit, shop))
    const now = fieldsOf(entry.name, entry.thousandths, entry.unit, isInOneShop ? entry.shop : '')
    save({ ...now, ...Object.fromEntries(seen.map(([key, value]) => [`seen_${key}`, value])) })
  }
  editor.append(field, makeButton('', say('item.save'), saveLine), label)
  field.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || isComposing(event)) return
    // It would press the first button of the list.
    event.preventDefault()
    saveLine()
  })
  photo.addEventListener('change', async () => {
    const [chosen] = Array.from(photo.files ?? [])
    if (chosen) save({}, { name: 'fotografia', content: await shrink(chosen) })
  })
  panel.replaceChildren(editor)
  field.focus()
}
