// An item's timing in the API and in exports.

import Type from 'typebox'
import { IsDateTime } from 'typebox/format'
import { findSnoozeEnd, type ItemTiming, isUrgent } from '../row/timing.ts'

export const timingSchemas = {
  urgent: Type.Boolean({
    description:
      'Whether it is at the top of the list. Setting it notifies the other members, and ends `snoozedUntil`. It is ' +
      'false while the item is ticked.'
  }),
  snoozedUntil: Type.Unsafe<string | null>({
    type: ['string', 'null'],
    description:
      'Until when pages fold it under Later, as an ISO 8601 time with a zone. It is null once that has passed, and ' +
      'while the item is ticked.'
  })
}

export const optionalTimingSchemas = {
  urgent: Type.Optional(timingSchemas.urgent),
  snoozedUntil: Type.Optional(timingSchemas.snoozedUntil)
}

/** The timing of an item that is added or imported. */
export interface RequestedTiming {
  urgent?: boolean
  snoozedUntil?: number | null
}

/** Has only the members that are set. */
export function toRequestedTiming(item: ItemTiming & { doneAt: number | null }): RequestedTiming {
  const snoozedUntil = findSnoozeEnd(item, Date.now())
  return { ...(isUrgent(item) && { urgent: true }), ...(snoozedUntil && { snoozedUntil }) }
}

export const formatIsoTime = (time: number | null): string | null =>
  time === null ? null : new Date(time).toISOString()

/** Returns undefined unless the value is a time with a zone, after 1970. */
export function parseIsoTime(value: unknown): number | undefined {
  const time = typeof value === 'string' && IsDateTime(value) ? Date.parse(value) : 0
  return time > 0 ? time : undefined
}
