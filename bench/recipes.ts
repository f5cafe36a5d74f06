/**
 * `npm run bench -- recipes`: scores the quick-entry parser on the model-labelled ingredient lines in
 * bench/recipe-lines/. The rules were written for these lines, so the score only detects regressions.
 */

import { readFileSync } from 'node:fs'
import { FURTHER_INPUT_LANGUAGES } from '../src/i18n/input-negotiation.ts'
import { PARSER_LANGUAGES } from '../src/i18n/languages.ts'
import { QUANTITY_SCALE, toUnitComparisonKey } from '../src/model/amounts/quantity.ts'
import { parseQuickEntryText } from '../src/text/entries.ts'
import type { ParsedLine } from '../src/text/items/line.ts'
import { recordBenchResult } from './results.ts'

const MIN_RIGHT_PERCENT = 85
const MAX_WRONG_PERCENT = 1
const LINES_PER_PASTE = 10

/** A line, the quantities and units that are right for it, and a text that its name must contain, or several. */
interface LabelledLine {
  text: string
  thousandths: number[]
  units: string[]
  product: string
}

type Verdict = 'right' | 'kept' | 'wrong'

/** The other spellings of the labels' units. */
const LABELS_BY_UNIT: Readonly<Record<string, string>> = {
  pound: 'lb',
  libra: 'lb',
  pkg: 'package',
  cda: 'cucharada',
  cdta: 'cucharadita',
  cdita: 'cucharadita',
  teaspoon: 'tsp',
  tablespoon: 'tbsp'
}

function toLabel(unit: string): string {
  const key = toUnitComparisonKey(unit)
  return LABELS_BY_UNIT[key] ?? key
}

function readLabelledLines(language: string): LabelledLine[] {
  const rows = readFileSync(new URL(`recipe-lines/${language}.tsv`, import.meta.url), 'utf8').trim()
  return rows.split('\n').map(row => {
    const [text = '', quantities = '', units = '', product = ''] = row.split('\t')
    const thousandths = quantities.split(';').map(quantity => Math.round(Number(quantity) * QUANTITY_SCALE))
    return { text, thousandths, units: units.split(';').map(toLabel), product }
  })
}

function judge({ text, thousandths, units, product }: LabelledLine, items: ParsedLine[]): Verdict {
  const [item] = items
  const products = product.split(';')
  const hasProducts = products.every(name => items.some(other => other.name.includes(name)))
  if (!item || items.length > products.length || item.shop !== '' || !hasProducts) return 'wrong'
  const isWhole = item.name === text
  const hasQuantity = thousandths.includes(item.thousandths)
  const hasLeftover = /^(?:[\d½¼¾⅓⅔/(-]|(?:de|of|to|e|y|a|o) )/.test(item.name) && !isWhole
  if (hasQuantity && units.includes(toLabel(item.unit)) && !hasLeftover) return 'right'
  return isWhole || (hasQuantity && item.unit === '') ? 'kept' : 'wrong'
}

function parseLines(lines: readonly LabelledLine[], language: string): ParsedLine[] {
  const result = parseQuickEntryText(lines.map(({ text }) => text).join('\n'), { language })
  return result.ok ? result.entries : []
}

function judgeInBlocks(lines: readonly LabelledLine[], blockSize: number, language: string): Verdict[] {
  return lines.map((line, index) => {
    const offset = index % blockSize
    const entries = parseLines(lines.slice(index - offset, index - offset + blockSize), language)
    return judge(
      line,
      entries.filter(entry => entry.line === offset + 1)
    )
  })
}

export function benchmarkRecipeLines(): void {
  for (const language of [...PARSER_LANGUAGES, ...FURTHER_INPUT_LANGUAGES]) {
    const lines = readLabelledLines(language)
    for (const blockSize of [1, LINES_PER_PASTE]) {
      const verdicts = judgeInBlocks(lines, blockSize, language)
      const toPercent = (verdict: Verdict) => (100 * verdicts.filter(found => found === verdict).length) / lines.length
      const [right, kept, wrong] = [toPercent('right'), toPercent('kept'), toPercent('wrong')]
      recordBenchResult(
        `${language}, ${lines.length} lines, ${blockSize === 1 ? 'typed' : 'pasted'}: right; unit kept in name; wrong or split`,
        [right, kept, wrong].map(percent => `${percent.toFixed(1)} %`).join('; '),
        `≥ ${MIN_RIGHT_PERCENT} % right; < ${MAX_WRONG_PERCENT} % wrong`,
        right >= MIN_RIGHT_PERCENT && wrong < MAX_WRONG_PERCENT
      )
    }
  }
}
