// Adds a field for what was paid to the message after Clear. Without scripts, views/partials/message.njk has it.

import { resolveCurrency } from '../../../src/model/prices/currency.ts'
import { MAX_PRICE } from '../../../src/model/prices/price.ts'
import { parsePriceInput } from '../../../src/text/prices/input.ts'
import { createOutboxEntry, getOutboxEntryListVersion, type OutboxEntry } from '../../outbox/entry.ts'
import { createElement } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import type { ItemListElement } from './item-list.ts'
import { findFallbackFocusTarget } from './item-rows.ts'
import { readExpectedCurrency } from './price-rows.ts'

/** The form for the latest Clear. It moves on, with what was typed, if a late response replaces the message. */
let current: { key: string; form: HTMLFormElement } | undefined

/** Returns an empty string if the text is a valid amount. */
function findError(list: ItemListElement, text: string): string {
  const currency = readExpectedCurrency(list)
  const amount = parsePriceInput(text, currency)
  if (!amount) return t('field.price', { max: MAX_PRICE })
  const isOther = list.getAttribute('data-currency') && resolveCurrency(amount.currency ?? '', currency) !== currency
  return isOther ? t('currency.otherThan', { currency }) : ''
}

async function save(list: ItemListElement, clear: OutboxEntry, paid: string): Promise<void> {
  // The outbox replaces the key of an unsent Clear with its version.
  const fields = { cleared: String(getOutboxEntryListVersion(clear) ?? clear.key), paid }
  const content = { action: 'compras/pago', fields, name: `${t('trips.paid')} ${paid}` }
  const entry = await list.changes.submit(createOutboxEntry({ ...list.entryTarget, ...content }))
  if (!entry?.outcome?.json.message) return
  list.changes.reportOutcome(entry, String(entry.outcome.json.message), 'success')
  await list.refreshNow()
}

function createForm(list: ItemListElement, clear: OutboxEntry): HTMLFormElement {
  const label = t('trips.js.paid')
  const input = Object.assign(createElement('input'), { inputMode: 'decimal', autocomplete: 'off', placeholder: label })
  input.setAttribute('aria-label', label)
  const form = createElement('form', 'paid')
  form.append(input, createElement('button', 'plain act', t('item.save')))
  input.addEventListener('input', () => input.setCustomValidity(findError(list, input.value)))
  form.addEventListener('submit', event => {
    event.preventDefault()
    form.parentElement?.remove()
    findFallbackFocusTarget(list)?.focus({ preventScroll: true })
    if (input.value.trim()) void save(list, clear, input.value.trim())
  })
  return form
}

function addField(list: ItemListElement, region: Element): void {
  const note = region.querySelector('.note')
  const clear = list.changes.lastAction
  if (clear?.action !== 'limpar' || !note?.querySelector(':scope > .undo') || note.querySelector('.paid')) return
  if (current?.key !== clear.key) current = { key: clear.key, form: createForm(list, clear) }
  note.append(current.form)
  const input = current.form.querySelector('input')
  if (input?.value && document.activeElement === document.body) input.focus()
}

const [list, region] = [document.querySelector('item-list'), document.querySelector('toast-region')]
if (list && region) {
  new MutationObserver(() => addField(list, region)).observe(region, { childList: true })
  // A tap on Clear may be what has loaded this script.
  addField(list, region)
}
