import type { Language, MessageKey, Params, Translate } from '../../i18n/index.ts'
import { type Detail, type ItemChange, type ItemContent, isTouched } from '../../lists/changes/diff.ts'
import type { HistoryEntry } from '../../lists/history/service.ts'
import { amountBeside, formatAmount, ONE } from '../../lists/items/quantity.ts'
import { isolated } from '../../shared/text.ts'
import type { ChangeKind } from '../../store/tables.ts'

/** Looks up what a change does not say of its items and lists. */
export interface Known {
  t: Translate
  lang: Language
  item(id: number): Partial<ItemContent> | undefined
  /** A list's name; undefined for one that is gone. */
  list(id: number): string | undefined
  /** What this list is called where it has no name. */
  unnamed: string
}

/** A sentence names so many items, and counts the others. */
const NAMED = 4

type Words = Partial<Record<'one' | 'many', MessageKey>>
const OF_ITEMS = {
  added: { one: 'history.added', many: 'history.addedMany' },
  removed: { one: 'history.removed', many: 'history.removedMany' },
  cleared: { one: 'history.cleared', many: 'history.clearedMany' },
  ticked: { one: 'history.ticked', many: 'history.tickedMany' },
  unticked: { one: 'history.unticked', many: 'history.untickedMany' }
} as const satisfies Record<string, Words>

/** What a change did, in a sentence without its subject. */
export function inWords(entry: HistoryEntry, known: Known): string {
  const { t } = known
  const { items, list, undoes, again, pair, from } = entry.detail
  const touched = items.filter(isTouched)
  const said = (words: keyof typeof OF_ITEMS, changed: readonly ItemChange[]) =>
    changed.length === 1
      ? t(OF_ITEMS[words].one, { name: nameOf(changed[0] as ItemChange, known) })
      : t(OF_ITEMS[words].many, { count: changed.length, names: namesOf(changed, known) })
  const listCalled = (id: number | undefined) =>
    (id === undefined ? undefined : known.list(id)) ?? t('history.otherList')
  const counted = (key: MessageKey, params: Params = {}) =>
    t(key, { ...params, count: touched.length, names: namesOf(touched, known) })

  switch (entry.kind) {
    case 'make':
      return t(list?.after.isTemplate ? 'history.madeTemplate' : 'history.made', { name: list?.after.name ?? '' })
    case 'rename':
      return t('history.renamed', { before: list?.before.name || known.unnamed, after: list?.after.name ?? '' })
    case 'template':
      return t(list?.after.isTemplate ? 'history.isTemplate' : 'history.isNoTemplate')
    case 'away':
      return t('history.away')
    case 'back':
      return t('history.back')
    case 'drop':
      return t('history.dropped')
    case 'restore':
      return t('history.restored')
    case 'member':
      return memberInWords(entry, known)
    case 'undo':
      if (undoes === undefined) return t('history.restoredVersion')
      return again
        ? t('history.again', { what: inWords({ ...entry, kind: kindOf(entry.detail) }, known) })
        : t('history.undid', { what: inWords(undoneIn(entry), known) })
  }
  if (touched.length === 0) return t('history.nothing')
  switch (entry.kind) {
    case 'remove':
      return said('removed', touched)
    case 'clear':
      return said('cleared', touched)
    case 'picture': {
      const [change] = touched as [ItemChange]
      const isMore = (change.after?.pictures ?? '').length > (change.before?.pictures ?? '').length
      return t(isMore ? 'history.pictureAdded' : 'history.pictureRemoved', { name: nameOf(change, known) })
    }
    case 'copy':
      return counted('history.copied', { list: listCalled(from) })
    case 'move':
      return counted(touched[0]?.after === null ? 'history.movedAway' : 'history.movedHere', {
        list: listCalled(pair?.listId)
      })
    case 'tick': {
      const done = touched.filter(({ after }) => after?.doneAt)
      const open = touched.filter(({ after }) => !after?.doneAt)
      return [
        ...(done.length > 0 ? [said('ticked', done)] : []),
        ...(open.length > 0 ? [said('unticked', open)] : [])
      ].join(' ')
    }
  }
  const added = touched.filter(({ before }) => before === null)
  const edited = touched.filter(({ before, after }) => before !== null && after !== null)
  // Another reading of the same text took the place of these.
  const replaced = touched.filter(({ after }) => after === null)
  const sentences = added.length > 0 ? [said('added', added)] : []
  if (replaced.length > 0) sentences.push(said('removed', replaced))
  for (const change of edited.slice(0, NAMED)) sentences.push(editInWords(change, known))
  if (edited.length > NAMED) sentences.push(t('history.andMore', { count: edited.length - NAMED }))
  return sentences.join(' ')
}

/** Reconstructs the change that an undo took back, by reversing what the undo did. */
function undoneIn(entry: HistoryEntry): HistoryEntry {
  const { items, list, pair } = entry.detail
  const before = items.filter(isTouched).map(({ id, before, after }) => ({ id, before: after, after: before }))
  const detail = {
    items: before,
    ...(pair && { pair }),
    ...(list && { list: { before: list.after, after: list.before } })
  }
  return { ...entry, kind: kindOf(detail), detail }
}

function kindOf({ items, list, pair }: Detail): ChangeKind {
  if (list) {
    if ('name' in list.after) return 'rename'
    if ('isTemplate' in list.after) return 'template'
    return list.after.putAwayAt === null ? 'back' : 'away'
  }
  if (pair) return 'move'
  if (items.every(({ after }) => after === null))
    return items.every(({ before }) => before?.doneAt) ? 'clear' : 'remove'
  const setsOnly = (field: keyof ItemContent) => items.every(({ after }) => Object.keys(after ?? {}).join() === field)
  if (setsOnly('pictures')) return 'picture'
  return setsOnly('doneAt') ? 'tick' : 'edit'
}

/** An item as `laranjas (2 kg)`: `2 kg de laranjas` would need the grammar of each language. */
function nameOf({ id, before, after }: ItemChange, { t, lang, item }: Known): string {
  const known = { ...item(id), ...before, ...after }
  if (known.type === undefined) return t('history.someItem')
  const { type, thousandths = ONE, unit = '' } = known
  const amount = before && after ? '' : amountBeside(thousandths, unit, lang)
  return amount ? `${isolated(type)} (${isolated(amount)})` : isolated(type)
}

function namesOf(changes: readonly ItemChange[], known: Known): string {
  const names = changes.slice(0, NAMED).map(change => nameOf(change, known))
  const more = changes.length - names.length
  return more > 0 ? known.t('history.namesAndMore', { names: names.join(', '), count: more }) : names.join(', ')
}

/** One item's fields, each with what it was and what it became. */
function editInWords(change: ItemChange, { t, lang, item }: Known): string {
  const { before, after } = change
  const all = { ...item(change.id), ...before }
  const parts: string[] = []
  const was = { thousandths: all.thousandths ?? ONE, unit: all.unit ?? '' }
  const became = { ...was, ...pickAmount(after) }
  if (was.thousandths !== became.thousandths || was.unit !== became.unit) {
    const amount = (it: typeof was) => formatAmount(it.thousandths, it.unit, lang)
    parts.push(t('history.field.amount', { before: amount(was), after: amount(became) }))
  }
  for (const field of ['type', 'shop', 'note'] as const) {
    const [from, to] = [before?.[field], after?.[field]]
    if (to === undefined || from === to) continue
    const none = t('history.field.none')
    parts.push(t(`history.field.${field}`, { before: from || none, after: to || none }))
  }
  if (after?.doneAt !== undefined && before?.doneAt !== after.doneAt) {
    parts.push(t(after.doneAt === null ? 'history.field.open' : 'history.field.done'))
  }
  return t('history.edited', { name: all.type ?? t('history.someItem'), what: parts.join('; ') })
}

const pickAmount = (content: Partial<ItemContent> | null) => ({
  ...(content?.thousandths !== undefined && { thousandths: content.thousandths }),
  ...(content?.unit !== undefined && { unit: content.unit })
})

/** A member who changes their own membership joins or leaves. Any other change is the owner's. */
function memberInWords({ detail: { member }, accountId }: HistoryEntry, { t }: Known): string {
  if (!member) return t('history.nothing')
  const { id, name, after } = member
  if (id === Math.abs(accountId)) return t(after === null ? 'history.left' : 'history.joined')
  return t(`history.member.${after ?? 'none'}`, { name: name ? isolated(name) : t('history.deletedMember') })
}
