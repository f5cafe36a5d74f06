import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { languageOf, translateFor } from '../../../http/request/language.ts'
import type { Reason } from '../../../http/response/error-map.ts'
import { operationOf, refuseButton } from '../../../http/response/form-actions.ts'
import { respond } from '../../../http/response/respond.ts'
import { type Language, type Said, textOf } from '../../../i18n/index.ts'
import type { ItemChange } from '../../../lists/changes/diff.ts'
import type { History } from '../../../lists/history/service.ts'
import { parseId, parseVersion } from '../../../lists/ids.ts'
import { formatAmount, ONE } from '../../../lists/items/quantity.ts'
import type { Carts, Item } from '../../../lists/items/service.ts'
import { badRequest, nothingToUndo } from '../../../shared/errors.ts'
import { saveTicks, saveTicksToo } from '../forms/checkboxes.ts'
import { backTo } from '../forms/filter.ts'
import { parseNewQuantity, parseSeen, parseStep, rowForm, rowKey, saysTicks } from '../forms/row-forms.ts'
import { respondRemoved } from '../presenters/removed-items.ts'

interface Parts {
  carts: Carts
  history: History
}

/** The buttons of a list: tick, count, delete, clear and undo. Each makes one change under a key. */
export function listActions(pages: FastifyInstance, { carts, history }: Parts): void {
  // Their answers are too short to be worth compressing.
  const options = {
    compress: false,
    config: { form: rowForm, page: `${pages.prefix}/`, idempotencyKey: operationOf }
  } as const

  /** The page on which the button was pressed, as it is now; or that of the item whose quantity was pressed. */
  const back = (request: FastifyRequest): string => {
    const { list } = request
    const fields = fieldsOf(request)
    const item = parseId(fields.artigo)
    return item === undefined ? backTo(list, fields) : `${list.base}/artigo/${item}`
  }

  const refuse = (request: FastifyRequest, reply: FastifyReply, reason: Reason) =>
    refuseButton(request, reply, reason, { goTo: back(request) })

  /** `version`: the number of the change; undefined where there was nothing to change. */
  const done = (
    request: FastifyRequest,
    reply: FastifyReply,
    version: number | undefined,
    { key, params, also }: Said,
    json: object
  ) =>
    respond(request, reply, {
      goTo: back(request),
      flash: {
        kind: version === undefined ? 'info' : 'success',
        ...{ key, also, ...(params ? { params } : {}) },
        ...(version === undefined ? {} : { undo: { path: `${request.list.base}/anular`, version } })
      },
      json: version === undefined ? { ...json, message: translateFor(request)(key, params) } : { ...json, version }
    })

  pages.post('/marcar', options, async (request, reply) => {
    const fields = fieldsOf(request)
    if (!saysTicks(fields)) throw badRequest()
    const saved = await saveTicks(carts, request)
    if (!saved && fields.artigo !== undefined) return respond(request, reply, { goTo: back(request) })
    if (!saved) return done(request, reply, undefined, { key: 'flash.nothingTicked' }, { status: 'done' })
    if (!('missing' in saved)) return refuse(request, reply, saved.status)
    const { status, version, missing, asked, message } = saved
    if (missing.length === asked.length) {
      return respondRemoved(history, request, reply, missing, { status, missing })
    }
    return done(request, reply, version, message, { status, missing })
  })

  pages.post('/quantidade', options, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const step = parseStep(fields.step) ?? parseNewQuantity(fields.step)
    if (!step) throw badRequest()
    const { id } = step
    const also = await saveTicksToo(carts, request)
    const result =
      'delta' in step
        ? await carts.adjust(db, list, id, step.delta, rowKey(fields, 'adjust', id, step.delta))
        : await carts.edit(db, list, id, { thousandths: { value: step.value } }, rowKey(fields, 'edit', id, step.value))
    if (result.status === 'notThere') {
      return respondRemoved(history, request, reply, [id], { status: 'done', found: false })
    }
    if (!('version' in result) || result.status === 'conflict') return refuse(request, reply, result.status)
    const { status, version } = result
    const item = await carts.find(db, list, id)
    const thousandths = 'thousandths' in result ? result.thousandths : (item?.thousandths ?? 0)
    const amount = formatAmount(thousandths, item?.unit ?? '', languageOf(request))
    const message = { key: 'list.js.counted' as const, params: { type: item?.type ?? '', amount }, also }
    return done(request, reply, version, message, {
      ...{ status, found: true, thousandths, amount },
      // A new quantity comes from a message's button, and the script has no text of its own for that.
      ...('value' in step && { message: translateFor(request)(message.key, message.params) })
    })
  })

  pages.post('/apagar', options, async (request, reply) => {
    const fields = fieldsOf(request)
    const id = parseId(fields.id)
    const also = await saveTicksToo(carts, request)
    const notThere = () => done(request, reply, undefined, { key: 'flash.notThere', also }, { deleted: false })
    if (id === undefined) return notThere()
    const { db, list } = request
    const item = await carts.find(db, list, id)
    const result = await carts.removeItems(db, list, [id], rowKey(fields, 'remove', id))
    if (result.status === 'notThere') return notThere()
    if (!('version' in result)) return refuse(request, reply, result.status)
    // A repeated request no longer finds the item, and so cannot name it.
    const message: Said = item ? { key: 'list.js.removed', params: { type: item.type } } : { key: 'flash.deleted' }
    return done(request, reply, result.version, { ...message, also }, { deleted: true })
  })

  pages.post('/limpar', options, async (request, reply) => {
    const fields = fieldsOf(request)
    const was = parseSeen(fields.was)
    if (!was || fields.was === undefined) throw badRequest()
    const also = await saveTicksToo(carts, request)
    const nothing = (json: object) =>
      done(request, reply, undefined, { key: 'flash.nothingCleared', also }, { status: 'done', removed: [], ...json })
    if (was.length === 0) return nothing({ kept: [] })
    const result = await carts.clear(request.db, request.list, was, rowKey(fields, 'clear'))
    if (result.status === 'nothing') return nothing({ kept: result.kept })
    if (!('removed' in result)) return refuse(request, reply, result.status)
    const { status, version, removed, kept } = result
    if (removed.length === 0) return nothing({ status, kept })
    const message = { key: 'flash.cleared' as const, params: { count: removed.length }, also }
    return done(request, reply, version, message, { status, removed, kept })
  })

  pages.post('/anular', { ...options, config: { ...options.config, readsHistory: true } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const version = parseVersion(fields.version)
    if (version === undefined) throw badRequest()
    const result = await history.undo(request.db, request.list, version, rowKey(fields, 'undo', version))
    // The checkboxes are saved after the undo, so that a box that was pressed since wins over it.
    const gone = await saveTicksToo(carts, request)
    if (result.status === 'notThere') throw nothingToUndo()
    if (!('version' in result)) return refuse(request, reply, result.status)
    const { db, list } = request
    const said = await undoneMessage(result, languageOf(request), id => carts.find(db, list, id))
    return respond(request, reply, {
      goTo: back(request),
      flash: { kind: 'success', ...said, also: [...(said.also ?? []), ...(gone ?? [])] },
      json: { status: result.status, message: textOf(translateFor(request), said), change: result.version }
    })
  })
}

/**
 * The message after an undo: whose change it took back, where that was somebody else's, and which items came back, left or
 * are as before, the one by its name, several by their number. `find` is asked for what a change does not say.
 */
async function undoneMessage(
  { items, who }: { items: readonly ItemChange[]; who?: string | undefined },
  language: Language,
  find: (id: number) => Promise<Item | undefined>
): Promise<Said> {
  const back = items.filter(({ before, after }) => before === null && after?.doneAt === null)
  const gone = items.filter(({ after }) => after === null)
  const others = items.filter(item => !back.includes(item) && !gone.includes(item))
  const also: Said[] = []
  for (const [key, [one, ...more]] of [
    ['undo.asBefore', others],
    ['flash.untickedMany', back],
    ['undo.removedMany', gone]
  ] as const) {
    const said =
      one && (more.length > 0 ? { key, params: { count: more.length + 1 } } : await stateAfter(one, language, find))
    if (said) also.push(said)
  }
  return {
    ...(who === undefined ? { key: 'undo.done' } : { key: 'undo.doneOf', params: { who } }),
    ...(also.length > 0 && { also })
  }
}

async function stateAfter(
  { id, before, after }: ItemChange,
  language: Language,
  find: (id: number) => Promise<Item | undefined>
): Promise<Said | undefined> {
  if (after === null) return { key: 'list.js.removed', params: { type: before?.type ?? '' } }
  const item = before === null ? after : await find(id)
  if (!item) return undefined
  const { type = '', thousandths = ONE, unit = '', doneAt = null } = item
  if (before === null || 'doneAt' in after)
    return { key: doneAt === null ? 'list.js.unticked' : 'list.js.ticked', params: { type } }
  return 'thousandths' in after
    ? { key: 'list.js.counted', params: { type, amount: formatAmount(thousandths, unit, language) } }
    : { key: 'undo.asBefore', params: { type, count: 1 } }
}
