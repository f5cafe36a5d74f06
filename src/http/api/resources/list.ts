import type { FastifyRequest } from 'fastify'
import type { ListInfo } from '../../../lists/items/service.ts'
import type { ListSummary } from '../../../lists/service.ts'
import { getRequestCurrency } from '../../request/language.ts'

export const toIsoTimestampOrNull = (timestamp: number | null) =>
  timestamp === null ? null : new Date(timestamp).toISOString()
export const toBaseListJson = (
  request: FastifyRequest,
  { id, name, version, isFirst, isTemplate, hasAisles, currency, putAwayAt }: ListInfo
) => ({
  id: String(id),
  name,
  version,
  isFirst,
  isTemplate,
  hasAisles,
  currency: currency || getRequestCurrency(request),
  putAwayAt: toIsoTimestampOrNull(putAwayAt)
})
/** Converts a list to its API representation, with its item counts and the caller's role. */
export const toListJson = (request: FastifyRequest, { open, done, role, ...list }: ListSummary) => ({
  ...toBaseListJson(request, list),
  open,
  done,
  role
})
