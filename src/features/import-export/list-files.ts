import type { FastifyReply, FastifyRequest } from 'fastify'
import { nameOfList } from '../../http/auth/list-access.ts'
import { languageOf } from '../../http/request/language.ts'
import type { ListAccess } from '../../lists/access.ts'
import type { FileList } from '../../lists/import-export/types.ts'
import { type FileFormat, writeLists } from '../../lists/import-export/writers/write.ts'
import { type Carts, MAX_ITEMS } from '../../lists/items/service.ts'
import type { Lists } from '../../lists/service.ts'
import { memberStore } from '../../lists/sharing/queries.ts'
import { notFound } from '../../shared/errors.ts'

/** What lists can be written as; `csv` is what a spreadsheet opens. */
export const fileTypes: Record<FileFormat, string> = {
  csv: 'text/csv; charset=utf-8',
  json: 'application/json; charset=utf-8',
  md: 'text/markdown; charset=utf-8'
}

export const isFileFormat = (raw: unknown): raw is FileFormat =>
  typeof raw === 'string' && Object.hasOwn(fileTypes, raw)

/** Everything that is on a list, as files have it. @throws AppError not_found */
export async function readForFile(request: FastifyRequest, carts: Carts, list: ListAccess): Promise<FileList> {
  const view = await carts.view(request.db, list)
  if (!view) throw notFound()
  return {
    name: nameOfList(request, view.list),
    isTemplate: view.list.isTemplate,
    items: view.items.map(({ type, thousandths, unit, shop, note, doneAt }) => ({
      ...{ type, thousandths, unit, shop, note },
      done: doneAt !== null
    }))
  }
}

/** Reads all lists that an account may use, archived ones too. Undefined if they have more items than an import takes. */
export async function readAllForFile(
  request: FastifyRequest,
  { carts, lists }: { carts: Carts; lists: Lists },
  accountId: number
): Promise<FileList[] | undefined> {
  const { db } = request
  const all = await lists.all(db, accountId)
  if (all.reduce((sum, { open, done }) => sum + open + done, 0) > MAX_ITEMS) return undefined
  const read: FileList[] = []
  for (const { id } of all) {
    read.push(await readForFile(request, carts, await memberStore.accessTo(db, accountId, id)))
  }
  return read
}

/** Sends lists as a download with this file name. */
export function sendLists(
  reply: FastifyReply,
  name: string,
  lists: readonly FileList[],
  type: FileFormat
): FastifyReply {
  // Every browser reads the second name, which is in UTF-8.
  const named = encodeURIComponent(name).replace(/['()*]/g, sign => `%${sign.charCodeAt(0).toString(16)}`)
  return reply
    .header('cache-control', 'no-store')
    .header('content-disposition', `attachment; filename="carrinho.${type}"; filename*=UTF-8''${named}.${type}`)
    .type(fileTypes[type])
    .send(writeLists(lists, type, languageOf(reply.request)))
}
