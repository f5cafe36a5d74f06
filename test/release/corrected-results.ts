// The recordings stay as their releases wrote them. These are the results in them that were wrong, and what is stored instead.

import type { ResponseSummary, StoredData } from './recorded-values.ts'
import type { RecordedButton } from './recording-files.ts'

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

/** In release 1.3, an app that saw 2 kg of oranges ticked all 3 kg. The third now stays to buy, in a row of its own. */
const STALE_TICK = { release: '1.3', name: '1234.ics', itemId: 8, restId: 9, version: 14 }

function withCorrectedTick(stored: StoredData): StoredData {
  const { itemId, restId, version } = STALE_TICK
  const ticked = stored.compras?.find(row => row.id_compras === itemId && row.tipo === 'oranges' && row.done_at)
  if (!ticked) return stored
  const rest = { ...ticked, id_compras: restId, quantidade: 1, thousandths: 1000, done_at: null }
  const bought = { ...ticked, quantidade: 2, thousandths: 2000 }
  const isTick = (row: Record<string, unknown>) => row.version === version && row.item_id === itemId
  return {
    ...stored,
    compras: [...(stored.compras ?? []).map(row => (row === ticked ? bought : row)), rest],
    changes: (stored.changes ?? []).map(row => (isTick(row) ? { ...row, kind: 'edit', item_id: null } : row))
  }
}

/** @param listsAll false for a multiget, which returns only the to-dos that it names */
export function withCorrectedResponse(release: string, response: ResponseSummary, listsAll: boolean): ResponseSummary {
  const { multistatus } = response
  const ticked = multistatus?.resources.find(({ href, todo }) => href.endsWith(STALE_TICK.name) && todo)
  if (release !== STALE_TICK.release || !multistatus || !ticked?.todo) return response
  const uid = `carrinho-137021a4dbb4429f-${STALE_TICK.restId}`
  const todo = { UID: uid, SUMMARY: '1 kg oranges', DESCRIPTION: ticked.todo.DESCRIPTION, STATUS: 'NEEDS-ACTION' }
  const rest = { ...ticked, href: ticked.href.replace(STALE_TICK.name, `${uid}.ics`), todo }
  const bought = { ...ticked, todo: { ...ticked.todo, SUMMARY: '2 kg oranges' } }
  const resources = multistatus.resources.flatMap(entry =>
    entry !== ticked ? entry : listsAll ? [bought, rest] : bought
  )
  return { ...response, multistatus: { ...multistatus, resources } }
}

export function withCorrectedResults(release: string, recorded: StoredData): StoredData {
  const stored = release === STALE_TICK.release ? withCorrectedTick(recorded) : recorded
  const correct = (row: Record<string, unknown>) => {
    const isMatch = (entry: CorrectedRow) =>
      entry.release === release && Object.entries(entry.recorded).every(([column, value]) => row[column] === value)
    return { ...row, ...CORRECTED_ROWS.find(isMatch)?.corrected }
  }
  return { ...stored, compras: (stored.compras ?? []).map(correct) }
}

/** Up to release 1.3, keeping the rest took the two pieces that were bought out of the basket. They now stay, in new rows. */
export function withCorrectedButtonItems(release: string, { key, items }: RecordedButton): object[] {
  if (!['1.2', '1.3'].includes(release) || !key.startsWith('offer.keepRest')) return items
  return [...items.map(({ name }) => ({ name, quantity: 2, shop: 'Lidl', done: true })), ...items]
}
