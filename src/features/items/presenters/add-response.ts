import type { FastifyRequest } from 'fastify'
import { languageOf, translateFor } from '../../../http/request/language.ts'
import type { Flash, FlashAction } from '../../../http/response/respond.ts'
import { type Language, type Said, textOf } from '../../../i18n/index.ts'
import { ONE } from '../../../lists/items/quantity.ts'
import type { Additions, Again, Done, NewItem } from '../../../lists/items/service.ts'
import type { Entry } from '../../../lists/quick-entry/line.ts'
import { addedMessage, type HowWritten } from './add-message.ts'
import { anywhere, moreOf, otherReading, type Place } from './follow-up-actions.ts'
import type { ListJson } from './list-json.ts'

export interface HowAdded extends HowWritten {
  items: readonly NewItem[]
  /** What the line may mean instead. */
  others: readonly Entry[]
  /** The shop whose view the items were written in. */
  shop?: string | undefined
}

type Result = Done<Additions> | { status: 'again'; again: readonly Again[] }

/** Returns the additions, and the items with what the rules filled in, such as their usual shop. */
function settle(result: Result, { items }: Pick<HowAdded, 'items'>) {
  const added: Additions = 'items' in result ? result : { items: [], each: items.map(() => -1), again: result.again }
  const settled = items.map((item, index) => {
    const { type, thousandths, unit, shop } = added.settled?.[index] ?? item
    return { ...item, type, thousandths, unit, shop }
  })
  return { added, settled }
}

/** For each item that was asked for, the id of its row, whether that is new or was there already. */
const idsIn = ({ items, each, again = [] }: Additions): (number | null)[] =>
  each.map((place, index) => items[place]?.id ?? again.find(one => one.index === index)?.item.id ?? null)

/** A retry of an addition that left nothing to decide. */
const isPlainReplay = (result: Result): boolean => result.status === 'already' && result.again === undefined

/** The row of each requested item, and whether that is new, was changed, or was on the list already. */
const rowsIn = ({ items, each, again = [] }: Additions, settled: readonly NewItem[]) =>
  settled.map(({ type, thousandths, unit, done = false }, index) => {
    const present = again.find(one => one.index === index)?.item
    const added = items[each[index] ?? -1]
    const row = { type, thousandths, unit, ...(present ?? added?.after) }
    const outcome = present ? 'present' : added?.merged === false ? 'created' : 'merged'
    return { name: row.type, thousandths: row.thousandths, unit: row.unit, isTicked: done, outcome }
  })

/** Whether the user wrote a quantity that the item on the list does not have. */
const isQuantityDropped = ({ asked, item }: Again): boolean =>
  asked.thousandths !== item.thousandths && (asked.thousandths !== ONE || asked.unit !== '')

/** What became of each item that was asked for, in words. */
export function addedInWords(result: Result, how: Omit<HowAdded, 'others'>, language: Language): Said {
  if (isPlainReplay(result)) return { key: 'flash.alreadyAdded', params: { type: how.items[0]?.type ?? '' } }
  const { added, settled } = settle(result, how)
  return addedMessage(settled, added, language, how)
}

/** The answer to an addition: what became of each item, and a button for what else may have been meant. */
export function tellAdded(request: FastifyRequest, json: ListJson, result: Result, how: HowAdded) {
  const { base } = request.list
  const language = languageOf(request)
  const message = addedInWords(result, how, language)
  const { added, settled } = settle(result, how)
  const isNew = result.status === 'done'
  const action = !isPlainReplay(result) && offerFor({ base, language }, added, settled, how)
  const flash: Flash = {
    kind: result.status === 'again' ? 'info' : 'success',
    ...message,
    ...(isNew && { undo: { path: `${base}/anular`, version: result.version } }),
    ...(action && { action })
  }
  return {
    flash,
    status: isNew ? 201 : 200,
    json: {
      status: isNew ? 'added' : result.status,
      message: textOf(translateFor(request), message),
      ...('version' in result && { version: result.version }),
      ids: idsIn(added),
      rows: rowsIn(added, settled),
      quantityDropped: added.again?.some(isQuantityDropped) ?? false,
      ...json.answeredBy(request)
    }
  }
}

/** Chooses the button beside the message, which has room for only one. */
function offerFor(
  place: Place,
  { items, again = [] }: Additions,
  settled: readonly NewItem[],
  how: HowAdded
): FlashAction | undefined {
  if (again.length > 0) return moreOf(place, again)
  const made = items.filter(({ merged }) => !merged).map(({ id }) => id)
  if (made.length === 0) return undefined
  const { items: asked, others, shop = '' } = how
  if (others.length > 0)
    return otherReading(
      place,
      others.map(one => ({ ...one, shop: one.shop || shop })),
      made
    )
  const [item] = settled
  const hasUsualShop = settled.length === 1 && asked[0]?.shop === '' && how.shop === undefined && item?.shop !== ''
  return item && hasUsualShop ? anywhere(place, item, made) : undefined
}
