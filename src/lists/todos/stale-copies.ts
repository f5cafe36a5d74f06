// Tells an app's edits from the outdated parts of its copy. Without `If-Match`, both arrive as differences from the item.
// A value that the item had earlier may be either, so the item keeps its own, unless the app must have seen that.

import type { ItemContent } from '../changes/diff.ts'
import type { Item } from '../changes/list-writer.ts'
import type { NewItem } from '../items/add/types.ts'
import { completeExtras, serializeExtras, type TodoExtras } from '../items/todo-extras.ts'
import {
  type Copy,
  FIELDS,
  joinNote,
  PARTS,
  type Part,
  type PartValues,
  splitNote,
  toPartValues
} from './copy-parts.ts'
import { type EarlierState, listStatesSinceOwnWrite, type TodoHistory } from './earlier-states.ts'
import {
  cleanDescription,
  formatSummary,
  isSameText,
  joinNotes,
  parseEditedSummary,
  type SummaryOptions
} from './text.ts'
import { findRevision, type SubmittedTodo, type Todo, type TodoApp, withRevision } from './todo.ts'

/** How far a phone's clock may lag behind. */
const CLOCK_TOLERANCE_MS = 5000

type State = EarlierState & { parts: PartValues }

interface Submission {
  item: Item
  current: Todo
  submitted: SubmittedTodo
  app: TodoApp
  readHistory(): Promise<TodoHistory>
}

export interface TodoUpdate {
  /** Undefined if the summary changes nothing. */
  summary: NewItem | undefined
  note: string
  isDone: boolean
  extras: TodoExtras
  /** What was not applied as it was sent. Stored in the change. */
  ignored: (Part | 'tick' | 'omission' | 'rest')[]
  /** The item as the app's user saw it, if that may be an earlier state. */
  seen: ItemContent | undefined
}

const isSameExtras = (a: TodoExtras, b: TodoExtras): boolean => serializeExtras(a) === serializeExtras(b)

/** Reads a summary, which is our text for an earlier state, or a wording that the user typed. */
function readSummary(summary: string, item: Item, states: State[], options: SummaryOptions): NewItem {
  const shown = states.find(({ content }) => isSameText(summary, formatSummary(content, options.language)))
  if (!shown) return parseEditedSummary(summary, item, options)
  const { name, thousandths, unit } = shown.content
  return { name, thousandths, unit, shop: '', note: '' }
}

/** Nobody types by chance what an item became later, so a copy with such a value was not read from this state. */
const mayBeSource = (sent: PartValues, now: PartValues, { parts }: State): boolean =>
  FIELDS.flat().every(part => sent[part] !== now[part] || parts[part] === now[part])

const repeatsOutdatedField = (sent: PartValues, now: PartValues, { parts }: State): boolean =>
  FIELDS.some(field => field.every(part => sent[part] === parts[part]) && field.some(part => sent[part] !== now[part]))

/** A merge leaves an outdated part only in a field whose other part the user has edited. */
function survivesMerge(part: Part, sent: PartValues, now: PartValues, { parts }: State): boolean {
  const other = FIELDS.find(field => field.includes(part))?.find(candidate => candidate !== part)
  return other !== undefined && sent[other] !== now[other] && sent[other] !== parts[other]
}

/** Returns the state at the time of a tick, if the item has changed since. A time before its creation is not trusted. */
function findStateAtTick({ states, createdAt = 0 }: TodoHistory, completedAt = -Infinity): ItemContent | undefined {
  const latest = completedAt + CLOCK_TOLERANCE_MS
  return latest < createdAt ? undefined : states.findLast(({ replacedAt }) => replacedAt > latest)?.content
}

function toNewSummary(parsed: NewItem, item: Item, stale: Part[]): NewItem {
  const { price: _, ...unpriced } = parsed
  return {
    ...(stale.includes('price') ? unpriced : parsed),
    ...(stale.includes('name') && { name: item.name }),
    ...(stale.includes('amount') && { thousandths: item.thousandths, unit: item.unit }),
    ...(stale.includes('shop') && { shop: '' })
  }
}

function toNewNote(sent: string, current: string, edited: Part[], stale: Part[]): string {
  if (!stale.includes('words') && !stale.includes('lines')) return sent
  if (edited.includes('words')) return joinNote(splitNote(sent).words, splitNote(current).lines)
  return edited.includes('lines') ? joinNote(splitNote(current).words, splitNote(sent).lines) : current
}

/** Decides what a submitted to-do changes. test/http/caldav/app-sequences.test.ts has the cases. */
export async function reconcileTodo(
  { item, current, submitted, app, readHistory }: Submission,
  options: SummaryOptions & { at: number }
): Promise<TodoUpdate> {
  const { summary, description, isDone } = submitted
  const currentNote = cleanDescription(current.description)
  const hasOtherSummary = summary !== '' && !isSameText(summary, current.summary)
  const changesTick = isDone !== (item.doneAt !== null)
  const sentExtras = withRevision(submitted.extras, findRevision(current.extras))
  // A retry has the revision from before its first attempt.
  const hasReread = findRevision(submitted.extras) === findRevision(current.extras)
  const isMerged = app.copy === 'merged' && hasReread

  const isUnedited =
    !hasOtherSummary && isSameText(description, currentNote) && isSameExtras(sentExtras, current.extras)
  const needsHistory = app.copy !== 'current' && (!isUnedited || (changesTick && (isMerged || !hasReread)))
  const history = needsHistory ? await readHistory() : { states: [] }
  const states = history.states
    .filter(({ replacedAt }) => options.at - replacedAt < app.maxAgeMs)
    .map(state => ({ ...state, parts: toPartValues(state.content) }))
  const unseen = listStatesSinceOwnWrite(states, app.id, hasReread && app.rereads)
  const wasUnseenDone = (value: boolean) => unseen.some(({ content }) => (content.doneAt !== null) === value)

  // Home Assistant's voice command ticks without the description and the due date.
  const mayOmit = app.copy !== 'current' && !isMerged && isDone && (changesTick || !hasReread || wasUnseenDone(false))
  const extras = mayOmit ? completeExtras(sentExtras, current.extras) : sentExtras
  const omitsNote = mayOmit && description === '' && currentNote !== ''

  const parsed = hasOtherSummary ? readSummary(summary, item, states, options) : undefined
  const copy: Copy = { ...item, ...parsed, note: joinNotes(parsed?.note ?? '', description) }
  const [sent, now] = [
    { ...toPartValues(copy), ...(omitsNote && { words: undefined, lines: undefined }) },
    toPartValues(item)
  ]
  const differing = PARTS.filter(part => sent[part] !== undefined && sent[part] !== now[part])
  const hasNews =
    !isSameExtras(extras, current.extras) ||
    differing.some(part => states.every(({ parts }) => parts[part] !== sent[part]))

  // A write that has another purpose repeats the rest of its copy, however old that is.
  const hasPurpose = hasNews || changesTick || !hasReread
  const bases = [
    ...unseen.filter(state => isMerged || !hasReread || mayBeSource(sent, now, state)),
    ...states.filter(state => !isMerged && hasPurpose && repeatsOutdatedField(sent, now, state))
  ]
  const findBase = (part: Part) =>
    bases.find(state => state.parts[part] === sent[part] && (!isMerged || survivesMerge(part, sent, now, state)))
  const stale = differing.filter(findBase)
  const edited = differing.filter(part => !stale.includes(part))
  const isRetriedTick = !hasReread && states.find(state => state.app?.id === app.id)?.app?.ignored?.includes('tick')
  const hasStaleTick = changesTick && !isMerged && (hasNews || isRetriedTick) && wasUnseenDone(isDone)

  function findSeen(): ItemContent | undefined {
    const amount = { thousandths: copy.thousandths, unit: copy.unit }
    const hasSentAmount = ({ parts }: State) => edited.includes('amount') || parts.amount === sent.amount
    const base = omitsNote
      ? (stale.includes('amount') ? bases : unseen).findLast(hasSentAmount)
      : stale.flatMap(part => ((part === 'amount' || part === 'lines') && findBase(part)) || [])[0]
    if (base) return { ...base.content, ...amount, ...(!omitsNote && { note: copy.note }) }
    const hasOwnAmounts = edited.includes('amount') || edited.includes('lines')
    return isMerged && !hasOwnAmounts ? findStateAtTick(history, submitted.completedAt) : undefined
  }

  const isSummaryStale = (['name', 'amount'] as const).some(part => stale.includes(part))
  const isSummaryEdited = edited.some(part => part !== 'words' && part !== 'lines')
  const newSummary = parsed && (isSummaryEdited || !isSummaryStale) ? toNewSummary(parsed, item, stale) : undefined
  return {
    summary: newSummary,
    note: omitsNote ? joinNotes(newSummary?.note ?? '', currentNote) : toNewNote(copy.note, currentNote, edited, stale),
    isDone: hasStaleTick ? !isDone : isDone,
    extras,
    ignored: [
      ...stale,
      ...(hasStaleTick ? (['tick'] as const) : []),
      ...(omitsNote || !isSameExtras(extras, sentExtras) ? (['omission'] as const) : [])
    ],
    seen: findSeen()
  }
}
