// The results of writes. Each is a union that `status` discriminates. `ERROR_MAP` lists the statuses of rejections.

import type { ChangeDetail } from './diff.ts'

/** `applied`: this request made the change. `replayed`: an identical earlier request made it. */
export type SuccessStatus = 'applied' | 'replayed'

/** A change that has been written to the change log. */
export interface RecordedChange {
  listId: number
  /** The list's version after the change. */
  version: number
  detail: ChangeDetail
}

/** The result of a successful write. `version` identifies the change for an undo. */
export type ChangeApplied<Extra = object> = { status: SuccessStatus; listId: number; version: number } & Extra

/**
 * The rejections that any write may get. `keyReused`: the idempotency key belongs to a different request.
 * `listNotFound`: the list does not exist, or the actor may not write to it.
 */
export type ChangeRejected = { status: 'keyReused' } | { status: 'listNotFound' }

/** No change is recorded, and the idempotency key stays unused. */
export type NothingToDoResult = { status: 'nothingToDo' }

type ReportedChange<Report> = RecordedChange & { report?: Report | undefined }

/** What the change log returns to a service. */
export type ChangeOutcome<Rejection extends { status: string } = never, Report = never> =
  | ChangeApplied<ReportedChange<Report>>
  | ChangeRejected
  | Rejection

export const isSuccess = <Result extends { status: string }>(
  result: Result
): result is Extract<Result, { status: SuccessStatus }> => result.status === 'applied' || result.status === 'replayed'

/** Converts an outcome into a service's result, which has the members from `getExtra` in place of the stored detail. */
export function toChangeResult<Rejection extends { status: string }, Extra = object, Report = unknown>(
  outcome: ChangeOutcome<Rejection, Report>,
  getExtra: (change: ReportedChange<Report>) => Extra = () => ({}) as Extra
): ChangeApplied<Extra> | ChangeRejected | Rejection {
  if (!isSuccess(outcome)) return outcome
  const change = outcome as ChangeApplied<ReportedChange<Report>>
  const { status, listId, version } = change
  return { status, listId, version, ...getExtra(change) }
}
