import { createElement, querySelectorOrThrow, setElementTextIfChanged } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { createServerBadgeElement } from './badge.ts'
import type { ServerBadge } from './badge-assignment.ts'
import { integerFormatter, percentFormatter } from './formats.ts'

interface Tally {
  mark: ServerBadge
  isNode: boolean
  count: number
  row: TableRow
}

interface TableRow {
  element: HTMLElement
  count: HTMLElement
  bar: HTMLElement
  percent: HTMLElement
}

/**
 * A table of how many responses each web server and database node gave. It also fills the legend under the response
 * strip.
 */
class ResponseShares extends HTMLElement {
  private readonly tallies = new Map<ServerBadge, Tally>()

  connectedCallback(): void {
    this.drawNames()
  }

  /** The total number of responses from web servers. */
  get responseCount(): number {
    return this.sortedTallies(false).reduce((sum, { count }) => sum + count, 0)
  }

  count(mark: ServerBadge, isNode: boolean): void {
    const tally = this.tallies.get(mark) ?? { mark, isNode, count: 0, row: createTableRow(mark, isNode) }
    tally.count += 1
    if (this.tallies.has(mark)) return
    this.tallies.set(mark, tally)
    this.drawNames()
  }

  draw(): void {
    for (const isNode of [false, true]) {
      const tallies = this.sortedTallies(isNode)
      const total = tallies.reduce((sum, { count }) => sum + count, 0)
      for (const { row, count } of tallies) {
        setElementTextIfChanged(row.count, integerFormatter.format(count))
        row.bar.style.setProperty('--share', String(count / total))
        setElementTextIfChanged(row.percent, percentFormatter.format(count / total))
      }
    }
  }

  clear(): void {
    this.tallies.clear()
    this.drawNames()
  }

  private sortedTallies(isNode: boolean): Tally[] {
    return [...this.tallies.values()]
      .filter(tally => tally.isNode === isNode)
      .sort((a, b) => a.mark.index - b.mark.index)
  }

  private drawNames(): void {
    const ordered = [...this.sortedTallies(false), ...this.sortedTallies(true)]
    querySelectorOrThrow(this, 'tbody').replaceChildren(...ordered.map(({ row }) => row.element))
    const items = ordered.map(({ mark, isNode }) => createLegendItem(mark, isNode, mark.name))
    const failed = createLegendItem({ text: '✕', colour: 'bad' }, false, t('cluster.js.noAnswer'))
    document.getElementById('legend')?.replaceChildren(...items, failed)
  }
}

function createLegendItem(
  mark: Parameters<typeof createServerBadgeElement>[0],
  isNode: boolean,
  name: string
): HTMLElement {
  const item = createElement('li')
  item.append(createServerBadgeElement(mark, isNode), ` ${name}`)
  return item
}

function createTableRow(mark: ServerBadge, isNode: boolean): TableRow {
  const element = createElement('tr')
  const name = createElement('th')
  name.scope = 'row'
  name.append(createServerBadgeElement(mark, isNode), ` ${mark.name}`)
  const count = createElement('td')
  const share = createElement('td', 'share')
  const bar = createElement('span', isNode ? 'chart-bar node' : 'chart-bar')
  bar.dataset.colour = String(mark.colour)
  const percent = createElement('span')
  share.append(bar, percent)
  element.append(name, count, share)
  return { element, count, bar, percent }
}

declare global {
  interface HTMLElementTagNameMap {
    'answer-shares': ResponseShares
  }
}
customElements.define('answer-shares', ResponseShares)
