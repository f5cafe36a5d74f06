import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../../config/config.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { runWithHistoryReadLimit } from '../../../http/request/history-concurrency.ts'
import { getRequestLanguage, getRequestTranslator, wantsJson } from '../../../http/request/language.ts'
import { sendConfirmation } from '../../../http/response/confirmation.ts'
import { formIdempotencyKey, rejectAction, rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRejection } from '../../../http/response/respond.ts'
import { hasRole } from '../../../lists/access.ts'
import { formatQuantityWithUnit, getQuantityStep } from '../../../lists/amounts/quantity.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import {
  buildRecordFromItemFields,
  formatItemFieldValue,
  getItemFieldSpec,
  ITEM_FIELD_KEYS,
  type ItemFieldKey,
  type ItemFieldValue,
  toItemFormValue
} from '../../../lists/items/fields.ts'
import { itemFieldsForm, parseItemForm, readItemInputs } from '../../../lists/items/schema.ts'
import type { Item, ItemService, ItemWithSharedFlag } from '../../../lists/items/service.ts'
import {
  getShopChoiceInputs,
  resolveShopChoices,
  SEEN_SHOPS_FIELD,
  SHOP_CHOICE_FIELD
} from '../../../lists/items/shop-fields.ts'
import { parsePictureHashes } from '../../../lists/pictures/hashes.ts'
import { hasBasisChoice } from '../../../lists/prices/basis.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { notFoundError } from '../../../shared/errors.ts'
import { type AnyFormDefinition, type FieldErrors, type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { getFirstName } from '../../../shared/text.ts'
import { PRICE_KEYS, resolvePriceChoice } from '../forms/price-choice.ts'
import { readItemFormValues } from '../forms/price-input.ts'
import { buildEditConfirmation } from '../presenters/edit-response.ts'
import { presentItemInputs } from '../presenters/item-inputs.ts'
import { respondItemsAlreadyRemoved } from '../presenters/removed-items.ts'

/** The item's edit form. `seen_…` holds a field's initial value, and `pick_…` the value chosen after a conflict. */
const editForm: AnyFormDefinition = {
  fields: itemFieldsForm.fields,
  hidden: [
    ...itemFieldsForm.hidden,
    SEEN_SHOPS_FIELD,
    ...Object.values(itemFieldsForm.fields).flatMap(({ name }) => [`seen_${name}`, `pick_${name}`])
  ],
  repeated: [SHOP_CHOICE_FIELD],
  afterLogin: raw => ({ inputs: getShopChoiceInputs(raw) })
}

/** A field that two users changed concurrently, with both values formatted for display. */
interface FieldConflict {
  field: ItemFieldKey
  theirs: string
  yours: string
}

/**
 * Registers the page that edits one item. Only changed fields are saved, so other users' changes to the rest are
 * preserved.
 */
export function registerEditItemRoutes(
  scope: FastifyInstance,
  { itemService, historyService, config }: { itemService: ItemService; historyService: HistoryService; config: Config }
): void {
  /** Returns an item's values as form inputs, keyed by field name. */
  const toFormValues = (request: FastifyRequest, item: Item): Record<string, string> =>
    buildRecordFromItemFields((key, { form }) => [
      form.field,
      toItemFormValue(key, item[key], getRequestLanguage(request))
    ])

  interface EditPageState {
    item: ItemWithSharedFlag
    /** The current contents of the fields. */
    form: Record<string, string>
    /** The initial contents of the fields. Defaults to the item's current values. */
    seen?: Record<string, string>
    choices: FieldConflict[]
  }

  const findAuthors = async (request: FastifyRequest, item: ItemWithSharedFlag) =>
    item.isShared
      ? runWithHistoryReadLimit(request, () => historyService.findItemAuthors(request.db, request.list, item))
      : undefined

  /** Describes conflicts for the list's script. `seen` is what it must send to overwrite the other user's value. */
  const toConflictsJson = async (
    request: FastifyRequest,
    item: ItemWithSharedFlag,
    choices: readonly FieldConflict[]
  ) => {
    const [authors, savedValues] = [await findAuthors(request, item), toFormValues(request, item)]
    return choices.map(({ field, theirs, yours }) => {
      const { name } = itemFieldsForm.fields[field]
      const label = getRequestTranslator(request)(field === 'name' ? 'label.name' : getItemFieldSpec(field).columnTitle)
      const author = authors?.others[field]
      return { name, label, theirs, yours, seen: savedValues[name], who: author && getFirstName(author) }
    })
  }

  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    { item, form, seen = toFormValues(request, item), choices }: EditPageState,
    formErrors: FormErrors
  ) => {
    const writers = await findAuthors(request, item)
    const [chosen] = await itemService.findPriceBases(
      request.db,
      request.list,
      item.price === null && hasBasisChoice(item) ? [item] : []
    )
    return reply.page('items/item', {
      base: request.list.base,
      item,
      seen,
      ...(await presentItemInputs(itemService, request, { ...form, ...toSeenFields(seen) }, formErrors, {
        chosenBasis: chosen?.basis,
        conflicts: choices.map(({ field }) => itemFieldsForm.fields[field].name)
      })),
      choices: choices.map(choice => ({
        ...choice,
        name: itemFieldsForm.fields[choice.field].name,
        label: itemFieldsForm.fields[choice.field].label,
        who: writers?.others[choice.field]
      })),
      writers,
      mayWrite: hasRole(request.list.role, 'writer'),
      photos: parsePictureHashes(item.pictures),
      hasPictures: config.files !== undefined,
      operation: generateRandomId(),
      step: getQuantityStep(item.unit),
      amount: formatQuantityWithUnit(item.thousandths, item.unit, getRequestLanguage(request)),
      ...formErrors
    })
  }

  const findItem = async (request: FastifyRequest): Promise<ItemWithSharedFlag | undefined> => {
    const id = parseItemIdParam(request)
    return id === undefined ? undefined : itemService.find(request.db, request.list, id)
  }
  const respondItemRemoved = (request: FastifyRequest, reply: FastifyReply) =>
    respondItemsAlreadyRemoved(
      historyService,
      request,
      reply,
      [parseItemIdParam(request) ?? 0],
      request.method === 'POST' ? { status: 'applied', found: false } : undefined
    )

  // Input from before a login arrives in the query string, as far as it fitted.
  scope.get<{ Querystring: RawFormValues }>('/artigo/:item', async (request, reply) => {
    const item = await findItem(request)
    if (!item) {
      // A list that is still on a screen may link to an item that has been removed since. Any other id gets a 404.
      const id = parseItemIdParam(request)
      const removal =
        id === undefined
          ? undefined
          : await runWithHistoryReadLimit(request, () => historyService.findRemoval(request.db, request.list, [id]))
      if (!removal) throw notFoundError()
      return respondItemRemoved(request, reply)
    }
    const currentValues = toFormValues(request, item)
    const seenFields = toSeenFields(currentValues)
    const values = { ...currentValues, ...seenFields, ...resolveShopChoices(request.query) }
    return renderPage(
      request,
      reply,
      { item, form: readItemInputs(values), seen: getSeenValues(values), choices: [] },
      NO_ERRORS
    )
  })

  scope.post(
    '/artigo/:item',
    { config: { form: editForm, page: `${scope.prefix}/artigo/:item`, idempotencyKey: getEditIdempotencyKey } },
    async (request, reply) => {
      const { list } = request
      const { fields: submitted, currency } = await readItemFormValues(request, itemService)
      const fields = resolvePriceChoice(submitted, getRequestLanguage(request))
      const form = readItemInputs(getFormBody(request))
      const seen = getSeenValues(submitted)
      const checked = itemFieldsForm.check(fields)
      const pageWith = (state: EditPageState) => ({
        page: (formErrors: FormErrors) => renderPage(request, reply, state, formErrors)
      })
      const rejectFields = async (errors: FieldErrors) => {
        const item = await findItem(request)
        if (!item) return respondItemRemoved(request, reply)
        return sendRejection(reply, {
          status: 400,
          error: 'invalid',
          errors,
          ...pageWith({ item, form, seen, choices: [] })
        })
      }
      if (!checked.ok) return rejectFields(checked.errors)
      const id = parseItemIdParam(request)
      if (id === undefined) throw notFoundError()

      const before = itemFieldsForm.check(getSeenValues(fields))
      const changed = findChangedFields(fields)
      if (changed.length === 0 && !currency) {
        return sendConfirmation(reply, {
          message: { key: 'flash.unchanged', params: { type: checked.value.name } },
          json: message => ({ status: 'applied', message })
        })
      }
      const edits = Object.fromEntries(
        withBothPriceFields(changed, fields).map(name => {
          const isSeen = before.ok && hasSeenValue(fields, name)
          return [name, { value: checked.value[name], ...(isSeen && { seen: before.value[name] }) }]
        })
      )
      const result = await itemService.edit(request.db, list, id, edits, getEditIdempotencyKey(request, fields), {
        currency
      })
      switch (result.status) {
        case 'applied':
        case 'replayed': {
          const name = result.item?.name ?? checked.value.name
          const correctedAisle = changed.join() === 'aisle' ? checked.value.aisle : undefined
          return sendConfirmation(reply, buildEditConfirmation(request, result, name, correctedAisle))
        }
        case 'otherCurrency':
          return rejectFields({ price: { key: 'currency.otherThan', params: { currency: result.currency } } })
        case 'notFound':
          return respondItemRemoved(request, reply)
        case 'keyReused': {
          const item = await findItem(request)
          if (!item) return respondItemRemoved(request, reply)
          return rejectForm(reply, 'keyReused', pageWith({ item, form, seen, choices: [] }))
        }
        case 'conflict': {
          const { item } = result
          if (!item) return respondItemRemoved(request, reply)
          const savedValues = toFormValues(request, item)
          const choices = result.conflicts.map(conflict => {
            const field = conflict.field as ItemFieldKey
            const format = (value: ItemFieldValue) => formatItemFieldValue(field, value, getRequestLanguage(request))
            return { field, theirs: format(item[field]), yours: format(checked.value[field]) }
          })
          // All other fields show the item as it is now, or the next save would put their old values back.
          const yours = Object.fromEntries(
            choices.map(({ field }) => itemFieldsForm.fields[field]).map(({ name }) => [name, rawValue(fields, name)])
          )
          // The price input shows a shelf price only in the absence of a price.
          if (yours.shelf_price) yours.price = ''
          return rejectForm(reply, 'conflict', {
            ...pageWith({ item, form: { ...savedValues, ...yours }, choices }),
            ...(wantsJson(request) && { json: { conflicts: await toConflictsJson(request, item, choices) } })
          })
        }
        default:
          return rejectAction(reply, result.status, { redirectTo: `${list.base}/` })
      }
    }
  )
}

const parseItemIdParam = ({ params }: FastifyRequest): number | undefined =>
  parseNumericId((params as { item: string }).item)

/** Whether the page knew a field's value. A row that was added offline does not know the aisle and price that it gets. */
function hasSeenValue(fields: RawFormValues, key: ItemFieldKey): boolean {
  const name = `seen_${itemFieldsForm.fields[key].name}`
  if (key === 'aisle') return rawValue(fields, name) !== ''
  return !PRICE_KEYS.some(priceKey => priceKey === key) || fields[name] !== undefined
}

/** Adds the other of `price` and `pricePer` if one was changed, so that another user's change of it is a conflict. */
function withBothPriceFields(changed: readonly ItemFieldKey[], fields: RawFormValues): ItemFieldKey[] {
  const pair: ItemFieldKey[] = ['price', 'pricePer']
  if (!pair.some(key => changed.includes(key))) return [...changed]
  const isUnchangedInput = (key: ItemFieldKey) => {
    const { name } = itemFieldsForm.fields[key]
    return fields[name] !== undefined && fields[name] === fields[`seen_${name}`]
  }
  return [...changed, ...pair.filter(isUnchangedInput)]
}

/** Returns the fields that the user changed and did not discard after a conflict. None if the form is invalid. */
function findChangedFields(fields: RawFormValues): ItemFieldKey[] {
  const [before, after] = [itemFieldsForm.check(getSeenValues(fields)), parseItemForm(fields)]
  if (!after.ok) return []
  return ITEM_FIELD_KEYS.filter(name => {
    if (after.value[name] === undefined) return false
    if (rawValue(fields, `pick_${itemFieldsForm.fields[name].name}`) === 'theirs') return false
    return !before.ok || before.value[name] !== after.value[name]
  })
}

function getEditIdempotencyKey(
  request: FastifyRequest,
  fields = resolvePriceChoice(resolveShopChoices(getFormBody(request)), getRequestLanguage(request))
): string | undefined {
  const checked = itemFieldsForm.check(fields)
  if (!checked.ok) return undefined
  return formIdempotencyKey(
    fields,
    'edit',
    parseItemIdParam(request) ?? 0,
    ...findChangedFields(fields).map(name => checked.value[name])
  )
}

const toSeenFields = (values: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`seen_${name}`, value]))

/** Returns the values that the page initially showed, keyed by field name. */
const getSeenValues = (fields: RawFormValues): Record<string, string> =>
  Object.fromEntries(Object.values(itemFieldsForm.fields).map(({ name }) => [name, rawValue(fields, `seen_${name}`)]))
