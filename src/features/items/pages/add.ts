import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { sentJson, translateFor } from '../../../http/request/language.ts'
import { isFromOutbox, operationOf, refuseForm } from '../../../http/response/form-actions.ts'
import { respond, type Wrong } from '../../../http/response/respond.ts'
import { entryForm, quickForm } from '../../../lists/items/schema.ts'
import type { Carts } from '../../../lists/items/service.ts'
import { readEntries } from '../../../lists/quick-entry/entries.ts'
import { mayNameShop } from '../../../lists/quick-entry/shops.ts'
import type { Shops } from '../../../lists/shops/service.ts'
import { newKey } from '../../../shared/crypto.ts'
import { type AnyForm, type FieldErrors, typed } from '../../../shared/form-schema.ts'
import { saveTicks } from '../forms/checkboxes.ts'
import { errorIn, itemsIn } from '../forms/entry-text.ts'
import { addressOf, filterIn } from '../forms/filter.ts'
import { ticksAfterLogin } from '../forms/row-forms.ts'
import { type HowAdded, tellAdded } from '../presenters/add-response.ts'
import { type ShowList, type Typed, typedIn } from '../presenters/list-html.ts'
import type { ListJson } from '../presenters/list-json.ts'

/**
 * The two forms that add items: lines of text, or one item in fields. Without scripts the rows' checkboxes come along. If
 * the session has ended, the ticks and the text are carried through the login.
 */
const addForms: AnyForm = {
  fields: { ...quickForm.fields, ...entryForm.fields },
  hidden: ['operation', 'merge'],
  repeated: ['boxes', 'was', 'done', 'loja'],
  afterLogin: raw => ({
    ...ticksAfterLogin(raw),
    ...(typeof raw.loja === 'string' && { typed: [{ name: 'loja', value: raw.loja }] })
  })
}

interface Parts {
  carts: Carts
  shops: Pick<Shops, 'known'>
  json: ListJson
  show: ShowList
}

/** Items to add, as a form has them. */
interface Addition extends HowAdded {
  merge: boolean
}

/** Adds items to a list. A refused form comes back on its page, with what was typed. */
export function addItems(pages: FastifyInstance, { carts, shops, json, show }: Parts): void {
  const options = {
    compress: false,
    prefixTrailingSlash: 'slash',
    config: { form: addForms, page: `${pages.prefix}/`, idempotencyKey: operationOf }
  } as const

  pages.post('/', options, async (request, reply) => {
    const fields = fieldsOf(request)
    const [hasEntry, hasName] = [quickForm.fields.entry, entryForm.fields.type].map(
      ({ name }) => typed(fields, name) !== ''
    )
    const saved = fields.boxes === undefined ? undefined : await saveTicks(carts, request)
    // The Enter key on a checkbox presses the form's first button, which is this one.
    if (saved && 'message' in saved && !hasEntry && !hasName) {
      return respond(request, reply, {
        goTo: pageOf(request),
        flash: { kind: 'success', ...saved.message }
      })
    }
    const isQuick = hasEntry || (fields.entry !== undefined && !hasName)
    return isQuick ? addQuick(request, reply) : addOne(request, reply)
  })

  /** New items are on the first page, so that one opens next, with the same shop filter. */
  const pageOf = (request: FastifyRequest) =>
    addressOf(request.list, { page: 1, shop: filterIn(fieldsOf(request)).shop })

  const refusePage = (request: FastifyRequest, reply: FastifyReply, was: Typed) => ({
    json: { operation: was.form.operation },
    page: (wrong: Wrong) => show(request, reply, was, wrong)
  })
  const refuseFields = (request: FastifyRequest, reply: FastifyReply, isQuick: boolean, errors: FieldErrors) =>
    respond(request, reply, {
      ...{ status: 400, error: 'invalid', errors },
      ...refusePage(request, reply, typedIn(fieldsOf(request), isQuick))
    })

  const addOne = async (request: FastifyRequest, reply: FastifyReply) => {
    const fields = fieldsOf(request)
    const checked = entryForm.check(fields)
    if (!checked.ok) return refuseFields(request, reply, false, checked.errors)
    // Pages ask for merging. Programs that send only the guide's fields get a row for each addition.
    const merge = typed(fields, 'merge') === '1' || fields.boxes !== undefined
    return add(request, reply, { items: [checked.value], merge, isQuick: false, left: [], others: [] })
  }

  /** Reads the lines. The account's shops are fetched only if the text may name one, as in `pão no Lidl`. */
  const readQuick = async ({ db, list }: FastifyRequest, text: string) => {
    const read = readEntries(text)
    const needsShops = read.ok
      ? mayNameShop.test(text)
      : read.errors.some(({ error }) => error.key === 'quick.onlyShop')
    return needsShops ? readEntries(text, { shops: await shops.known(db, list.actorId) }) : read
  }

  const addQuick = async (request: FastifyRequest, reply: FastifyReply) => {
    const fields = fieldsOf(request)
    const read = await readQuick(request, typed(fields, 'entry'))
    if (!read.ok) {
      return refuseFields(request, reply, true, { entry: errorIn(read.errors, translateFor(request)) })
    }
    const items = itemsIn(read)
    // Without scripts a page of an earlier release sends both of its forms.
    if (typed(fields, entryForm.fields.type.name) !== '') {
      const checked = entryForm.check(fields)
      if (!checked.ok) return refuseFields(request, reply, false, checked.errors)
      items.push(checked.value)
    }
    return add(request, reply, { items, merge: true, isQuick: true, left: read.left, others: read.others })
  }

  const add = async (request: FastifyRequest, reply: FastifyReply, { merge, ...how }: Addition) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const { shop } = filterIn(fields)
    // A person is told that an item is already there; for a program its quantity is increased.
    const isWritten = merge && !sentJson(request)
    const asked = { key: operationOf(request), merge, isWritten, shop, alwaysUsesKey: isFromOutbox(request) }
    const result = await carts.addWritten(db, list, how.items, asked)
    if (!('items' in result || 'again' in result)) {
      const was = typedIn(fields, how.isQuick)
      if (result.status === 'reused') {
        // The browser kept an old page. What is on it now has not been added, and needs a key of its own.
        was.form.operation = newKey()
        return refuseForm(request, reply, 'reused', { ...refusePage(request, reply, was), key: 'operation.reused' })
      }
      return refuseForm(request, reply, result.status, {
        ...refusePage(request, reply, was),
        field: (how.isQuick ? quickForm.fields.entry : entryForm.fields.type).name
      })
    }
    return respond(request, reply, {
      goTo: pageOf(request),
      ...tellAdded(request, json, result, { ...how, shop })
    })
  }
}
