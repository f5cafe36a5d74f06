// Renders the lines of a preview.

import { formatItemQuantityLabel } from '../../../src/model/amounts/quantity.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../src/model/prices/labels.ts'
import type { QuickEntryLineError, QuickEntryParseResult } from '../../../src/text/entries.ts'
import type { LineRemark, OutlineLine } from '../../../src/text/markup/remarks.ts'
import { createElement } from '../../shared/dom.ts'
import { type MessageKey, t } from '../../shared/texts.ts'
import { createPriceFormat } from '../list/price-rows.ts'
import { isShownAtEntryField } from './entry-error.ts'
import type { Choice, ChoiceOption } from './preview-choices.ts'
import type { PreviewItem } from './preview-items.ts'
import { getCurrencyOfLines } from './price-preview.ts'

export interface PreviewRow {
  line: number
  text: string
  row: HTMLElement
  isInCupboard?: boolean
}

const MAX_QUOTED_LENGTH = 80

const KIND_TEXTS: Partial<Record<OutlineLine['kind'], MessageKey>> = {
  shop: 'file.column.shop',
  aisle: 'file.column.aisle',
  label: 'file.column.note'
}

const OPTION_TEXTS: Record<ChoiceOption, MessageKey> = {
  shop: 'offer.shop',
  label: 'preview.js.makeNote',
  aside: 'preview.js.leaveOut',
  title: 'recipe.isTitle',
  each: 'price.js.choice.each',
  all: 'price.js.choice.all'
}

/** Returns the line at which a doubt is shown; undefined if it concerns the whole text. */
export const findDoubtLine = ({ line, why }: LineRemark): number | undefined =>
  why.key === 'import.layout' ? undefined : line

export function createUserText(text: string, className = ''): HTMLElement {
  const element = createElement('bdi', className, text)
  element.setAttribute('translate', 'no')
  return element
}

/** Creates an element with the given children, and spaces between them for screen readers. */
export function createParent(
  tag: 'li' | 'label' | 'span' | 'details' | 'summary' | 'p',
  className: string,
  ...children: (Element | '' | false)[]
): HTMLElement {
  const parent = createElement(tag, className)
  for (const child of children) if (child) parent.append(child, ' ')
  return parent
}

function createItemRow({ entry, shop, remark }: PreviewItem, format: PriceFormat): HTMLElement {
  const amount = formatItemQuantityLabel(entry.thousandths, entry.unit, format.language)
  const price = formatItemPriceLabel({ price: null, pricePer: null, ...entry }, format)
  const details = [...entry.note.split('\n'), shop && `@${shop}`, price].filter(Boolean).join(' · ')
  const text = createParent(
    'span',
    '',
    amount && createUserText(amount, 'strong'),
    createUserText(entry.name),
    remark && createElement('small', '', remark),
    entry.done && createElement('small', '', t('list.basket')),
    details && createUserText(details, 'hint')
  )
  const box = Object.assign(createElement('input'), { type: 'checkbox', value: entry.key })
  return createParent('li', '', createParent('label', '', box, text))
}

function createHeadingRow({ text, kind }: OutlineLine): HTMLElement {
  const key = KIND_TEXTS[kind]
  const label = key ? createElement('small', '', t(key)) : createElement('span', 'unseen', t('preview.js.title'))
  return createParent('li', 'outline', createUserText(text, 'strong'), label)
}

/** Creates one line that names what is left out, and expands to show all of it. */
export function createLeftOutLine(texts: readonly string[]): HTMLElement {
  const line = createElement('span', '', `${t('preview.js.aside')}: `)
  line.append(createUserText(texts.join(' · ')))
  const paragraphs = texts.map(text => createParent('p', '', createUserText(text)))
  return createParent('details', 'collapsible left-out', createParent('summary', '', line), ...paragraphs)
}

/** Creates toggle buttons. They stay after a tap, so that the focus stays too, and a second tap reverts the choice. */
function createChoiceButtons({ key, options, chosen }: Choice, subject: string): HTMLElement {
  const buttons = options.map(value => {
    const label = t(OPTION_TEXTS[value], { count: 1 })
    const button = Object.assign(createElement('button', 'second', label), { name: 'choice', value })
    button.dataset.key = key
    button.setAttribute('aria-label', `${label}: ${subject}`)
    button.setAttribute('aria-pressed', String(value === chosen))
    return button
  })
  return createParent('span', 'readings', ...buttons)
}

/**
 * Creates a row for each item and heading, in the order of the text, with the cupboard goods last. A doubt stands in a
 * row of its line; those without a line are left to the caller.
 * @param messages the explanation of each doubt
 */
export function createPreviewRows(
  { entries, doubts }: QuickEntryParseResult & { ok: true },
  headings: readonly OutlineLine[],
  items: readonly PreviewItem[],
  messages: readonly string[],
  recipeRows: readonly PreviewRow[],
  choices: ReadonlyMap<LineRemark, Choice>
): HTMLElement[] {
  const format = createPriceFormat(getCurrencyOfLines(entries))
  const rows: PreviewRow[] = [
    ...headings.map(heading => ({ line: heading.line, text: heading.text, row: createHeadingRow(heading) })),
    ...recipeRows,
    ...items.map(item => ({
      line: item.entry.line,
      text: item.entry.name,
      row: createItemRow(item, format),
      isInCupboard: item.isInCupboard
    }))
  ]
  for (const [index, remark] of doubts.entries()) {
    const line = findDoubtLine(remark)
    const choice = choices.get(remark)
    // The list's earlier choice for a product, or a known name, may have settled its price.
    if (line === undefined || (remark.why.key === 'doubt.js.priceForEach' && !choice)) continue
    const doubt = Object.assign(createElement('p', 'note', messages[index]), { id: `doubt-${index}` })
    const onLine = rows.filter(candidate => candidate.line === line)
    const found = onLine.find(({ text }) => text === remark.text) ?? onLine.pop()
    const row = found?.row ?? createParent('li', 'outline', createUserText(remark.text))
    if (!found) rows.push({ line, text: remark.text, row })
    if (choice) row.append(createChoiceButtons(choice, remark.text))
    if (choice?.chosen) continue
    row.append(doubt)
    const describedBy = Array.from(row.querySelectorAll('.note'), ({ id }) => id).join(' ')
    for (const control of row.querySelectorAll('input, button')) control.setAttribute('aria-describedby', describedBy)
  }
  rows.sort((a, b) => a.line - b.line)
  const cupboard = rows.flatMap(({ row, isInCupboard }) => (isInCupboard ? row : []))
  if (cupboard.length > 0)
    cupboard.unshift(createParent('li', 'outline', createElement('h3', '', t('recipe.cupboard'))))
  return [...rows.flatMap(({ row, isInCupboard }) => (isInCupboard ? [] : row)), ...cupboard]
}

/** Creates a row for each invalid line, with its number and the start of its text. */
export const createErrorRows = (
  errors: readonly QuickEntryLineError[],
  messages: readonly string[],
  lines: readonly string[]
): HTMLElement[] =>
  errors.map(({ line }, index) => {
    const characters = Array.from(lines[line - 1] ?? '')
    const start = characters.slice(0, MAX_QUOTED_LENGTH).join('') + (characters.length > MAX_QUOTED_LENGTH ? '…' : '')
    const problem = messages[index] ?? ''
    const message = t('quick.inLine', { line, problem })
    // The server leaves out the number of a first line that is the only invalid one.
    if (isShownAtEntryField(message) || (errors.length === 1 && isShownAtEntryField(problem)))
      return createParent('li', 'outline', createUserText(start, 'wrong'))
    return createParent('li', 'outline', createUserText(start), createElement('p', 'note error', message))
  })
