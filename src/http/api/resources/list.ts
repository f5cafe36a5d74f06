import type { ListInfo } from '../../../lists/items/service.ts'
import type { ListSummary } from '../../../lists/service.ts'

export const toIsoTimestampOrNull = (timestamp: number | null) =>
  timestamp === null ? null : new Date(timestamp).toISOString()
export const toBaseListJson = ({ id, name, version, isFirst, isTemplate, hasAisles, putAwayAt }: ListInfo) => ({
  id: String(id),
  name,
  version,
  isFirst,
  isTemplate,
  hasAisles,
  putAwayAt: toIsoTimestampOrNull(putAwayAt)
})
/** Converts a list to its API representation, with its item counts and the caller's role. */
export const toListJson = ({ open, done, role, ...list }: ListSummary) => ({
  ...toBaseListJson(list),
  open,
  done,
  role
})
