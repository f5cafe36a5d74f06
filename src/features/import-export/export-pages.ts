import type { FastifyInstance } from 'fastify'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { sendRedirect } from '../../http/response/respond.ts'
import type { ItemService } from '../../lists/items/service.ts'
import type { ListService } from '../../lists/service.ts'
import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
import { notFoundError } from '../../shared/errors.ts'
import { isExportFormat, loadAllListsForExport, loadListForExport, sendListsAsFile } from './list-files.ts'

/** Registers the download of one list as a CSV, JSON or Markdown file. */
export function registerListExportRoute(scope: FastifyInstance, { itemService }: { itemService: ItemService }): void {
  scope.get<{ Params: { type: string } }>('/ficheiro.:type', async (request, reply) => {
    const { type } = request.params
    if (!isExportFormat(type)) throw notFoundError()
    const list = await loadListForExport(request, itemService, request.list)
    return sendListsAsFile(reply, list.name, [list], type)
  })
}

/** Registers the download of all of an account's lists as one file. */
export function registerAllListsExportRoute(
  scope: FastifyInstance,
  { itemService, listService }: { itemService: ItemService; listService: ListService }
): void {
  scope.get<{ Params: { type: string } }>('/listas/ficheiro.:type', async (request, reply) => {
    const { type } = request.params
    if (!isExportFormat(type)) throw notFoundError()
    const all = await loadAllListsForExport(request, { itemService, listService }, getSignedInAccount(request).id)
    if (all) return sendListsAsFile(reply, 'carrinho', all, type)
    return sendRedirect(reply, {
      redirectTo: '/listas/',
      flash: { kind: 'error', key: 'export.tooMany', params: { max: MAX_ITEMS_PER_LIST } }
    })
  })
}
