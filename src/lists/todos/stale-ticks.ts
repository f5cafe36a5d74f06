// Home Assistant and Tasks.org tick a to-do by writing their cached copy over it, without a precondition. Home
// Assistant's voice commands also leave out its description and due date.

import type { Db } from '../../store/db.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { Item, LockedList } from '../changes/list-writer.ts'
import { historyQueries } from '../history/queries.ts'
import { ITEM_SEARCH_LIMITS } from '../history/scans.ts'
import type { NewItem } from '../items/add/types.ts'
import { completeExtras } from '../items/todo-extras.ts'
import {
  cleanDescription,
  formatSummary,
  isSameText,
  joinNotes,
  parseEditedSummary,
  type SummaryOptions,
  toItemNote
} from './text.ts'
import type { SubmittedTodo, Todo } from './todo.ts'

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

const describesState = ({ name, thousandths, unit, shop, price }: NewItem, state: ItemContent): boolean =>
  state.name === name &&
  state.thousandths === thousandths &&
  state.unit === unit &&
  (shop === '' || shop === state.shop) &&
  (price === undefined || price === state.price)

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
  // An app may have cached our text, or still the wording that its user typed.
  const parsed = parseEditedSummary(summary, item, options)
  const isEarlierSummary = states.some(
    state => isSameText(summary, formatSummary(state, options.language)) || describesState(parsed, state)
  )
  const notes = [description, joinNotes(parsed.note, description)].map(toItemNote)
  const isKnownNote = states.some(state => notes.some(note => isSameText(note, cleanDescription(state.note))))
  // An edit of a long description may leave the note, which is its beginning, as it is.
  const keepsNote = description === '' || (isKnownNote && toItemNote(description) !== item.note)
  return {
    ...submitted,
    summary: isEarlierSummary ? current.summary : summary,
    description: keepsNote ? cleanDescription(current.description) : description,
    extras: completeExtras(submitted.extras, current.extras)
  }
}
