import type { FastifyInstance, FastifyRequest } from 'fastify'
import { nameOfList } from '../../http/auth/list-access.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { languageOf, translateFor, wantsJson } from '../../http/request/language.ts'
import { pageKey, refuseButton } from '../../http/response/form-actions.ts'
import { respond } from '../../http/response/respond.ts'
import { formatDate, formatDateTime } from '../../i18n/index.ts'
import { GUEST, suffices } from '../../lists/access.ts'
import type { ItemContent } from '../../lists/changes/diff.ts'
import type { History, HistoryEntry } from '../../lists/history/service.ts'
import { findNamed, parseVersion } from '../../lists/ids.ts'
import { amountBeside } from '../../lists/items/quantity.ts'
import type { Carts } from '../../lists/items/service.ts'
import { problemText } from '../../lists/pictures/problems.ts'
import type { Pictures } from '../../lists/pictures/service.ts'
import { listButtons } from '../../lists/schema.ts'
import type { Lists } from '../../lists/service.ts'
import { groupByShop, unordered } from '../../lists/shops/groups.ts'
import { newKey } from '../../shared/crypto.ts'
import { notFound } from '../../shared/errors.ts'
import type { RawForm } from '../../shared/form-schema.ts'
import { inWords, type Known } from './describe-change.ts'
import { type HistoryLine, linesOf } from './group-changes.ts'

/** Items get the names that they had at the time, up to this many changes back. Older entries use today's names. */
const NEAR = 3000

interface Parts {
  history: History
  carts: Carts
  lists: Lists
  pictures: Pictures
}

/** The history of a list: what happened, the list as it was, and buttons that undo it. */
export function historyPage(pages: FastifyInstance, { history, carts, lists, pictures }: Parts): void {
  const read = async (request: FastifyRequest) => {
    const { actorId, id: named } = request.list
    const all = await lists.all(request.db, actorId)
    const list = findNamed(all, named)
    if (!list) throw notFound()
    return { list, all, name: nameOfList(request, list) }
  }
  type Read = Awaited<ReturnType<typeof read>>

  /**
   * Returns a function that puts an entry into words. A change stores only the fields that it changed, so the others are
   * looked up first.
   */
  const describe = async (request: FastifyRequest, { list, all }: Read, entries: readonly HistoryEntry[]) => {
    const t = translateFor(request)
    const lang = languageOf(request)
    const oldestFirst = entries.toReversed()
    const states = stateBefore(oldestFirst)
    const [latest] = entries
    if (latest && [...states.values()].some(isPartial)) {
      const isDeep = latest.version < list.version
      const near = isDeep && list.version - latest.version <= NEAR
      const then = near ? await history.asItWas(request.db, request.list, latest.version) : undefined
      const items = then?.items ?? (await carts.view(request.db, request.list))?.items ?? []
      for (const item of items) if (states.has(item.id)) states.set(item.id, { ...item, ...states.get(item.id) })
    }
    const known: Known = {
      t,
      lang,
      item: id => states.get(id),
      list(id) {
        const found = all.find(one => one.id === id)
        return found && nameOfList(request, found)
      },
      unnamed: nameOfList(request, { ...list, name: '' })
    }
    const texts = new Map<number, string>()
    for (const entry of oldestFirst) {
      texts.set(entry.version, inWords(entry, known))
      for (const { id, after } of entry.detail.items) states.set(id, { ...states.get(id), ...after })
    }
    return (entry: HistoryEntry) => ({
      version: entry.version,
      kind: entry.kind,
      text: texts.get(entry.version) ?? '',
      who: entry.accountId === GUEST ? t('history.guest') : (entry.who ?? t('history.nobody')),
      isOthers: entry.accountId !== request.list.actorId,
      when: formatDateTime(lang, new Date(entry.at)),
      at: new Date(entry.at).toISOString(),
      canUndo: entry.canUndo && suffices(request.list.role, 'writer'),
      undoneBy: entry.undoneBy
    })
  }

  pages.get<{ Querystring: RawForm }>('/historico', { config: { readsHistory: true } }, async (request, reply) => {
    const here = await read(request)
    const before = parseVersion(request.query.antes)
    const { entries, older } = await history.page(request.db, request.list, before === undefined ? {} : { before })
    const { base } = request.list
    return respond(request, reply, {
      json: async () => ({
        version: here.list.version,
        changes: entries.map(await describe(request, here, entries)),
        older: older ?? null
      }),
      page: async () => {
        const lines = linesOf(entries)
        const asShown = await describe(request, here, lines)
        const lang = languageOf(request)
        const dayOf = (line?: HistoryLine) => line && formatDate(lang, new Date(line.at))
        return reply.page('lists/history', {
          base,
          name: here.name,
          lines: lines.map((line, index) => ({
            ...asShown(line),
            first: line.first,
            isNewDay: dayOf(line) !== dayOf(lines[index - 1])
          })),
          newer: before === undefined ? null : `${base}/historico`,
          older: older === undefined ? null : `${base}/historico?antes=${older}`,
          operation: newKey()
        })
      }
    })
  })

  pages.get('/historico/:version', { config: { readsHistory: true } }, async (request, reply) => {
    const here = await read(request)
    const version = parseVersion((request.params as { version: string }).version)
    const then = version === undefined ? undefined : await history.asItWas(request.db, request.list, version)
    if (!then) throw notFound()
    const { entries } = await history.page(request.db, request.list, { before: then.version + 1, limit: 1 })
    const latest = await history.page(request.db, request.list, { limit: 1 })
    const lang = languageOf(request)
    // The order of shops has no history, so the old list is shown in today's order.
    const ordering = wantsJson(request) ? undefined : (await carts.view(request.db, request.list))?.ordering
    const rows = then.items.map(({ id, type, thousandths, unit, shop, note, doneAt }) => ({
      id,
      type,
      shop,
      note,
      amount: amountBeside(thousandths, unit, lang),
      isDone: doneAt !== null
    }))
    const photosOf = new Map(then.items.map(item => [item.id, pictures.hashesOf(item)]))
    const photos = [...new Set([...photosOf.values()].flat())]
    const hadPhotos = photos.length > 0
    const kept =
      hadPhotos && !wantsJson(request)
        ? await pictures.stored(request.db, request.list.ownerId, photos)
        : new Set<string>()
    const { problem } = pictures.files
    const withPhotos = (row: (typeof rows)[number]) => {
      const all = photosOf.get(row.id) ?? []
      const stored = all.filter(hash => kept.has(hash))
      return { ...row, photos: problem === undefined ? stored : [], lost: all.length - stored.length }
    }
    return respond(request, reply, {
      json: () => ({ version: then.version, items: rows.map(row => ({ ...row, amount: row.amount || '1' })) }),
      page: () =>
        reply.page('lists/snapshot', {
          problem: hadPhotos && problem !== undefined ? problemText(problem) : null,
          base: request.list.base,
          name: here.name,
          version: then.version,
          at: entries[0]?.at ?? null,
          groups: groupByShop(rows.filter(({ isDone }) => !isDone).map(withPhotos), ordering ?? unordered),
          done: rows.filter(({ isDone }) => isDone).map(withPhotos),
          // A restore advances the list's version without a change.
          isLatest: [here.list.version, latest.entries[0]?.version].includes(then.version),
          mayWrite: suffices(request.list.role, 'writer'),
          operation: newKey()
        })
    })
  })

  for (const [path, kind, key] of [
    ['anular', 'undo', 'flash.tookBack'],
    ['repor', 'undoSince', 'flash.wentBack']
  ] as const) {
    const options = {
      compress: false,
      config: { form: listButtons, page: `${pages.prefix}/`, readsHistory: true }
    } as const
    pages.post(`/historico/:version/${path}`, options, async (request, reply) => {
      const { db, list } = request
      await read(request)
      const version = parseVersion((request.params as { version: string }).version)
      if (version === undefined) throw notFound()
      const fields = fieldsOf(request)
      const operation = pageKey(fields, kind, version)
      const first = kind === 'undo' ? parseVersion(fields.from) : undefined
      const result =
        first === undefined || first === version
          ? await history[kind](db, list, version, operation)
          : await history.undoTicks(db, list, { first, last: version }, operation)
      const goTo = `${list.base}/historico`
      if (!('listId' in result)) return refuseButton(request, reply, result.status, { goTo })
      return respond(request, reply, {
        goTo,
        flash: {
          kind: 'success',
          ...(result.who === undefined ? { key } : { key: 'undo.doneOf', params: { who: result.who } })
        },
        json: { status: result.status, version: result.version }
      })
    })
  }
}

type State = Partial<ItemContent>

const isPartial = ({ type, thousandths, unit }: State): boolean =>
  type === undefined || thousandths === undefined || unit === undefined

/** The items as they were before these changes, as far as the changes tell. */
function stateBefore(oldestFirst: readonly HistoryEntry[]): Map<number, State> {
  const states = new Map<number, State>()
  for (const { detail } of oldestFirst) {
    for (const { id, before, after } of detail.items) states.set(id, { ...(before ?? after), ...states.get(id) })
  }
  return states
}
