// Home Assistant and Tasks.org tick a to-do by writing their cached copy over it, without a precondition. Home
// Assistant's voice commands also leave out its description and due date.

import type { Db } from '../../store/db.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { Item, LockedList } from '../changes/list-writer.ts'
import { historyQueries } from '../history/queries.ts'
import { ITEM_SEARCH_LIMITS } from '../history/scans.ts'
import { cleanDescription, formatSummary, isSameText, parseSummary, type SummaryOptions, toItemNote } from './text.ts'
import type { SubmittedTodo, Todo, TodoExtras } from './todo.ts'

async function readEarlierStates(tx: Db, list: LockedList, item: Item): Promise<ItemContent[]> {
  const states: ItemContent[] = []
  const search = { after: 0, before: item.version + 1, itemId: item.id, ...ITEM_SEARCH_LIMITS }
  for await (const { kind, detail } of historyQueries.iterateBackwards(tx, list.id, search)) {
    await tx.expectRows(detail.items.length)
    const entry = detail.items.find(({ id }) => id === item.id)
    if (entry?.before) states.push({ ...(states.at(-1) ?? item), ...entry.before })
    else if (entry && kind === 'add') break
  }
  return states
}

/** An app may have cached our summary, or still the wording with which its user created the item. */
function isEarlierSummary(summary: string, states: readonly ItemContent[], options: SummaryOptions): boolean {
  const { name, thousandths, unit, shop, price } = parseSummary(summary, options)
  return states.some(state => {
    const isSameAmount = state.name === name && state.thousandths === thousandths && state.unit === unit
    const addsNothing = (shop === '' || shop === state.shop) && (price === undefined || price === state.price)
    return (isSameAmount && addsNothing) || isSameText(summary, formatSummary(state, options.language))
  })
}

/** Adds the stored properties or components of which the app sent none by that name. */
function addMissing<Entry extends [string, ...unknown[]]>(sent: Entry[], stored: Entry[]): Entry[] {
  const names = new Set(sent.map(([name]) => name))
  return [...sent, ...stored.filter(([name]) => !names.has(name))]
}

const completeExtras = (sent: TodoExtras, stored: TodoExtras): TodoExtras => ({
  properties: addMissing(sent.properties, stored.properties),
  components: addMissing(sent.components, stored.components),
  timeZones: addMissing(sent.timeZones, stored.timeZones)
})

/** Replaces what is missing or outdated in a tick by the current values. Text that the item never had is an edit. */
export async function refreshStaleTick(
  tx: Db,
  list: LockedList,
  { item, current, submitted }: { item: Item; current: Todo; submitted: SubmittedTodo },
  options: SummaryOptions
): Promise<SubmittedTodo> {
  const { summary, description } = submitted
  const isCurrent = summary === current.summary && (description === '' || description === current.description)
  const states = isCurrent ? [] : await readEarlierStates(tx, list, item)
  const note = toItemNote(description)
  const isEarlierNote = note !== item.note && states.some(state => isSameText(note, cleanDescription(state.note)))
  return {
    ...submitted,
    summary: !isCurrent && isEarlierSummary(summary, states, options) ? current.summary : summary,
    description: note === '' || isEarlierNote ? cleanDescription(current.description) : description,
    extras: completeExtras(submitted.extras, current.extras)
  }
}
