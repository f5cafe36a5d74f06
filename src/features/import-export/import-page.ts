import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { normalizeLineEndings } from '../../formats/parsers/line-endings.ts'
import { TOO_LARGE_FAILURE } from '../../formats/parsers/own-exports.ts'
import { readImportQueued } from '../../formats/parsers/worker/queue.ts'
import type { ListData } from '../../formats/types.ts'
import { checkListAccess } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { parseColumnChoices } from '../../http/request/column-choices.ts'
import { getInputLanguage, getRequestCurrency, getRequestTranslator } from '../../http/request/language.ts'
import {
  isNonEmptyUpload,
  registerMultipartUploads,
  UPLOAD_LOST_QUERY_PARAM,
  type UploadLimiter
} from '../../http/request/uploads.ts'
import { sendConfirmation } from '../../http/response/confirmation.ts'
import type { ServiceRejectionReason } from '../../http/response/error-map.ts'
import { formIdempotencyKey, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { parseListVersion } from '../../lists/ids.ts'
import type { ImportRequest } from '../../lists/import-export/replay.ts'
import { type ImportService, toItemsForExistingList } from '../../lists/import-export/service.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { listNameForm } from '../../lists/schema.ts'
import type { ListService } from '../../lists/service.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import { MAX_IMPORTED_EXPORT_BYTES } from '../../model/limits.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { notFoundError, tooLargeError } from '../../shared/errors.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { parseSheetNotes, SHEET_NOTES_FIELD } from './carried-sheet-notes.ts'
import { hasTooMuchText, unpackCarriedText } from './carried-text.ts'
import {
  FILE_FIELD,
  fileNameToListName,
  getChosenDecimal,
  getNewShops,
  IMPORT_PATH,
  importForm,
  TEXT_FIELD,
  toImportRequest
} from './import-form.ts'
import {
  buildAddedConfirmation,
  buildCreatedConfirmation,
  computePreviewDigest,
  countItems,
  EMPTY_INPUT,
  type ImportInput,
  renderImportPage
} from './import-presenter.ts'
import { getExpectedCurrency, type ImportTarget, loadImportTargets } from './import-targets.ts'

interface ImportRoutesDeps {
  importService: ImportService
  itemService: Pick<ItemService, 'getAisleNames'>
  listService: Pick<ListService, 'findAll'>
  shopService: Pick<ShopService, 'findKnownNames'>
  importUploadLimiter: UploadLimiter
}

/**
 * Registers the import page: the user pastes text or uploads a file, checks a preview, and then creates the lists or
 * adds their items to an existing one.
 */
export async function registerImportRoutes(
  scope: FastifyInstance,
  { importService, itemService, listService, shopService, importUploadLimiter }: ImportRoutesDeps
): Promise<void> {
  // Text pasted before a login arrives in the query string, if it was short enough for a URL.
  scope.get<{ Querystring: RawFormValues }>(IMPORT_PATH, ({ query }, reply) => {
    const text = rawValue(query, TEXT_FIELD)
    const isLost = query[UPLOAD_LOST_QUERY_PARAM] !== undefined && text === ''
    return renderImportPage(reply, { ...EMPTY_INPUT, text }, NO_ERRORS, isLost)
  })

  await scope.register(async uploadScope => {
    registerMultipartUploads(uploadScope, importUploadLimiter, { maxTextBytes: MAX_IMPORTED_EXPORT_BYTES })
    const options = {
      config: { form: importForm, page: `${IMPORT_PATH}?${UPLOAD_LOST_QUERY_PARAM}=1`, hasFileUpload: true },
      errorHandler: handleUploadError
    }

    uploadScope.post(IMPORT_PATH, options, async (request, reply) => {
      const fields = getFormBody(request)
      if (hasTooMuchText(fields)) throw tooLargeError()
      const importRequest = rawValue(fields, 'do') === 'import' ? toImportRequest(fields) : undefined
      // This comes before parsing, because the first request may have reached a release that read the text differently.
      const replay = importRequest && (await findReplayConfirmation(request, importRequest))
      if (replay) return sendConfirmation(reply, replay)
      const input: ImportInput = {
        text: normalizeLineEndings(rawValue(fields, TEXT_FIELD)),
        name: rawValue(fields, 'name'),
        to: rawValue(fields, 'to'),
        decimal: getChosenDecimal(fields),
        newShops: getNewShops(fields)
      }
      const page = (formErrors: FormErrors) => renderImportPage(reply, input, formErrors)
      const rejectField = (field: string, fieldError: FieldError) =>
        sendRejection(reply, {
          ...(fieldError.key === 'file.tooLarge'
            ? { status: 413, error: 'too_large' }
            : { status: 400, error: 'invalid' }),
          errors: { [field]: fieldError },
          page
        })
      const upload = fields[FILE_FIELD]
      const hasFile = isNonEmptyUpload(upload)
      if (!hasFile) {
        if (input.text.trim() === '') input.text = await unpackCarriedText(reply, importUploadLimiter)
        if (input.text.trim() === '') return rejectField(TEXT_FIELD, { key: 'import.nothing' })
      }
      input.sheetNotes = parseSheetNotes(rawValue(fields, SHEET_NOTES_FIELD), input.text)
      const { id: accountId } = getSignedInAccount(request)
      const knownShops = await shopService.findKnownNames(request.db, accountId)
      input.targets = await loadImportTargets(request, listService)
      const target = input.targets.find(({ id }) => String(id) === input.to)
      const access = target && (await checkListAccess(request, target.id))
      if (access) input.aisleNames = await itemService.getAisleNames(request.db, access)
      input.choices = parseColumnChoices(fields)
      const parseOptions = {
        ...(input.decimal && { decimal: input.decimal }),
        sheetNotes: input.sheetNotes,
        shops: [...knownShops, ...(input.newShops ?? [])],
        aisleNames: input.aisleNames,
        columns: input.choices.roles,
        expectedCurrency: getExpectedCurrency(request, input.targets, input.to),
        language: getInputLanguage(request)
      }
      const source = hasFile ? upload.bytes : input.text
      const sourceField = hasFile ? FILE_FIELD : TEXT_FIELD
      const reading = await readImportQueued(accountId, { source, options: parseOptions, isForPage: true })
      request.db.resetDeadline()
      if (reading.status === 'busy') {
        return sendRejection(reply, {
          status: 503,
          error: 'busy',
          errors: { [sourceField]: { key: 'import.busy' } },
          page
        })
      }
      const { parsed, decoded, tables = [] } = reading
      if (hasFile && decoded) {
        input.text = decoded.text
        input.sheetNotes = decoded.sheetNotes
        input.name = fileNameToListName(upload.name)
      }
      input.name ||= getRequestTranslator(request)('lists.new')
      input.tables = tables
      if (parsed.status === 'rejected') return rejectField(sourceField, parsed.why)
      input.parsed = access
        ? { ...parsed, lists: await importService.withListChoices(request.db, access, parsed.lists) }
        : parsed
      if (!importRequest) return page(NO_ERRORS)
      // The text, the file, the target list or the account's shops may have changed since the preview.
      if (fields.previewed !== undefined && fields.previewed !== computePreviewDigest(request, input))
        return page({ errors: {}, formError: getRequestTranslator(request)('import.changed') })
      if (parsed.lists.length === 0) return rejectField(TEXT_FIELD, { key: 'import.nothing' })
      if (input.to !== '') {
        if (!target) return rejectField('to', { key: 'import.noTarget' })
        if (countItems(parsed.lists) === 0) return rejectField(TEXT_FIELD, { key: 'file.nothing' })
        return addToList(reply, target, parsed.lists, importRequest, page)
      }
      const checkedName = listNameForm.check({ name: input.name })
      if (!checkedName.ok) return rejectField('name', checkedName.errors.name as FieldError)
      const lists = parsed.lists.map(list => ({ ...list, name: list.name || checkedName.value.name }))
      const result = await importService.importLists(
        request.db,
        accountId,
        lists,
        importRequest.key,
        getInputLanguage(request),
        getRequestCurrency(request),
        importRequest.textDigest
      )
      if (!isSuccess(result)) return rejectOrReplay(reply, result.status, importRequest, page)
      return sendConfirmation(reply, buildCreatedConfirmation({ ...result, name: lists[0]?.name ?? '' }))
    })
  })

  /** Returns the response to an earlier, identical request, or undefined if there was none. */
  async function findReplayConfirmation(request: FastifyRequest, importRequest: ImportRequest) {
    const to = rawValue(getFormBody(request), 'to')
    if (to === '') {
      const replay = await importService.findReplay(request.db, getSignedInAccount(request).id, importRequest)
      return replay && buildCreatedConfirmation(replay)
    }
    const target = (await loadImportTargets(request, listService)).find(({ id }) => String(id) === to)
    if (!target) return undefined
    const replay = await importService.findReplayInList(
      request.db,
      await checkListAccess(request, target.id),
      importRequest
    )
    return replay && buildAddedConfirmation(target, replay)
  }

  /** Rejects the form, unless an identical request was committed while this one was being parsed. */
  async function rejectOrReplay(
    reply: FastifyReply,
    reason: ServiceRejectionReason,
    importRequest: ImportRequest,
    page: (formErrors: FormErrors) => Promise<unknown>
  ) {
    const { request } = reply
    const replay = reason === 'keyReused' && (await findReplayConfirmation(request, importRequest))
    return replay ? sendConfirmation(reply, replay) : rejectForm(reply, reason, { page })
  }

  /** Merges the items of all parsed lists into an existing list, as one change that the list's undo route reverts. */
  async function addToList(
    reply: FastifyReply,
    target: ImportTarget,
    lists: readonly ListData[],
    importRequest: ImportRequest,
    page: (formErrors: FormErrors) => Promise<unknown>
  ) {
    const { request } = reply
    const rejectTarget = (fieldError: FieldError, error: string) =>
      sendRejection(reply, { status: 409, error, errors: { to: fieldError }, page })
    const access = await checkListAccess(request, target.id)
    const result = await importService.importIntoList(request.db, access, lists, importRequest)
    if (result.status === 'tooLargeToAdd') return rejectTarget({ key: 'file.tooLargeToAdd' }, 'too_large')
    if (result.status === 'otherCurrency') {
      const [currency = '', another] = new Set(toItemsForExistingList(lists).flatMap(item => item.currency ?? []))
      const key = another ? 'import.severalCurrencies' : 'import.otherCurrency'
      return rejectTarget({ key, params: { currency } }, 'other_currency')
    }
    if (!isSuccess(result)) return rejectOrReplay(reply, result.status, importRequest, page)
    return sendConfirmation(reply, buildAddedConfirmation(target, { ...result, count: countItems(lists) }))
  }

  /**
   * Shows the error for an upload that is too large or finds the server busy. Its form is not read, so the CSRF token
   * is not checked; that is safe, as nothing changes.
   */
  async function handleUploadError(error: FastifyError, request: FastifyRequest, reply: FastifyReply) {
    // The page for any other error may repeat the form's text.
    if (error.code !== 'too_large' && error.code !== 'busy' && !hasTooMuchText(request.body)) throw error
    if (request.outage && !hasTooMuchText(request.body)) throw request.outage
    const isBusy = error.code === 'busy'
    return sendRejection(reply, {
      status: isBusy ? 503 : 413,
      error: isBusy ? 'busy' : 'too_large',
      errors: { [FILE_FIELD]: isBusy ? { key: 'import.busy' } : TOO_LARGE_FAILURE.why },
      page: formErrors => renderImportPage(reply, EMPTY_INPUT, formErrors)
    })
  }
}

/** Registers the route that undoes an import by deleting all lists that it created. */
export function registerImportUndoRoute(
  scope: FastifyInstance,
  { importService }: { importService: ImportService }
): void {
  scope.post(
    `${IMPORT_PATH}/:list/anular`,
    { config: { form: { fields: {}, hidden: ['operation', 'version'] }, page: '/listas/', requiredRole: 'owner' } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const version = parseListVersion(fields.version)
      const { actorId, id } = request.list
      if (version === undefined || typeof id !== 'number') throw notFoundError()
      const key = formIdempotencyKey(fields, 'take back', id) ?? generateRandomId()
      const lists = await importService.undoImport(request.db, actorId, { listId: id, version }, key)
      if (!lists) throw notFoundError()
      return sendRedirect(reply, {
        redirectTo: '/listas/',
        flash: { kind: 'success', key: 'flash.importUndone', params: { count: lists.length } },
        json: { status: 'applied', lists }
      })
    }
  )
}
