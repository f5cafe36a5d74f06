// Tells a user that an item was no longer as they saw it, and what their change did instead.

import type { FastifyRequest } from 'fastify'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import type { Confirmation } from '../../../http/response/confirmation.ts'
import type { FlashActionButton, FlashButtonLabel } from '../../../http/response/flash.ts'
import { appendMessages, type MessageDescriptor, translateMessage } from '../../../i18n/index.ts'
import type { OvertakenItem } from '../../../lists/changes/diff.ts'
import type { ChangeApplied } from '../../../lists/changes/results.ts'
import type { RuleReport } from '../../../lists/items/seen/rule.ts'
import type { TickReport } from '../../../lists/items/tick.ts'
import { formatAmounts } from '../../../model/amounts/sums.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { joinFirstFew, truncateName } from './add-message.ts'

/** More ids might not fit into the flash cookie. */
const MAX_CONFIRMED_TICKS = 50

export function describeOvertaken(request: FastifyRequest, items: readonly OvertakenItem[]): MessageDescriptor[] {
  return [...groupBy(items, ({ reason }) => reason)].flatMap(([reason, group]): MessageDescriptor[] => {
    const [{ name, seenName, rest }] = group as [OvertakenItem]
    if (group.length > 1)
      return [
        {
          key: `seen.${reason === 'raised' ? 'raisedMany' : 'changedMany'}`,
          params: { names: joinFirstFew(group.map(item => item.name)) }
        }
      ]
    const type = truncateName(name)
    const amount = formatAmounts(rest?.amounts ?? [], getRequestLanguage(request))
    if (reason === 'replaced') {
      if (seenName === undefined) return [{ key: 'seen.otherUnit', params: { type, amount } }]
      // A guest may name any version, and must not learn an item's earlier names.
      if (request.list.guestLink !== undefined) return [{ key: 'seen.renamedTo', params: { type } }]
      return [{ key: 'seen.renamed', params: { type, seen: truncateName(seenName) } }]
    }
    const sentence: MessageDescriptor = { key: `seen.${reason}`, params: { type } }
    if (!rest || reason === 'needed') return [sentence]
    return [sentence, amount ? { key: 'seen.toBuy', params: { amount } } : { key: 'seen.stillToBuy' }]
  })
}

/** Builds the buttons that tick the rest of a purchase too, and that tick a replaced item after all. */
export function buildTickButtons(request: FastifyRequest, items: readonly OvertakenItem[]): FlashActionButton[] {
  const build = (reason: OvertakenItem['reason'], label: FlashButtonLabel) => {
    const pairs = items.flatMap(item => (item.reason === reason ? `${item.rest?.id}:${item.whole?.id ?? 0}` : []))
    const fits = pairs.length > 0 && pairs.length <= MAX_CONFIRMED_TICKS
    return fits ? [{ ...label, path: `${request.list.base}/marcar`, name: 'confirm', value: pairs.join() }] : []
  }
  const [first, second] = items.flatMap(({ whole }) => whole ?? [])
  const amount = first?.amounts.length === 1 && !second && formatAmounts(first.amounts, getRequestLanguage(request))
  return [
    ...build('raised', amount ? { key: 'offer.boughtAll', params: { amount } } : { key: 'offer.boughtRest' }),
    ...build('replaced', { key: 'offer.tickAnyway' })
  ]
}

/** Returns what a tick's JSON says about overtaken items. A script has its own text for the tick itself. */
export function toOvertakenTickJson(request: FastifyRequest, { overtaken }: Pick<TickReport, 'overtaken'>) {
  const [first, ...others] = describeOvertaken(request, overtaken)
  if (!first) return undefined
  const message = translateMessage(getRequestTranslator(request), appendMessages(first, others))
  return overtaken.some(({ whole }) => whole) ? { quantityRaised: true, message } : { isOvertaken: true, message }
}

/** Builds the confirmation of a deletion, a step or an edit that was overtaken. Undefined if it was not. */
export function confirmOvertaken(
  request: FastifyRequest,
  { status, version, overtaken, hasChanged }: ChangeApplied<RuleReport>
): Confirmation | undefined {
  const [first, ...others] = describeOvertaken(request, overtaken)
  if (!first) return undefined
  return {
    message: appendMessages(first, others),
    undoVersion: hasChanged ? version : undefined,
    offeredVersion: version,
    json: message => ({ status, message, isOvertaken: true, ...(hasChanged && { version }) })
  }
}
