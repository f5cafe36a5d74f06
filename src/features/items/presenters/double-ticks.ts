import type { FastifyRequest } from 'fastify'
import { getRequestTranslator } from '../../../http/request/language.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { formatAuthorName } from '../../../lists/history/authors.ts'
import type { EarlierTick } from '../../../lists/history/earlier-ticks.ts'
import { truncate } from '../../../shared/text.ts'

/** These limits keep a sentence within the flash cookie. */
const MAX_NAMES = 10
const MAX_NAME_LENGTH = 40

/** Builds the sentences that say who has already ticked or bought which items. A guest gets no member's name. */
export function describeDoubleTicks(
  request: FastifyRequest,
  ticks: readonly EarlierTick[],
  namesById: ReadonlyMap<number, string>
): MessageDescriptor[] {
  const t = getRequestTranslator(request)
  const groups = new Map<string, { key: MessageDescriptor['key']; who: string; names: string[] }>()
  for (const tick of ticks) {
    const key = tick.removedName === undefined ? 'flash.alreadyTicked' : 'flash.alreadyBought'
    const who = request.list.guestLink === undefined ? formatAuthorName(t, tick) : t('news.somebody')
    const group = groups.get(key + who) ?? { key, who, names: [] }
    group.names.push(truncate(tick.removedName ?? namesById.get(tick.id) ?? '…', MAX_NAME_LENGTH))
    groups.set(key + who, group)
  }
  return Array.from(groups.values(), ({ key, who, names }) => {
    const more = names.length > MAX_NAMES ? ` +${names.length - MAX_NAMES}` : ''
    return { key, params: { who, count: names.length, names: names.slice(0, MAX_NAMES).join(', ') + more } }
  })
}
