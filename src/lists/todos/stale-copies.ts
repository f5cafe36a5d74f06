// Tells an app's edits from the outdated parts of its copy. Without `If-Match`, both arrive as differences from the item.
// A value that the item had earlier may be either, so the item keeps its own, unless the app must have seen that.

import { isUrgent } from '../../model/row/timing.ts'
import type { AppWrite } from '../changes/diff.ts'
import type { Item } from '../changes/rows.ts'
import type { SeenState } from '../history/item-trace.ts'
import type { NewItem } from '../items/add/types.ts'
import { completeExtras, serializeExtras, type TodoExtras } from '../items/todo-extras.ts'
import {
  type Copy,
  isInNote,
  joinDescription,
  PARTS,
  type Part,
  type PartValues,
  splitDescription,
  toPartValues
} from './copy-parts.ts'
import { type EarlierState, listStatesSince, type TodoHistory } from './earlier-states.ts'
import { splitUrgency } from './priority.ts'
import {
  cleanDescription,
  formatSummary,
  isSameText,
  joinNotes,
  parseEditedSummary,
  type SummaryOptions,
  toItemNote
} from './text.ts'
import { findRevision, type SubmittedTodo, type Todo, type TodoApp, withRevision } from './todo.ts'

/** How far a phone's clock may lag behind. */
const CLOCK_TOLERANCE_MS = 5000

/** The longest time between the requests into which Errands divides one edit. */
const SAME_EDIT_MS = 10_000

const AMOUNT_PARTS: Part[] = ['amount', 'lines']

type State = EarlierState & { parts: PartValues }

interface Submission {
  item: Item
  current: Todo
  submitted: SubmittedTodo
  app: TodoApp
  readHistory(): Promise<TodoHistory>
}

export interface TodoUpdate {
  /** Undefined if it has no edit. */
  summary: NewItem | undefined
  note: string
  isDone: boolean
  /** Undefined unless the app's user has changed the priority. */
  urgent: boolean | undefined
  extras: TodoExtras
  /** What was not applied as it was sent. Stored in the change. */
  ignored: string[]
  /** Set if the app's user saw the item to buy, in a state that it may no longer have. */
  seen: SeenState | undefined
  /** Set if they have changed its amounts. */
  editsAmounts: boolean
  /** Set if its user has entered a value that the to-do never had. */
  isEdit: boolean
}

const isSameExtras = (a: TodoExtras, b: TodoExtras): boolean => serializeExtras(a) === serializeExtras(b)

const includesDone = (states: State[], isDone: boolean): boolean =>
  states.some(({ content }) => (content.doneAt !== null) === isDone)

/** Leaves out what Errands adds to every to-do that it saves. */
const toUserExtras = (extras: TodoExtras): TodoExtras => ({
  ...extras,
  properties: extras.properties.filter(
    ([name, , , value]) => !name.startsWith('x-') && !(name === 'priority' && !Number(value))
  )
})

/**
 * Errands sends an edit with the tick that it has just fetched, and then its cached tick in requests of their own. During
 * such an edit, this returns the states that it may have cached.
 */
function listStatesBeforeEdit(states: State[], isOwn: (write: AppWrite) => boolean, at: number): State[] {
  const index = states.findIndex(
    ({ app, replacedAt }) => !app || !isOwn(app) || app.isEdit || at - replacedAt > SAME_EDIT_MS
  )
  const { app, replacedAt = 0 } = states[index] ?? {}
  if (!app?.isEdit || !isOwn(app) || at - replacedAt > SAME_EDIT_MS) return []
  return listStatesSince(states.slice(index + 1), write => isOwn(write) && !write.ignored && !write.isEdit)
}

/** Reads a summary, which is our text for an earlier state, or a wording that the user typed. */
function readSummary(summary: string, item: Item, states: State[], options: SummaryOptions): NewItem {
  const shown = states.find(({ content }) => isSameText(summary, formatSummary(content, options.language)))
  if (!shown) return parseEditedSummary(summary, item, options)
  const { name, thousandths, unit } = shown.content
  return { name, thousandths, unit, shop: '', note: '' }
}

/** A merge leaves an outdated part only in a field of which the user has edited another part. */
const survivesMerge = (part: Part, differing: Part[], sent: PartValues, { parts }: State): boolean =>
  differing.some(other => isInNote(other) === isInNote(part) && sent[other] !== parts[other])

/** Returns the state at the time of a tick, if the item has changed since. A time before its creation is not trusted. */
function findStateAtTick({ states, createdAt = 0 }: TodoHistory, completedAt = -Infinity): EarlierState | undefined {
  const latest = completedAt + CLOCK_TOLERANCE_MS
  return latest < createdAt ? undefined : states.findLast(({ replacedAt }) => replacedAt > latest)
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
  if (!stale.some(isInNote)) return sent
  const choose = (part: 'words' | 'lines') => splitDescription(edited.includes(part) ? sent : current)[part]
  return edited.some(isInNote) ? joinDescription({ words: choose('words'), lines: choose('lines') }) : current
}

/** Decides what a submitted to-do changes. test/http/caldav/app-sequences.test.ts has the cases. */
export async function reconcileTodo(
  { item, current, submitted, app, readHistory }: Submission,
  options: SummaryOptions & { at: number }
): Promise<TodoUpdate> {
  const { summary, isDone } = submitted
  const currentNote = cleanDescription(current.description)
  const hasOtherNote = !isSameText(submitted.description, currentNote)
  const isCut = hasOtherNote && toItemNote(submitted.description) !== submitted.description
  const description = isCut ? joinDescription(splitDescription(submitted.description)) : submitted.description
  const hasOtherSummary = summary !== '' && !isSameText(summary, current.summary)
  const changesTick = isDone !== (item.doneAt !== null)
  const { extras: ownExtras, isUrgent: sentUrgency = isUrgent(item) } = splitUrgency(submitted.extras, current.extras)
  const hasOtherUrgency = sentUrgency !== isUrgent(item)
  const sentExtras = withRevision(ownExtras, findRevision(current.extras))
  // A retry has the revision from before its first attempt.
  const isRetry = findRevision(submitted.extras) !== findRevision(current.extras)
  const isMerged = app.copy === 'merged' && !isRetry
  const isCached = app.copy !== 'current' && !isMerged

  // The most common write, a tick of a current copy, needs no history. In Errands, it may be part of an edit.
  const isPlain =
    isCached &&
    !isRetry &&
    !hasOtherSummary &&
    !hasOtherNote &&
    !hasOtherUrgency &&
    isSameExtras(sentExtras, current.extras)
  const history = app.copy === 'current' || (isPlain && app.rereads) ? { states: [] } : await readHistory()
  const states = history.states
    .filter(({ replacedAt }) => options.at - replacedAt < app.maxAgeMs)
    .map(state => ({ ...state, parts: toPartValues(state.content) }))
  const isOwn = (write: AppWrite) => write.id === app.id && write.copy === app.copy
  const sinceFullWrite = listStatesSince(states, write => isOwn(write) && !write.ignored)
  const sinceReread = app.rereads && !isRetry ? listStatesSince(states, isOwn) : sinceFullWrite

  // Home Assistant's voice command ticks without the description and the due date.
  const mayOmit = isCached && isDone && (changesTick || isRetry || includesDone(sinceReread, false))
  const extras = mayOmit ? completeExtras(sentExtras, current.extras) : sentExtras
  const omitsNote = mayOmit && description === '' && hasOtherNote

  const parsed = hasOtherSummary ? readSummary(summary, item, states, options) : undefined
  const copy: Copy = { ...item, ...parsed, note: joinNotes(parsed?.note ?? '', description) }
  const sent = { ...toPartValues(copy), ...(omitsNote && { words: undefined, lines: undefined }) }
  const now = toPartValues(item)
  const differing = PARTS.filter(part => sent[part] !== undefined && sent[part] !== now[part])
  const isNew = (part: Part) => states.every(({ parts }) => parts[part] !== sent[part])
  const hasNews = differing.some(isNew) || !isSameExtras(extras, current.extras)

  // Only a write without another purpose is a second attempt at what was ignored.
  const unseen = isCached && (hasNews || changesTick) ? sinceFullWrite : sinceReread
  const urgentWrite = states.find(({ content }) => content.urgentAt === null)?.app
  // Errands sends a priority of 0 with every write, so that ends only an urgency of its own.
  const mayLackPriority = mayOmit || (!app.rereads && !(urgentWrite && isOwn(urgentWrite)))
  const isUrgencyStale =
    isCached && ((mayLackPriority && !sentUrgency) || unseen.some(({ content }) => isUrgent(content) === sentUrgency))
  const urgent = hasOtherUrgency && !isUrgencyStale ? sentUrgency : undefined
  const findSource = (part: Part) =>
    unseen.find(state => state.parts[part] === sent[part] && (!isMerged || survivesMerge(part, differing, sent, state)))
  const stale = differing.filter(findSource)
  const edited = differing.filter(part => !stale.includes(part))
  const wasTickIgnored = isRetry && states.find(state => state.app && isOwn(state.app))?.app?.ignored?.includes('tick')
  const sentOpen = (part: Part) =>
    unseen.find(state => state.content.doneAt === null && state.parts[part] === sent[part])
  const tickWrite = states.find(({ content }) => content.doneAt === null)?.app
  // A copy whose amount the item had only while it was to buy has not seen the tick.
  const predatesTick =
    !isDone &&
    stale.includes('amount') &&
    !(tickWrite && isOwn(tickWrite)) &&
    !unseen.some(state => state.content.doneAt !== null && state.parts.amount === sent.amount)
  const beforeEdit = app.rereads ? [] : listStatesBeforeEdit(states, isOwn, options.at)
  const hasStaleTick =
    isCached &&
    changesTick &&
    (((hasNews || wasTickIgnored || predatesTick) && includesDone(unseen, isDone)) || includesDone(beforeEdit, isDone))
  const editsAmounts = AMOUNT_PARTS.some(part => edited.includes(part))

  function findSeenState(): EarlierState | undefined {
    // What the app has ticked itself is settled, whatever a retry says.
    if (item.doneAt !== null && tickWrite && isOwn(tickWrite)) return undefined
    if (editsAmounts) {
      // Errands and Tasks.org send the tick that they have just fetched.
      const mayHaveSeenOpen = item.doneAt !== null && (hasStaleTick || (isDone && (isMerged || !app.rereads)))
      return mayHaveSeenOpen ? unseen.find(({ content }) => content.doneAt === null) : undefined
    }
    const [part] = omitsNote
      ? (['amount'] as const)
      : [...AMOUNT_PARTS, 'name' as const].filter(part => stale.includes(part))
    if (!part) return isMerged ? findStateAtTick(history, submitted.completedAt) : undefined
    const source = omitsNote
      ? unseen.findLast(({ parts }) => parts.amount === sent.amount)
      : (sentOpen(part) ?? findSource(part))
    return source && states.slice(states.indexOf(source)).find(({ content }) => content.doneAt === null)
  }

  function findSeen(): SeenState | undefined {
    const state = findSeenState()
    if (!state) return undefined
    const { thousandths, unit, note } = editsAmounts || (isMerged && stale.length === 0) ? state.content : copy
    // An app's rename applies to its own to-do, whether or not that was bought.
    const name = edited.includes('name') || stale.includes('name') ? copy.name : item.name
    return {
      version: state.version,
      fields: { name, thousandths, unit, note: omitsNote ? state.content.note : note, isTicked: false }
    }
  }

  const isSummaryStale = !stale.every(isInNote) && edited.every(isInNote)
  const newSummary = parsed && !isSummaryStale ? toNewSummary(parsed, item, stale) : undefined
  const ignored: string[] = [...stale]
  if (hasStaleTick) ignored.push('tick')
  // An untick brings an urgency back that the app's copy lacks.
  const isRestored = changesTick && !isDone && !sentUrgency && item.urgentAt !== null
  if ((hasOtherUrgency && isUrgencyStale) || isRestored) ignored.push('urgency')
  if (summary === '' || omitsNote || !isSameExtras(extras, sentExtras)) ignored.push('omission')
  return {
    summary: newSummary,
    note: omitsNote ? joinNotes(newSummary?.note ?? '', currentNote) : toNewNote(copy.note, currentNote, edited, stale),
    isDone: hasStaleTick ? !isDone : isDone,
    urgent,
    extras,
    ignored,
    seen: findSeen(),
    editsAmounts,
    isEdit:
      differing.some(isNew) || urgent !== undefined || !isSameExtras(toUserExtras(extras), toUserExtras(current.extras))
  }
}
