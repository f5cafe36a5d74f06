import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestTranslator, hasJsonBody, wantsJson } from '../../../http/request/language.ts'
import { getFlashButtons } from '../../../http/response/flash.ts'
import { getRawFormIdempotencyKey, isFromBrowserOutbox, rejectForm } from '../../../http/response/form-actions.ts'
import { type FormErrors, sendRouteOutcome } from '../../../http/response/respond.ts'
import { itemFieldsForm, quickEntryForm } from '../../../lists/items/schema.ts'
import type { ItemService, TypedRequest } from '../../../lists/items/service.ts'
import { getShopChoiceInputs, SHOP_CHOICE_FIELD } from '../../../lists/items/shop-fields.ts'
import { generateRandomId } from '../../../shared/crypto.ts'
import { type AnyFormDefinition, type FieldErrors, rawValue } from '../../../shared/form-schema.ts'
import { findRecipeLink } from '../../../shared/share-target.ts'
import { saveSubmittedTicks } from '../forms/checkboxes.ts'
import { parseChosenItems } from '../forms/chosen-items.ts'
import {
  type EntryTextDeps,
  parseEntryText,
  quickEntryErrorsToFieldError,
  quickEntryToNewItems
} from '../forms/entry-text.ts'
import { buildFilteredListUrl, parsePageAndShopFilter } from '../forms/filter.ts'
import { parseNewItemForm } from '../forms/new-item.ts'
import { readItemFormValues } from '../forms/price-input.ts'
import { encodePreLoginTicks } from '../forms/row-forms.ts'
import { type AddItemsInput, buildAddItemsResponse, hasStatedAmount, MAX_BUTTONS } from '../presenters/add-response.ts'
import type { LegacyListJsonPresenter } from '../presenters/legacy-list-json.ts'
import { type AddItemFormState, getAddItemFormState, type ListPageRenderer } from '../presenters/list-html.ts'

/**
 * The two forms that add items: lines of text, or one item in separate fields. Without scripts the rows' checkboxes are
 * submitted too. If the session has ended, the ticks and the text are carried through the login.
 */
const addForms: AnyFormDefinition = {
  fields: { ...quickEntryForm.fields, ...itemFieldsForm.fields },
  hidden: [...itemFieldsForm.hidden, 'merge', 'chosen'],
  repeated: ['boxes', 'was', 'done', 'loja', SHOP_CHOICE_FIELD],
  afterLogin: raw => ({
    ...encodePreLoginTicks(raw),
    inputs: [...(typeof raw.loja === 'string' ? [{ name: 'loja', value: raw.loja }] : []), ...getShopChoiceInputs(raw)]
  })
}

interface AddItemDeps extends EntryTextDeps {
  legacyListJson: LegacyListJsonPresenter
  renderList: ListPageRenderer
  recipeLinks: boolean
}

type AddResult = NonNullable<Awaited<ReturnType<ItemService['replayTypedAddition']>>>

/** The items to add, as submitted by a form. */
interface AddRequest extends AddItemsInput {
  merge: boolean
  typed?: TypedRequest | undefined
}

/** Registers the route that adds items to a list. A rejected form is rendered again with the submitted values. */
export function registerAddItemRoute(
  scope: FastifyInstance,
  { itemService, shopService, legacyListJson, renderList, recipeLinks }: AddItemDeps
): void {
  const options = {
    compress: false,
    prefixTrailingSlash: 'slash',
    config: { form: addForms, page: `${scope.prefix}/`, idempotencyKey: getRawFormIdempotencyKey }
  } as const

  scope.post('/', options, async (request, reply) => {
    const fields = getFormBody(request)
    const [hasEntry, hasName] = [quickEntryForm.fields.entry, itemFieldsForm.fields.name].map(
      ({ name }) => rawValue(fields, name) !== ''
    )
    const saved = fields.boxes === undefined ? undefined : await saveSubmittedTicks(itemService, request)
    // The Enter key on a checkbox presses the form's first button, which is this one.
    if (saved && 'message' in saved && !hasEntry && !hasName) {
      return sendRouteOutcome(request, reply, {
        redirectTo: getReturnUrl(request),
        flash: { kind: 'success', ...saved.message }
      })
    }
    if (fields.chosen !== undefined) return addChosenItems(request, reply)
    const isQuick = hasEntry || (fields.entry !== undefined && !hasName)
    return isQuick ? addFromText(request, reply) : addFromFields(request, reply)
  })

  /** Returns the URL of the list's first page, where new items appear, with the same shop filter. */
  const getReturnUrl = (request: FastifyRequest) =>
    buildFilteredListUrl(request.list, { page: 1, shop: parsePageAndShopFilter(getFormBody(request)).shop })

  const errorResponse = (request: FastifyRequest, reply: FastifyReply, submitted: AddItemFormState) => ({
    json: { operation: submitted.form.operation },
    page: (formErrors: FormErrors) => renderList(request, reply, submitted, formErrors)
  })
  const rejectFields = (request: FastifyRequest, reply: FastifyReply, isQuick: boolean, errors: FieldErrors) =>
    sendRouteOutcome(request, reply, {
      status: 400,
      error: 'invalid',
      errors,
      ...errorResponse(request, reply, getAddItemFormState(getFormBody(request), isQuick))
    })

  const addFromFields = async (request: FastifyRequest, reply: FastifyReply) => {
    const fields = getFormBody(request)
    const checked = parseNewItemForm(await readItemFormValues(request, itemService))
    if (!checked.ok) return rejectFields(request, reply, false, checked.errors)
    // Pages request merging. API clients that send only the legacy fields get a new row for each addition.
    const merge = rawValue(fields, 'merge') === '1' || fields.boxes !== undefined
    return add(request, reply, { items: [checked.value], merge, isQuick: false })
  }

  const addChosenItems = (request: FastifyRequest, reply: FastifyReply) => {
    const fields = getFormBody(request)
    const items = parseChosenItems(rawValue(fields, 'chosen'))
    // An earlier release adds the text instead, which names the same items. Either recognises the other's addition by it.
    return add(request, reply, { items, merge: true, typed: { text: rawValue(fields, 'entry') }, isQuick: true })
  }

  const addFromText = async (request: FastifyRequest, reply: FastifyReply) => {
    const fields = getFormBody(request)
    const text = rawValue(fields, 'entry')
    const hasItemFields = rawValue(fields, itemFieldsForm.fields.name.name) !== ''
    const typed = hasItemFields ? undefined : { text }
    const parsed = await parseEntryText(request, { itemService, shopService }, text)
    if (!parsed.ok) {
      // An earlier release may have accepted this text.
      const key = getRawFormIdempotencyKey(request)
      const replay = typed && (await itemService.replayTypedAddition(request.db, request.list, key, typed))
      if (replay) return respond(request, reply, replay, { items: [], isQuick: true })
      return rejectFields(request, reply, true, {
        entry: quickEntryErrorsToFieldError(parsed.errors, getRequestTranslator(request))
      })
    }
    const items = quickEntryToNewItems(parsed)
    // Without scripts a page of an earlier release sends both of its forms.
    if (hasItemFields) {
      const checked = parseNewItemForm(await readItemFormValues(request, itemService))
      if (!checked.ok) return rejectFields(request, reply, false, checked.errors)
      items.push(checked.value)
    }
    return add(request, reply, { items, merge: true, typed, isQuick: true, parsed })
  }

  const add = async (request: FastifyRequest, reply: FastifyReply, { merge, typed, ...input }: AddRequest) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const { shop } = parsePageAndShopFilter(fields)
    // A form post gets a notice that the item is already on the list; a JSON request increases its quantity.
    const ifListed = !merge ? 'separate' : hasJsonBody(request) ? 'sum' : 'report'
    // The button that sets a duplicate's amount must know when it was offered, and only a rendered page can tell it.
    const alwaysUsesKey = isFromBrowserOutbox(request) || (wantsJson(request) && input.items.some(hasStatedAmount))
    const identity = { key: getRawFormIdempotencyKey(request), typed, alwaysUsesKey }
    const result = await itemService.add(db, list, { items: input.items, ifListed, shop }, identity)
    if (!('items' in result || 'again' in result)) {
      const submitted = getAddItemFormState(fields, input.isQuick)
      if (result.status === 'reused') {
        // The browser resubmitted an old page. Its current input has not been added, and needs a new idempotency key.
        submitted.form.operation = generateRandomId()
        return rejectForm(request, reply, 'reused', {
          ...errorResponse(request, reply, submitted),
          key: 'operation.reused'
        })
      }
      if (result.status === 'otherCurrency') {
        const error = { key: 'currency.otherThan', params: { currency: result.currency } } as const
        return rejectFields(request, reply, input.isQuick, { [input.isQuick ? 'entry' : 'price']: error })
      }
      return rejectForm(request, reply, result.status, {
        ...errorResponse(request, reply, submitted),
        field: (input.isQuick ? quickEntryForm.fields.entry : itemFieldsForm.fields.name).name
      })
    }
    return respond(request, reply, result, { ...input, shop })
  }

  const respond = (request: FastifyRequest, reply: FastifyReply, result: AddResult, input: AddItemsInput) => {
    const recorded = ('items' in result ? result : result.change)?.recorded
    const response = buildAddItemsResponse(request, legacyListJson, result, {
      ...input,
      items: recorded ?? input.items
    })
    // Scripts have made this offer while the link was in the field.
    const link = recipeLinks && !wantsJson(request) && findRecipeLink(rawValue(getFormBody(request), 'entry'))
    if (link) {
      response.flash.moreActions = getFlashButtons(response.flash).slice(0, MAX_BUTTONS - 1)
      response.flash.action = { key: 'recipe.get', path: `${request.list.base}/receita`, name: 'link', value: link.url }
    }
    return sendRouteOutcome(request, reply, { redirectTo: getReturnUrl(request), ...response })
  }
}
