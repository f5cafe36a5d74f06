import type { FastifyRequest } from 'fastify'
import { listLabel } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getRequestCurrency } from '../../http/request/language.ts'
import { hasRole, type ListId } from '../../lists/access.ts'
import { toListIdOrFirst } from '../../lists/ids.ts'
import type { ListService } from '../../lists/service.ts'
import { omitUnusedFirstList } from '../../lists/unused-first-list.ts'

/** An existing list that can receive imported items. */
export interface ImportTarget {
  id: ListId
  name: string
  /** Empty if the list has none yet. */
  currency: string
  /** False for an unused first list, which a form may still name. */
  isOffered: boolean
}

/** Returns the lists that the signed-in user may write to. */
export async function loadImportTargets(
  request: FastifyRequest,
  listService: Pick<ListService, 'findAll'>
): Promise<ImportTarget[]> {
  const lists = await listService.findAll(request.db, getSignedInAccount(request).id)
  const offered = omitUnusedFirstList(lists)
  return lists
    .filter(({ role }) => hasRole(role, 'writer'))
    .map(list => ({
      id: toListIdOrFirst(list),
      name: listLabel(request, list, lists),
      currency: list.currency,
      isOffered: offered.includes(list)
    }))
}

/** Returns the currency of a price that names none, or only `$`: that of the chosen list, or else of the locale. */
export const getExpectedCurrency = (request: FastifyRequest, targets: readonly ImportTarget[], to: string): string =>
  targets.find(({ id }) => String(id) === to)?.currency || getRequestCurrency(request)
