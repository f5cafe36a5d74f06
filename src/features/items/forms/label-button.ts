// The value of the button that makes labels shops, such as `120,1,1:Tesco`, with a tab between labels. Each id is
// written as its distance from the one before, so that 200 fit into the flash message's cookie.

import { parseNumericIds } from '../../../lists/ids.ts'
import type { LabelledItems } from '../../../lists/items/buttons/labels.ts'
import { MAX_QUICK_ENTRY_LINES } from '../../../text/entries.ts'

export const LABEL_BUTTON_TARGET = { path: 'tornar-loja', field: 'titulos' }

function formatGroup({ label, ids }: LabelledItems): string {
  const sorted = [...new Set(ids)].sort((a, b) => a - b)
  return `${sorted.map((id, index) => id - (sorted[index - 1] ?? 0)).join()}:${label}`
}

function parseGroup(text: string): LabelledItems | undefined {
  const [, distances, label] = /^([\d,]+):(.+)$/.exec(text) ?? []
  const sums: number[] = []
  for (const distance of distances?.split(',') ?? []) sums.push((sums.at(-1) ?? 0) + Number(distance))
  const ids = parseNumericIds(sums)
  return label && ids ? { label, ids } : undefined
}

export const formatLabelButtonValue = (groups: readonly LabelledItems[]): string => groups.map(formatGroup).join('\t')

/** Returns undefined if the value is malformed, or names more items than one text can add. */
export function parseLabelButtonValue(value: string): LabelledItems[] | undefined {
  const groups = value.split('\t').map(parseGroup)
  if (!groups.every(group => group !== undefined)) return undefined
  return groups.flatMap(({ ids }) => ids).length <= MAX_QUICK_ENTRY_LINES ? groups : undefined
}
