import type { FastifyInstance } from 'fastify'
import { getAccount } from '../../http/auth/require-login.ts'
import { respond } from '../../http/response/respond.ts'
import { type Carts, MAX_ITEMS } from '../../lists/items/service.ts'
import type { Lists } from '../../lists/service.ts'
import { notFound } from '../../shared/errors.ts'
import { isFileFormat, readAllForFile, readForFile, sendLists } from './list-files.ts'

/** One list as a file. */
export function listFile(pages: FastifyInstance, { carts }: { carts: Carts }): void {
  pages.get<{ Params: { type: string } }>('/ficheiro.:type', async (request, reply) => {
    const { type } = request.params
    if (!isFileFormat(type)) throw notFound()
    const list = await readForFile(request, carts, request.list)
    return sendLists(reply, list.name, [list], type)
  })
}

/** All lists as one file. */
export function allListsFile(members: FastifyInstance, { carts, lists }: { carts: Carts; lists: Lists }): void {
  members.get<{ Params: { type: string } }>('/listas/ficheiro.:type', async (request, reply) => {
    const { type } = request.params
    if (!isFileFormat(type)) throw notFound()
    const all = await readAllForFile(request, { carts, lists }, getAccount(request).id)
    if (all) return sendLists(reply, 'carrinho', all, type)
    return respond(request, reply, {
      goTo: '/listas/',
      flash: { kind: 'error', key: 'export.tooMany', params: { max: MAX_ITEMS } }
    })
  })
}
