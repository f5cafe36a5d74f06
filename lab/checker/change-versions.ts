import type { RequestRecord } from '../workload/history.ts'
import { groupBy } from './group.ts'
import { collectWrites, type LogicalWrite } from './writes.ts'

/** Each write of these that is acknowledged is one change, whatever was sent again. */
export const COUNTED_CHANGE_KINDS = ['add', 'tick', 'adjust', 'clear', 'undo'] as const

/** One list and what the table of changes holds of it, as a database node has them. */
export interface ListChangeSummary {
  /** Its owner's e-mail. */
  owner: string
  version: number
  /** Rows, and the different numbers among them. */
  changes: number
  numbers: number
  /** The lowest and the highest number; 0 without changes. */
  first: number
  last: number
  /** Changes that had an effect, by their kind. */
  kinds: Record<(typeof COUNTED_CHANGE_KINDS)[number], number>
  /** Items that changes of any kind brought, also back; and that they took away. */
  came: number
  went: number
  /** Items on the list now. */
  items: number
}

export interface ChangeVersionReport {
  lists: number
  changes: number
  /** Lists of this run's customers. */
  listsInRun: number
  /** What is wrong, in words. */
  problems: string[]
}

/**
 * Whether each list's changes are numbered up to its version, without gaps or repetitions; from 1 on, leading to the items
 * that are there, and one for each write that was acknowledged, where the whole life of the list lies in this run.
 */
export function checkChangeVersions(
  lists: readonly ListChangeSummary[],
  history: readonly RequestRecord[],
  runId: string
): ChangeVersionReport {
  const writesByList = groupBy(collectWrites(history), ({ list }) => list)
  const problems: string[] = []
  const runLists = new Set<string>()
  for (const list of lists) {
    const { owner, version, changes, numbers, first, last, kinds, came, went, items } = list
    const addProblem = (problem: string) => problems.push(`${owner}: ${problem}`)
    if (numbers !== changes) addProblem(`${changes} changes with ${numbers} numbers`)
    if (changes > 0 && last - first + 1 !== numbers) addProblem(`${numbers} numbers from ${first} to ${last}`)
    if (last !== version && (changes > 0 || belongsToRun(owner, runId)))
      addProblem(`version ${version}, last change ${last}`)
    if (!belongsToRun(owner, runId)) continue
    const listName = owner.split('.', 1)[0] as string
    runLists.add(listName)
    if (changes > 0 && first !== 1) addProblem(`its first change is ${first}`)
    if (came - went !== items) addProblem(`${came} added, ${went} removed, ${items} present`)
    for (const kind of COUNTED_CHANGE_KINDS) {
      const writes = (writesByList.get(listName) ?? []).filter(write => write.what === kind && !wasNoOp(write))
      const acknowledged = writes.filter(({ outcome }) => outcome === 'ok').length
      const undecided = writes.filter(({ outcome }) => outcome === 'unknown').length
      const recorded = kinds[kind]
      if (recorded < acknowledged || recorded > acknowledged + undecided)
        addProblem(`${acknowledged} × ${kind} acknowledged, ${undecided} undecided, ${recorded} such changes`)
    }
  }
  for (const listName of writesByList.keys()) if (!runLists.has(listName)) problems.push(`${listName}: no list`)
  return {
    lists: lists.length,
    changes: lists.reduce((sum, list) => sum + list.changes, 0),
    listsInRun: runLists.size,
    problems
  }
}

/** Another tab had cleared, or changed, all that this one saw, or taken the item off, or added it: then no change is made. */
const wasNoOp = ({ what, outcome, request }: LogicalWrite) =>
  outcome === 'ok' &&
  (request.cleared?.length === 0 || ((what === 'adjust' || what === 'add') && request.missing === true))

const belongsToRun = (owner: string, runId: string) => owner.endsWith(`.${runId}@example.org`)
