import type { FastifyReply, FastifyRequest } from 'fastify'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { inHistoryTurn } from '../../../http/request/history-concurrency.ts'
import { translateFor } from '../../../http/request/language.ts'
import { respond } from '../../../http/response/respond.ts'
import type { Said } from '../../../i18n/index.ts'
import { suffices } from '../../../lists/access.ts'
import type { History, Removal } from '../../../lists/history/service.ts'
import { addressOf, filterIn } from '../forms/filter.ts'

/** Tells how items left the list. */
function messageOf(removal: Removal | undefined, count: number): Said {
  if (!removal) return { key: 'flash.gone' }
  if (count > 1) return { key: 'flash.goneMany', params: { count } }
  const { type, who, isMove } = removal
  if (isMove) return { key: 'flash.goneElsewhere', params: { type } }
  return who === undefined ? { key: 'flash.goneOne', params: { type } } : { key: 'flash.goneBy', params: { type, who } }
}

/**
 * Answers a request that did nothing because somebody removed its items from the list meanwhile. Where the change that
 * removed them is known, the answer offers those who may write to undo it.
 */
export async function respondRemoved(
  history: History,
  request: FastifyRequest,
  reply: FastifyReply,
  ids: readonly number[],
  json?: object
): Promise<unknown> {
  const { db, list } = request
  const removal = await inHistoryTurn(request, () => history.removalOf(db, list, ids))
  const message = messageOf(removal, ids.length)
  const undo = removal && suffices(list.role, 'writer') && { path: `${list.base}/anular`, version: removal.version }
  return respond(request, reply, {
    goTo: addressOf(list, filterIn(fieldsOf(request))),
    flash: { kind: 'info', ...message, ...(undo ? { undo } : {}) },
    ...(json && {
      json: {
        ...json,
        message: translateFor(request)(message.key, message.params),
        ...(removal && { removedBy: removal.version })
      }
    })
  })
}
