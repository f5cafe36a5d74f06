import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { inHistoryTurn } from '../../../http/request/history-concurrency.ts'
import { languageOf, translateFor } from '../../../http/request/language.ts'
import { pageKey, refuseForm } from '../../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../../http/response/respond.ts'
import { suffices } from '../../../lists/access.ts'
import type { History } from '../../../lists/history/service.ts'
import { parseId } from '../../../lists/ids.ts'
import { formatAmount, formatQuantity, stepOf } from '../../../lists/items/quantity.ts'
import { entryForm } from '../../../lists/items/schema.ts'
import type { Carts, FoundItem, Item } from '../../../lists/items/service.ts'
import { hashesIn } from '../../../lists/pictures/hashes.ts'
import { newKey } from '../../../shared/crypto.ts'
import { notFound } from '../../../shared/errors.ts'
import { type AnyForm, type RawForm, typed } from '../../../shared/form-schema.ts'
import { respondRemoved } from '../presenters/removed-items.ts'

type FieldName = keyof typeof entryForm.fields

/** The item's form. `seen_…` is what a field showed at first, `pick_…` which value was chosen after a conflict. */
const sentForm: AnyForm = {
  fields: entryForm.fields,
  hidden: [
    ...entryForm.hidden,
    ...Object.values(entryForm.fields).flatMap(({ name }) => [`seen_${name}`, `pick_${name}`])
  ]
}

/** A field that two people changed, with both values as they are shown. */
interface Choice {
  field: FieldName
  theirs: string
  yours: string
}

/** The page that edits one item. Only changed fields are saved, so others' changes of the rest stay. */
export function itemPage(
  pages: FastifyInstance,
  { carts, history, hasPictures }: { carts: Carts; history: History; hasPictures: boolean }
): void {
  /** An item as its form has it, by the names of the fields. */
  const valuesOf = (request: FastifyRequest, item: Item): Record<string, string> => ({
    [entryForm.fields.type.name]: item.type,
    [entryForm.fields.thousandths.name]: formatQuantity(item.thousandths, languageOf(request)),
    [entryForm.fields.unit.name]: item.unit,
    [entryForm.fields.shop.name]: item.shop,
    [entryForm.fields.note.name]: item.note
  })

  interface Shown {
    item: FoundItem
    /** What is in the fields. */
    form: Record<string, string>
    /** What the fields showed at first. By default, the item's present values. */
    seen?: Record<string, string>
    choices: Choice[]
  }

  const show = async (
    request: FastifyRequest,
    reply: FastifyReply,
    { item, form, seen, choices }: Shown,
    wrong: Wrong
  ) => {
    const writers = item.isShared
      ? await inHistoryTurn(request, () => history.writersOf(request.db, request.list, item))
      : undefined
    return reply.page('items/item', {
      base: request.list.base,
      item,
      fields: entryForm.fields,
      seen: seen ?? valuesOf(request, item),
      form,
      choices: choices.map(choice => ({
        ...choice,
        name: entryForm.fields[choice.field].name,
        label: entryForm.fields[choice.field].label,
        who: writers?.others[choice.field]
      })),
      writers,
      mayWrite: suffices(request.list.role, 'writer'),
      photos: hashesIn(item.pictures),
      hasPictures,
      operation: newKey(),
      step: stepOf(item.unit),
      amount: formatAmount(item.thousandths, item.unit, languageOf(request)),
      ...wrong
    })
  }

  const find = async (request: FastifyRequest): Promise<FoundItem | undefined> => {
    const id = idIn(request)
    return id === undefined ? undefined : carts.find(request.db, request.list, id)
  }
  const itemRemoved = (request: FastifyRequest, reply: FastifyReply) =>
    respondRemoved(
      history,
      request,
      reply,
      [idIn(request) ?? 0],
      request.method === 'POST' ? { status: 'done', found: false } : undefined
    )

  // What was typed before a login is in the query, as far as there was room for it.
  pages.get<{ Querystring: RawForm }>('/artigo/:item', async (request, reply) => {
    const item = await find(request)
    if (!item) {
      // A list that is still on a screen may lead to what somebody removed since. Any other address has never been a page.
      const id = idIn(request)
      const removal =
        id === undefined
          ? undefined
          : await inHistoryTurn(request, () => history.removalOf(request.db, request.list, [id]))
      if (!removal) throw notFound()
      return itemRemoved(request, reply)
    }
    const now = valuesOf(request, item)
    const was = Object.fromEntries(Object.entries(now).map(([name, value]) => [`seen_${name}`, value]))
    const kept = { ...now, ...was, ...request.query }
    return show(request, reply, { item, form: entryForm.typed(kept), seen: seenOf(kept), choices: [] }, nothingWrong)
  })

  pages.post(
    '/artigo/:item',
    { config: { form: sentForm, page: `${pages.prefix}/artigo/:item`, idempotencyKey: keyOfEdit } },
    async (request, reply) => {
      const { list } = request
      const fields = fieldsOf(request)
      const form = entryForm.typed(fields)
      const checked = entryForm.check(fields)
      const pageWith = (shown: Shown) => ({ page: (wrong: Wrong) => show(request, reply, shown, wrong) })
      if (!checked.ok) {
        const item = await find(request)
        if (!item) return itemRemoved(request, reply)
        return respond(request, reply, {
          ...{ status: 400, error: 'invalid', errors: checked.errors },
          ...pageWith({ item, form, seen: seenOf(fields), choices: [] })
        })
      }
      const id = idIn(request)
      if (id === undefined) throw notFound()

      const before = entryForm.check(seenOf(fields))
      const changed = findChangedFields(fields)
      if (changed.length === 0) {
        return respond(request, reply, {
          goTo: `${list.base}/`,
          flash: { kind: 'info', key: 'flash.unchanged', params: { type: checked.value.type } },
          json: { status: 'done', message: translateFor(request)('flash.unchanged', { type: checked.value.type }) }
        })
      }
      const edits = Object.fromEntries(
        changed.map(name => [name, { value: checked.value[name], ...(before.ok ? { seen: before.value[name] } : {}) }])
      )
      const result = await carts.edit(request.db, list, id, edits, keyOfEdit(request))
      if (result.status === 'notThere') return itemRemoved(request, reply)
      if (result.status === 'reused') {
        const item = await find(request)
        if (!item) return itemRemoved(request, reply)
        return refuseForm(request, reply, 'reused', pageWith({ item, form, seen: seenOf(fields), choices: [] }))
      }
      if (result.status === 'conflict') {
        const { item } = result
        if (!item) return itemRemoved(request, reply)
        const theirs = valuesOf(request, item)
        const choices = result.conflicts.map(({ field }) => {
          const name = entryForm.fields[field as FieldName].name
          return { field: field as FieldName, theirs: theirs[name] ?? '', yours: form[name] ?? '' }
        })
        // All other fields show the item as it is now, or the next save would put their old values back.
        const yours = Object.fromEntries(choices.map(({ field, yours }) => [entryForm.fields[field].name, yours]))
        return refuseForm(request, reply, 'conflict', pageWith({ item, form: { ...theirs, ...yours }, choices }))
      }
      if (!('listId' in result)) {
        if (result.status === 'noList') throw notFound()
        throw new Error(`the form was checked, and its item came to ${result.status}`)
      }
      return respond(request, reply, {
        goTo: `${list.base}/`,
        flash: {
          kind: 'success',
          key: 'flash.edited',
          params: { type: result.item?.type ?? checked.value.type },
          undo: { path: `${list.base}/anular`, version: result.version }
        },
        json: { status: result.status, version: result.version }
      })
    }
  )
}

const idIn = ({ params }: FastifyRequest): number | undefined => parseId((params as { item: string }).item)

/** The fields that the user changed, and did not give up after a conflict. None if the form is invalid. */
function findChangedFields(fields: RawForm): FieldName[] {
  const [before, after] = [entryForm.check(seenOf(fields)), entryForm.check(fields)]
  if (!after.ok) return []
  return (Object.keys(entryForm.fields) as FieldName[]).filter(name => {
    if (typed(fields, `pick_${entryForm.fields[name].name}`) === 'theirs') return false
    return !before.ok || before.value[name] !== after.value[name]
  })
}

function keyOfEdit(request: FastifyRequest): string | undefined {
  const fields = fieldsOf(request)
  const checked = entryForm.check(fields)
  if (!checked.ok) return undefined
  return pageKey(fields, 'edit', idIn(request) ?? 0, ...findChangedFields(fields).map(name => checked.value[name]))
}

/** The values that were on the page, under the names of the fields. */
const seenOf = (fields: RawForm): Record<string, string> =>
  Object.fromEntries(Object.values(entryForm.fields).map(({ name }) => [name, typed(fields, `seen_${name}`)]))
