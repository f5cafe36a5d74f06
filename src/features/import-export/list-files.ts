import type { FastifyReply, FastifyRequest } from 'fastify'
import { toOptionalLayoutMember } from '../../formats/file-layout.ts'
import type { ListData } from '../../formats/types.ts'
import { type ExportFormat, iterateExportChunks } from '../../formats/writers/write.ts'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getInputLanguage } from '../../http/request/language.ts'
import type { ListAccess } from '../../lists/access.ts'
import type { ItemService } from '../../lists/items/service.ts'
import type { ListService } from '../../lists/service.ts'
import { memberQueries } from '../../lists/sharing/queries.ts'
import { withItemFieldDefaults } from '../../model/items/fields.ts'
import { toRequestedTiming } from '../../model/items/timing-json.ts'
import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
import { pickRowColumns } from '../../model/row/columns.ts'
import { notFoundError } from '../../shared/errors.ts'
import { extend } from '../../shared/extend.ts'
import { joinWithoutBlocking } from '../../shared/join-without-blocking.ts'

/** The Content-Type of each export format. CSV is the one for spreadsheets. */
export const EXPORT_CONTENT_TYPES: Record<ExportFormat, string> = {
  csv: 'text/csv; charset=utf-8',
  json: 'application/json; charset=utf-8',
  md: 'text/markdown; charset=utf-8'
}

export const isExportFormat = (raw: unknown): raw is ExportFormat =>
  typeof raw === 'string' && Object.hasOwn(EXPORT_CONTENT_TYPES, raw)

/**
 * Loads a list with all its items, in the shape that the export writers take.
 * @throws AppError not_found
 */
export async function loadListForExport(
  request: FastifyRequest,
  itemService: ItemService,
  list: ListAccess
): Promise<ListData> {
  const view = await itemService.findListView(request.db, list)
  if (!view) throw notFoundError()
  return {
    name: listDisplayName(request, view.list),
    isTemplate: view.list.isTemplate,
    ...(view.list.putAwayAt !== null && { isArchived: true }),
    ...(view.list.currency && { currency: view.list.currency }),
    ...toOptionalLayoutMember(view.layout),
    items: view.items.map(item => ({
      ...extend(withItemFieldDefaults(item), pickRowColumns(item)),
      ...toRequestedTiming(item),
      done: item.doneAt !== null
    }))
  }
}

/**
 * Reads all lists that an account may use, archived ones too. Returns undefined if they have more items than an import
 * accepts.
 */
export async function loadAllListsForExport(
  request: FastifyRequest,
  { itemService, listService }: { itemService: ItemService; listService: ListService },
  accountId: number
): Promise<ListData[] | undefined> {
  const { db } = request
  const all = await listService.findAll(db, accountId)
  if (all.reduce((sum, { open, done }) => sum + open + done, 0) > MAX_ITEMS_PER_LIST) return undefined
  const exported: ListData[] = []
  for (const { id } of all) {
    exported.push(await loadListForExport(request, itemService, await memberQueries.resolveAccess(db, accountId, id)))
  }
  return exported
}

/** Sends lists as a download with this file name. */
export async function sendListsAsFile(
  reply: FastifyReply,
  name: string,
  lists: readonly ListData[],
  format: ExportFormat
): Promise<FastifyReply> {
  const file = await joinWithoutBlocking(iterateExportChunks(lists, format, getInputLanguage(reply.request)))
  // Every browser reads `filename*`, which is in UTF-8.
  const encodedName = encodeURIComponent(name).replace(
    /['()*]/g,
    character => `%${character.charCodeAt(0).toString(16)}`
  )
  return reply
    .header('cache-control', 'no-store')
    .header(
      'content-disposition',
      `attachment; filename="carrinho.${format}"; filename*=UTF-8''${encodedName}.${format}`
    )
    .type(EXPORT_CONTENT_TYPES[format])
    .send(file)
}
