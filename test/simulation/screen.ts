// Reads a page as its user sees it. The invariants are checked against this and the database, never the client's internals.

import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import type { SimulatedPage } from './browser/page.ts'
import { SIMULATED_ITEM_NAMES } from './steps.ts'

export const translateToEnglish = getTranslatorForLanguage('en')

export interface DisplayedItemRow {
  element: Element
  /** An item's id, or `KEY_N` for line N of an unsent addition. */
  id: string
  name: string
  quantity: number
  isTicked: boolean
}

/** Returns the id of the list that the page shows; undefined on other pages, and until the page's script has run. */
export function findDisplayedListId(page: SimulatedPage): number | undefined {
  const list = page.startedAt === undefined ? null : page.document.querySelector('item-list')
  return list ? Number(list.getAttribute('list')) : undefined
}

/** Returns the rows that are not struck out. */
export const readDisplayedItemRows = ({ document }: SimulatedPage): DisplayedItemRow[] =>
  Array.from(document.querySelectorAll('item-list li[data-item]:not(.going)'), element => ({
    element,
    id: element.getAttribute('data-item') ?? '',
    // Without the line parser, an unsent row shows its whole line.
    name: SIMULATED_ITEM_NAMES.find(name => element.querySelector('.i')?.textContent?.includes(name)) ?? '',
    quantity: Number.parseInt(element.querySelector(':scope > .n')?.textContent ?? '1', 10),
    isTicked: element.querySelector<HTMLInputElement>('input[name="done"]')?.checked === true
  }))

export const hasAddItemForm = ({ document }: SimulatedPage): boolean => document.querySelector('add-item') !== null

/** Returns the idempotency keys of the actions that a notice in `#questions` refers to. */
export const readNoticeIdempotencyKeys = (element: Element): string[] =>
  element.closest('[data-keys]')?.getAttribute('data-keys')?.split(' ') ?? []

export const findNoticeButtons = ({ document }: SimulatedPage, label?: string): HTMLButtonElement[] =>
  Array.from(document.querySelectorAll<HTMLButtonElement>('#questions [data-keys] button')).filter(
    button => label === undefined || button.textContent === label
  )

/**
 * Returns the idempotency keys of the actions that the page shows as not done. That includes a tick of an item that
 * somebody has already bought, whose notice is not styled as an error.
 */
export const readFailedActionKeys = ({ document }: SimulatedPage): string[] =>
  Array.from(document.querySelectorAll('#questions [data-keys]'))
    .filter(notice => notice.matches('.wrong') || notice.textContent?.includes('has already bought'))
    .flatMap(readNoticeIdempotencyKeys)

export const hasNoticeWithText = ({ document }: SimulatedPage, text: string): boolean =>
  document.querySelector('#questions')?.textContent?.includes(text) === true

export const hasNoticeWithChoice = ({ document }: SimulatedPage): boolean =>
  document.querySelector('#questions :is(button, a)') !== null

export const showsAllSaved = ({ document }: SimulatedPage): boolean =>
  document.querySelector('outbox-state')?.textContent === translateToEnglish('list.js.allSaved')

/** Returns the text in the quick-entry field if it is shown with an error, otherwise undefined. */
export function readRejectedQuickEntryText({ document }: SimulatedPage): string | undefined {
  const hasError = document.querySelector('add-item .wrong:not(:empty)') !== null
  return hasError ? document.querySelector('textarea')?.value : undefined
}

export const hasDisabledFormControl = ({ document }: SimulatedPage): boolean =>
  document.querySelector(':is(add-item, toast-region, #questions) :is([aria-disabled="true"], [readonly])') !== null
