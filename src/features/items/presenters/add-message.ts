import type { Language, Said } from '../../../i18n/index.ts'
import { formatAmount, ONE } from '../../../lists/items/quantity.ts'
import type { Added, Additions, Again, NewItem } from '../../../lists/items/service.ts'
import { isolated } from '../../../shared/text.ts'

/** A message names only a few items and shortens long names, because it has to fit into a cookie. */
const NAMED = 3
const NAME_LENGTH = 30

const short = (name: string): string => {
  const all = [...name]
  return all.length > NAME_LENGTH ? `${all.slice(0, NAME_LENGTH - 1).join('')}…` : name
}

const gotShop = ({ before, after }: Added): boolean => before?.shop === '' && Boolean(after?.shop)
const cameBack = ({ before, after }: Added): boolean =>
  before !== null && typeof before.doneAt === 'number' && after?.doneAt === null

export interface HowWritten {
  /** The items were written as lines of text, so the message shows how they were understood. */
  isQuick: boolean
  /** Words of that text that are part of no item. */
  left: readonly string[]
}

/** The message after an addition: what became of each item that was asked for. */
export function addedMessage(
  asked: readonly NewItem[],
  added: Additions,
  language: Language,
  { isQuick, left }: HowWritten
): Said {
  const { again = [] } = added
  const isAgain = new Set(again.map(({ index }) => index))
  const counted = asked.filter((_, index) => !isAgain.has(index))
  const news = partOf(added, index => !isAgain.has(index))
  const [only] = counted
  const [made] = news.items
  const messages: Said[] = []
  if (counted.length === 1 && only && made) messages.push(ofOne(only, made, language, isQuick))
  else if (counted.length > 0) messages.push(ofMany(counted, news))
  if (again.length > 0) {
    messages.push(ofAgain(again, partOf(added, index => isAgain.has(index)).items, language))
  }
  if (left.length > 0) messages.push({ key: 'flash.left', params: { texts: someOf(left) } })
  const [first, ...others] = messages.flatMap(({ also = [], ...said }) => [said, ...also]) as [Said, ...Said[]]
  return { ...first, ...(others.length > 0 && { also: others }) }
}

/** Keeps only the additions whose index passes `isPart`. */
function partOf({ items, each }: Additions, isPart: (index: number) => boolean): Additions {
  const places = each.filter((_, index) => isPart(index))
  const changed = [...new Set(places)].filter(place => place >= 0)
  return { items: changed.map(place => items[place] as Added), each: places.map(place => changed.indexOf(place)) }
}

/** The message for items that were already on the list. @param changed those of them that got a shop or a note */
function ofAgain(again: readonly Again[], changed: readonly Added[], language: Language): Said {
  const [only] = again
  const also = gotShops(changed)
  if (again.length > 1 || !only) {
    return { key: 'flash.againMany', params: { names: someOf(again.map(({ item }) => item.type)) }, also }
  }
  const { item, asked } = only
  if (also.length === 0 && asked.shop === '' && item.shop !== '') {
    also.push({ key: 'flash.keptShop', params: { shop: item.shop } })
  }
  if (asked.thousandths === ONE && asked.unit === '') return { key: 'flash.again', params: { type: item.type }, also }
  const amount = formatAmount(item.thousandths, item.unit, language)
  return { key: 'flash.againAmount', params: { type: item.type, amount }, also }
}

/** The sentence for items that had no shop and have one now. */
function gotShops(changed: readonly Added[]): Said[] {
  const shops = changed.filter(gotShop).map(({ after }) => after?.shop ?? '')
  const [shop] = shops
  if (shop === undefined) return []
  return [changed.length === 1 ? { key: 'flash.gotShop', params: { shop } } : manyGotShop(shops)]
}

const manyGotShop = (shops: readonly string[]): Said => ({
  key: 'flash.manyGotShop',
  params: { count: shops.length, shops: someOf(shops) }
})

/**
 * The shop of an item that an addition without a shop was added to. The message names it, as nobody would look for the
 * addition there. Empty in all other cases.
 */
const shopOfRow = (asked: NewItem | undefined, made: Added): string =>
  asked?.shop === '' && made.merged && !gotShop(made) ? (made.shop ?? '') : ''

/** Joins the first few texts with dots, as they may contain commas. */
function someOf(texts: readonly string[]): string {
  const all = [...new Set(texts)]
  const named = all.slice(0, NAMED).map(text => isolated(short(text)))
  return named.join(' · ') + (all.length > NAMED ? ' …' : '')
}

function ofOne(asked: NewItem, made: Added, language: Language, isQuick: boolean): Said {
  const { type, thousandths, unit, shop, done } = asked
  if (!isQuick && !made.merged) return { key: 'flash.added', params: { type } }
  const now = made.after?.thousandths ?? thousandths
  const amount = formatAmount(now, unit, language)
  const params = { type, amount, shop }
  const keptShop = shopOfRow(asked, made)
  const kept: Said[] = keptShop ? [{ key: 'flash.keptShop', params: { shop: keptShop } }] : []
  if (done) return { key: 'flash.quickDone', params, also: kept }
  if (!made.merged) {
    const isOne = now === ONE && unit === ''
    if (shop === '') return { key: isOne ? 'flash.added' : 'flash.quick', params }
    return { key: isOne ? 'flash.addedAt' : 'flash.quickAt', params }
  }
  const also: Said[] = gotShop(made) ? [{ key: 'flash.gotShop', params: { type, shop } }] : kept
  return { key: cameBack(made) ? 'flash.cameBack' : 'flash.merged', params, also }
}

function ofMany(asked: readonly NewItem[], { items: added, each }: Additions): Said {
  const also: Said[] = []
  const ticked = asked.filter(({ done }) => done).length
  if (ticked > 0) also.push({ key: 'flash.manyDone', params: { count: ticked } })
  const merged = added.filter(one => one.merged)
  if (merged.length > 0) also.push({ key: 'flash.manyMerged', params: { count: merged.length } })
  const shops = merged.filter(gotShop).map(({ after }) => after?.shop ?? '')
  if (shops.length > 0) also.push(manyGotShop(shops))
  const kept = added.flatMap((made, place) => {
    const [shop] = asked.flatMap((one, index) => (each[index] === place ? shopOfRow(one, made) || [] : []))
    return shop ?? []
  })
  if (kept.length > 0) {
    also.push({ key: 'flash.manyKeptShop', params: { count: kept.length, shops: someOf(kept) } })
  }
  return { key: 'flash.quickMany', params: { count: asked.length }, ...(also.length > 0 && { also }) }
}
