/** Finds the headings of a text. What a heading means can depend on the lines around it. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { findAisleByHeading } from '../aisles/headings.ts'
import { stripBulletsAndCheckboxes, stripMarkdownEmphasis } from './bullets-and-checkboxes.ts'
import {
  formatExplicitShopHeading,
  type KnownShopNameMap,
  parseQuickEntryHeading,
  type QuickEntryHeading
} from './shops.ts'

/** Matches the folded names of aisles that are also kinds of shop. */
const KIND_OF_SHOP = /ria\b|\b(?:talho|acougue|garrafeira|hortifruti|bakery|butcher|fishmonger|greengrocer|deli)s?\b/

/**
 * Returns the shops of a text that `formatListAsText` wrote, in which `# Padaria` is no aisle. Such a text has
 * exactly this layout; but if all its headings are like `# Dairy`, it is more likely someone's list by aisle.
 */
export function findShopsOfSharedText(text: string): string[] {
  const groups = text.trim().split(/\r?\n\r?\n/)
  const shops = groups.flatMap(group => /^# (.+)/.exec(group)?.[1] ?? [])
  const hasLayout = groups.every((group, index) => {
    const [first = '', ...lines] = group.split('\n')
    const hasHeading = /^# |^@.*:$/.test(first) && lines.length > 0
    return (
      (hasHeading || (index === 0 && first.startsWith('- '))) &&
      lines.every(line => /^(?:- (?!\[ \])| {2}>)/.test(line))
    )
  })
  const isShop = (name: string) =>
    KIND_OF_SHOP.test(foldCaseAndAccents(name)) ||
    parseQuickEntryHeading(`# ${name}`)?.shop !== '' ||
    !formatExplicitShopHeading(name)
  return hasLayout && shops.some(isShop) ? shops : []
}

const hasBullet = (line: string): boolean => stripBulletsAndCheckboxes(line).text !== line

/**
 * Returns the indexes of the aisles' names that stand above bullets without a colon or hash. A single one must be bold
 * or in capitals, as `leite` may be an item that lost its bullet.
 */
function findUnmarkedAisles(lines: readonly string[]): Set<number> {
  const indexes = lines.flatMap((line, index) =>
    !hasBullet(line) && hasBullet(lines[index + 1] ?? '') && !/^\d+ ?\p{L}/u.test(line) && findAisleByHeading(line)
      ? index
      : []
  )
  return new Set(indexes.length > 1 ? indexes : indexes.filter(index => /^\*|^\P{Ll}+$/u.test(lines[index] ?? '')))
}

/**
 * Returns the heading of each line that is one.
 * @param lines the trimmed lines of `text` that have content
 */
export function findHeadings(
  text: string,
  lines: readonly string[],
  knownShops: KnownShopNameMap
): (QuickEntryHeading | undefined)[] {
  const shops = new Map([
    ...findShopsOfSharedText(text).map(shop => [foldCaseAndAccents(shop), shop] as const),
    ...knownShops
  ])
  const unmarkedAisles = findUnmarkedAisles(lines)
  const headings = lines.map(
    (line, index) =>
      parseQuickEntryHeading(line, lines.length > 1 && index === 0, shops) ??
      (unmarkedAisles.has(index)
        ? parseQuickEntryHeading(`--- ${stripMarkdownEmphasis(line).replace(/[-–—]/g, ' ')} ---`, false, shops)
        : undefined)
  )
  // In `# Semana`, `## Frutas`, the first heading is a title, unless it is a known shop or others like it follow.
  const [first, second, ...others] = headings
  const isTitle =
    lines[0]?.startsWith('#') &&
    first &&
    second?.aisles &&
    second.level > first.level &&
    !shops.has(foldCaseAndAccents(first.text)) &&
    !others.some(heading => heading?.level === first.level)
  return isTitle ? [{ text: first.text, shop: '', level: 0 }, ...headings.slice(1)] : headings
}

const PRODUCT_NAME =
  /^(?:pao|bolo|leite|ovos|queijo|iogurte|arroz|vinho|cerveja|sumo|bread|cake|milk|eggs|cheese|rice|wine|beer|pan|leche|huevos|queso|vino)$/

/** Returns whether an aisle's heading may have been meant as an item, such as `pão:`, and so must be reported. */
export const mayBeProduct = ({ text }: QuickEntryHeading): boolean => PRODUCT_NAME.test(foldCaseAndAccents(text))
