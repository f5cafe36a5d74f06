// Reads a page as its user sees it. The invariants are checked against this and the database, never the client's internals.

import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import type { Page } from './browser/page.ts'
import { ITEM_NAMES } from './steps.ts'

export const translate = getTranslatorForLanguage('en')

export interface DisplayedRow {
  element: Element
  /** An item's id, or `KEY_N` for line N of an unsent addition. */
  id: string
  name: string
  quantity: number
  isTicked: boolean
}

/** Returns the id of the list that the page shows; undefined on other pages, and until the page's script has run. */
export function findListId(page: Page): number | undefined {
  const list = page.startedAt === undefined ? null : page.document.querySelector('item-list')
  return list ? Number(list.getAttribute('list')) : undefined
}

/** Returns the rows that are not struck out. */
export const readRows = ({ document }: Page): DisplayedRow[] =>
  Array.from(document.querySelectorAll('item-list li[data-item]:not(.going)'), element => ({
    element,
    id: element.getAttribute('data-item') ?? '',
    // Without the line parser, an unsent row shows its whole line.
    name: ITEM_NAMES.find(name => element.querySelector('.i')?.textContent?.includes(name)) ?? '',
    quantity: Number.parseInt(element.querySelector(':scope > .n')?.textContent ?? '1', 10),
    isTicked: element.querySelector<HTMLInputElement>('input[name="done"]')?.checked === true
  }))

export const isWritable = ({ document }: Page): boolean => document.querySelector('add-item') !== null

/** Returns the idempotency keys of the actions that a notice in `#questions` refers to. */
export const readActionKeys = (element: Element): string[] =>
  element.closest('[data-keys]')?.getAttribute('data-keys')?.split(' ') ?? []

export const findButtons = ({ document }: Page, label?: string): HTMLButtonElement[] =>
  Array.from(document.querySelectorAll<HTMLButtonElement>('#questions [data-keys] button')).filter(
    button => label === undefined || button.textContent === label
  )

/** Returns the idempotency keys of the actions that the page shows as not done. */
export const readNotDoneKeys = ({ document }: Page): string[] =>
  Array.from(document.querySelectorAll('#questions .wrong[data-keys]'), readActionKeys).flat()

export const showsText = ({ document }: Page, text: string): boolean =>
  document.querySelector('#questions')?.textContent?.includes(text) === true

/** Returns the second number in "Sent: 3. Saved: 3.", or undefined if the page shows no such message. */
export function readSavedCount({ document }: Page): number | undefined {
  const [, count] = /Saved: (\d+)/.exec(document.querySelector('outbox-state')?.textContent ?? '') ?? []
  return count === undefined ? undefined : Number(count)
}

/** Returns the text in the quick-entry field if it is shown with an error, otherwise undefined. */
export function readRejectedText({ document }: Page): string | undefined {
  const hasError = document.querySelector('add-item .wrong:not(:empty)') !== null
  return hasError ? document.querySelector('textarea')?.value : undefined
}

export const hasLockedControl = ({ document }: Page): boolean =>
  document.querySelector(':is(add-item, toast-region, #questions) :is([aria-disabled="true"], [readonly])') !== null
