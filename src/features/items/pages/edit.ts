import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../../config/config.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { runWithHistoryReadLimit } from '../../../http/request/history-concurrency.ts'
import { getRequestLanguage, getRequestTranslator, wantsJson } from '../../../http/request/language.ts'
import { sendConfirmation } from '../../../http/response/confirmation.ts'
import { rejectAction, rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRejection } from '../../../http/response/respond.ts'
import { translateMessage } from '../../../i18n/translator.ts'
import { hasRole } from '../../../lists/access.ts'
import type { HistoryService } from '../../../lists/history/service.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import type { Item, ItemService, ItemWithSharedFlag } from '../../../lists/items/service.ts'
import { getAisleId, toUnchangedAisleInput } from '../../../model/aisles/item-aisle.ts'
import { formatAmountLabel, getQuantityStep } from '../../../model/amounts/quantity.ts'
import { getShownQuantity } from '../../../model/amounts/whole-pieces.ts'
import { readAmountEntries, toAmountEntryValues } from '../../../model/items/amount-fields.ts'
import {
  buildRecordFromItemFields,
  formatItemFieldValue,
  getItemFieldSpec,
  type ItemFieldKey,
  type ItemFieldValue,
  toItemFormValue
} from '../../../model/items/fields.ts'
import { parsePictureHashes } from '../../../model/items/picture-hashes.ts'
import { itemFieldsForm, readItemInputs } from '../../../model/items/schema.ts'
import { resolveShopChoices } from '../../../model/items/shop-fields.ts'
import { decodeRow } from '../../../model/row/columns.ts'
import { findSnoozeEnd, isUrgent } from '../../../model/row/timing.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { notFoundError } from '../../../shared/errors.ts'
import { type FieldErrors, type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { getFirstName } from '../../../shared/text.ts'
import {
  editForm,
  findChangedFields,
  getEditIdempotencyKey,
  getSeenValues,
  hasSeenValue,
  parseItemIdParam,
  pickAmountEntryValues,
  readSeenAisleId,
  toSeenFields,
  withBothPriceFields
} from '../forms/edit-form.ts'
import { parsePageAndShopFilter } from '../forms/filter.ts'
import { isNewRate, resolvePriceChoice } from '../forms/price-choice.ts'
import { readItemFormValues } from '../forms/price-input.ts'
import { readSeen } from '../forms/seen.ts'
import { buildEditConfirmation } from '../presenters/edit-response.ts'
import { presentItemInputs } from '../presenters/item-inputs.ts'
import { confirmOvertaken } from '../presenters/overtaken.ts'
import { describeRemoval, findRemoval, respondItemsAlreadyRemoved } from '../presenters/removed-items.ts'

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
  const toFormValues = (request: FastifyRequest, item: Item): Record<string, string> => ({
    ...buildRecordFromItemFields((key, { form }) => [
      form.field,
      toItemFormValue(key, item[key], getRequestLanguage(request))
    ]),
    note: decodeRow(item).note,
    aisle: toUnchangedAisleInput(item.aisle),
    aisle_id: getAisleId(item.aisle)
  })

  const toAmountValues = (request: FastifyRequest, item: Item) =>
    toAmountEntryValues(decodeRow(item), getRequestLanguage(request))

  interface EditPageState {
    item: ItemWithSharedFlag
    /** The current contents of the fields. */
    form: Record<string, string>
    /** The initial contents of the fields. Defaults to the item's current values. */
    seen?: Record<string, string>
    choices: FieldConflict[]
    /** The fields that say which state of the item the form is about. By default, it is the current one. */
    state?: RawFormValues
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
      const label = getRequestTranslator(request)(field === 'name' ? 'label.name' : getItemFieldSpec(field).shortLabel)
      const author = authors?.others[field]
      const seen = field === 'aisle' ? getAisleId(item.aisle) : savedValues[name]
      return { name, label, theirs, yours, seen, who: author && getFirstName(author) }
    })
  }

  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    { item, form, seen = toFormValues(request, item), choices, state = {} }: EditPageState,
    formErrors: FormErrors
  ) => {
    const writers = await findAuthors(request, item)
    const { shop: viewedShop } = parsePageAndShopFilter(request.query)
    return reply.page('items/item', {
      timing: {
        shown: await itemService.getVersion(request.db, request.list),
        isUrgent: isUrgent(item),
        snoozeEnd: findSnoozeEnd(item, Date.now(), viewedShop),
        viewedShop
      },
      base: request.list.base,
      item,
      seen,
      state: { shown: parseListVersion(state.shown) ?? item.version, seen: rawValue(state, 'seen') },
      ...(await presentItemInputs(itemService, request, { ...form, ...toSeenFields(seen) }, formErrors, {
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
      amount: formatAmountLabel(getShownQuantity(item), item.unit, getRequestLanguage(request)),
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

  /** Keeps the edit of a removed item, and offers to bring the item back with it. */
  const offerRestore = async (request: FastifyRequest, reply: FastifyReply) => {
    const fields = getFormBody(request)
    const id = parseItemIdParam(request) ?? 0
    const mayRestore = fields.shown !== undefined && fields.restore === undefined
    const removal = mayRestore ? await findRemoval(historyService, request, [id]) : undefined
    if (!removal || removal.isMove) return respondItemRemoved(request, reply)
    const t = getRequestTranslator(request)
    const reason = translateMessage(t, describeRemoval(removal, 1))
    const json = { status: 'applied', found: false, removedBy: removal.version, mayRestore: true } as const
    if (wantsJson(request))
      return sendConfirmation(reply, { message: describeRemoval(removal, 1), json: message => ({ ...json, message }) })
    const names = [
      ...Object.values(editForm.fields).map(({ name }) => name),
      ...editForm.hidden,
      ...(editForm.repeated ?? [])
    ]
    const submitted = resolvePriceChoice(resolveShopChoices(fields), getRequestLanguage(request))
    return reply.status(409).page('items/restore', {
      base: request.list.base,
      id,
      name: removal.name,
      reason,
      changes: findChangedFields(submitted).map(key => ({
        label: t(getItemFieldSpec(key).shortLabel),
        value: key === 'aisle' ? '' : rawValue(submitted, itemFieldsForm.fields[key].name)
      })),
      inputs: names.flatMap(name => [fields[name] ?? []].flat().map(value => ({ name, value })))
    })
  }

  // Input from before a login arrives in the query string, as far as it fitted.
  scope.get<{ Querystring: RawFormValues }>('/artigo/:item', async (request, reply) => {
    const item = await findItem(request)
    if (!item) {
      // A list that is still on a screen may link to an item that has been removed since. Any other id gets a 404.
      const id = parseItemIdParam(request)
      const removal = id === undefined ? undefined : await findRemoval(historyService, request, [id])
      if (!removal) throw notFoundError()
      return respondItemRemoved(request, reply)
    }
    const currentValues = toFormValues(request, item)
    const seenFields = toSeenFields(currentValues)
    const values = {
      ...currentValues,
      ...seenFields,
      ...toAmountValues(request, item),
      ...resolveShopChoices(request.query)
    }
    return renderPage(
      request,
      reply,
      {
        item,
        form: { ...readItemInputs(values), ...pickAmountEntryValues(values) },
        seen: getSeenValues(values),
        state: request.query,
        choices: []
      },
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
      const form = { ...readItemInputs(getFormBody(request)), ...pickAmountEntryValues(submitted) }
      const seen = getSeenValues(submitted)
      const checked = itemFieldsForm.check(fields)
      const pageWith = (state: EditPageState) => ({
        page: (formErrors: FormErrors) => renderPage(request, reply, state, formErrors)
      })
      const rejectFields = async (errors: FieldErrors) => {
        const item = await findItem(request)
        if (!item) return offerRestore(request, reply)
        return sendRejection(reply, {
          status: 400,
          error: 'invalid',
          errors,
          ...pageWith({ item, form, seen, choices: [], state: submitted })
        })
      }
      const { edits: amounts, errors } = readAmountEntries(fields)
      if (!checked.ok) return rejectFields({ ...checked.errors, ...errors })
      if (Object.keys(errors).length > 0) return rejectFields(errors)
      const id = parseItemIdParam(request)
      if (id === undefined) throw notFoundError()

      const before = itemFieldsForm.check(getSeenValues(fields))
      const changed = findChangedFields(fields)
      if (changed.length + amounts.length === 0 && !currency) {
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
      const result = await itemService.edit(
        request.db,
        list,
        id,
        { ...edits, ...(amounts.length > 0 && { amounts: { value: amounts } }) },
        getEditIdempotencyKey(request, fields),
        {
          currency,
          seenAisleId: readSeenAisleId(fields),
          isRate: isNewRate(submitted),
          isEntered: true,
          seen: readSeen(submitted),
          restores: submitted.restore !== undefined
        }
      )
      switch (result.status) {
        case 'applied':
        case 'replayed': {
          const overtaken = confirmOvertaken(request, result)
          if (overtaken) return sendConfirmation(reply, overtaken)
          const name = result.item?.name ?? checked.value.name
          const aisle = changed.includes('aisle')
            ? {
                id: checked.value.aisle,
                isOnlyEdit: changed.length === 1,
                names: await itemService.getAisleNames(request.db, list)
              }
            : undefined
          return sendConfirmation(reply, buildEditConfirmation(request, result, name, aisle))
        }
        case 'otherCurrency':
          return rejectFields({ price: { key: 'currency.otherThan', params: { currency: result.currency } } })
        case 'notFound':
          return offerRestore(request, reply)
        case 'outdated': {
          const params = { type: result.name }
          return rejectAction(reply, 'overtaken', { redirectTo: `${list.base}/`, key: 'outdated.item', params })
        }
        case 'keyReused': {
          const item = await findItem(request)
          if (!item) return respondItemRemoved(request, reply)
          return rejectForm(reply, 'keyReused', pageWith({ item, form, seen, choices: [], state: submitted }))
        }
        case 'conflict': {
          const { item } = result
          if (!item) return respondItemRemoved(request, reply)
          const savedValues = toFormValues(request, item)
          const aisleNames = await itemService.getAisleNames(request.db, list)
          const choices = result.conflicts.map(conflict => {
            const field = conflict.field as ItemFieldKey
            const format = (value: ItemFieldValue) =>
              formatItemFieldValue(field, value, getRequestLanguage(request), aisleNames)
            if (field === 'note') return { field, theirs: String(conflict.theirs), yours: String(conflict.yours) }
            return { field, theirs: format(item[field]), yours: format(checked.value[field]) }
          })
          // All other fields show the item as it is now, or the next save would put their old values back.
          const yours = Object.fromEntries(
            choices.map(({ field }) => itemFieldsForm.fields[field]).map(({ name }) => [name, rawValue(fields, name)])
          )
          // The price input shows a shelf price only in the absence of a price.
          if (yours.shelf_price) yours.price = ''
          return rejectForm(reply, 'conflict', {
            ...pageWith({ item, form: { ...savedValues, ...toAmountValues(request, item), ...yours }, choices }),
            ...(wantsJson(request) && { json: { conflicts: await toConflictsJson(request, item, choices) } })
          })
        }
        default:
          return rejectAction(reply, result.status, { redirectTo: `${list.base}/` })
      }
    }
  )
}
