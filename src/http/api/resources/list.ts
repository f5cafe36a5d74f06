import type { ListInfo } from '../../../lists/items/service.ts'
import type { CountedListInfo } from '../../../lists/service.ts'

export const momentOf = (at: number | null) => (at === null ? null : new Date(at).toISOString())
export const describeList = ({ id, name, version, isFirst, isTemplate, putAwayAt }: ListInfo) => ({
  ...{ id: String(id), name, version, isFirst, isTemplate },
  putAwayAt: momentOf(putAwayAt)
})
/** A list as programs have it. */
export const listAsJson = ({ open, done, role, ...list }: CountedListInfo) => ({
  ...describeList(list),
  open,
  done,
  role
})
