// The recordings stay as their releases wrote them. These are the results in them that were wrong, and what is stored instead.

import type { StoredData } from './recorded-values.ts'

interface CorrectedRow {
  release: string
  /** The columns by which the recorded row of `compras` is recognised. */
  recorded: Record<string, unknown>
  corrected: Record<string, unknown>
}

const CORRECTED_ROWS: CorrectedRow[] = [
  {
    // A recipe's 250 g took the place of the rice that the household had listed without an amount.
    release: '1.3',
    recorded: { tipo: 'Arroz', thousandths: 250_000, unit: 'g', note: '' },
    corrected: { quantidade: 1, thousandths: 1000, unit: '', note: '+ 250 g' }
  }
]

export function withCorrectedResults(release: string, stored: StoredData): StoredData {
  const correct = (row: Record<string, unknown>) => {
    const isMatch = (entry: CorrectedRow) =>
      entry.release === release && Object.entries(entry.recorded).every(([column, value]) => row[column] === value)
    return { ...row, ...CORRECTED_ROWS.find(isMatch)?.corrected }
  }
  return { ...stored, compras: (stored.compras ?? []).map(correct) }
}
