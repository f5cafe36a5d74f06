import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type from 'typebox'
import { checkListAccess } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import {
  type ColumnChoices,
  isLayoutDoubt,
  parseColumnChoices,
  presentColumnChooser
} from '../../http/request/column-choices.ts'
import { getRequestCurrency, getRequestLanguage, getRequestTranslator } from '../../http/request/language.ts'
import {
  isNonEmptyUpload,
  registerMultipartUploads,
  UPLOAD_LOST_QUERY_PARAM,
  type UploadLimiter
} from '../../http/request/uploads.ts'
import type { ServiceRejectionReason } from '../../http/response/error-map.ts'
import { formIdempotencyKey, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRouteOutcome } from '../../http/response/respond.ts'
import type { Language } from '../../i18n/index.ts'
import { formatAisle } from '../../lists/aisles/labels.ts'
import { formatItemQuantityLabel } from '../../lists/amounts/quantity.ts'
import type { ChangeApplied } from '../../lists/changes/change-log.ts'
import { toFrozenImportFormat } from '../../lists/frozen-formats.ts'
import { listBasePath, parseListVersion } from '../../lists/ids.ts'
import { normalizeLineEndings } from '../../lists/import-export/parsers/line-endings.ts'
import { TOO_LARGE_FAILURE } from '../../lists/import-export/parsers/own-exports.ts'
import { readImportQueued } from '../../lists/import-export/parsers/queue.ts'
import { isSheetRemark, toSheetRemark } from '../../lists/import-export/parsers/sheet-notes.ts'
import type { ColumnSummary } from '../../lists/import-export/parsers/table-summary.ts'
import { computeImportTextDigest, type ImportRequest } from '../../lists/import-export/replay.ts'
import { type ImportService, toItemsForExistingList } from '../../lists/import-export/service.ts'
import type {
  DecimalSeparator,
  ImportExportItem,
  ListData,
  ParsedFile,
  SheetNote
} from '../../lists/import-export/types.ts'
import { withItemFieldDefaults } from '../../lists/items/fields.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { MAX_IMPORT_MB, MAX_IMPORTED_EXPORT_BYTES } from '../../lists/limits.ts'
import { formatMoney } from '../../lists/prices/currency.ts'
import { computeRowTotal } from '../../lists/prices/price.ts'
import { listNameForm } from '../../lists/schema.ts'
import type { ListService } from '../../lists/service.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { notFoundError, tooLargeError } from '../../shared/errors.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { customTextField, defineForm, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { stripInvisible } from '../../shared/text.ts'
import { formatSheetNotes, parseSheetNotes, SHEET_NOTES_FIELD } from './carried-sheet-notes.ts'
import { hasTooMuchText, PACKED_TEXT_FIELD, toCarriedText, unpackCarriedText } from './carried-text.ts'
import { type ImportTarget, loadImportTargets } from './import-targets.ts'

const IMPORT_PATH = '/listas/importar'
const FILE_FIELD = 'file'
const importForm = defineForm(Type.Object({ text: customTextField({ label: 'import.text', multiline: true }) }), {
  hidden: ['operation', 'do', 'name', 'decimal', 'to', 'columns', PACKED_TEXT_FIELD, SHEET_NOTES_FIELD]
})
const TEXT_FIELD = importForm.fields.text.name
/** The maximum number of items per list, and of unparsed lines, that the preview shows. It counts the rest. */
const MAX_PREVIEW_ROWS = 50

interface ImportRoutesDeps {
  importService: ImportService
  itemService: Pick<ItemService, 'addItems'>
  listService: Pick<ListService, 'findAll'>
  shopService: Pick<ShopService, 'findKnownNames'>
  importUploadLimiter: UploadLimiter
}

/** The submitted import form, and the result of parsing it. */
interface ImportInput {
  text: string
  /** The name for lists that have none in the file. */
  name: string
  /** The id of the existing list that receives the items; empty to create lists. */
  to: string
  sheetNotes?: readonly SheetNote[] | undefined
  choices?: ColumnChoices
  tables?: ColumnSummary[][]
  parsed?: ParsedFile
  targets?: ImportTarget[]
}

const EMPTY_INPUT: ImportInput = { text: '', name: '', to: '' }

/** Returns the currency of a price that names none, or only `$`: that of the chosen list, or else of the locale. */
const getExpectedCurrency = (request: FastifyRequest, targets: readonly ImportTarget[], to: string): string =>
  targets.find(({ id }) => String(id) === to)?.currency || getRequestCurrency(request)

function presentItem(item: ImportExportItem, currency: string, language: Language) {
  const { shelfPrice, shelfUnit, ...fields } = withItemFieldDefaults(item)
  const total = computeRowTotal(fields)
  const shelfLabel = shelfPrice === null ? '' : `${formatMoney(shelfPrice, currency, language)}/${shelfUnit}`
  return {
    ...item,
    amount: formatItemQuantityLabel(item.thousandths, item.unit, language),
    aisle: formatAisle(item.aisle ?? '', language),
    total: total === null ? shelfLabel : formatMoney(total, currency, language)
  }
}

const countItems = (lists: readonly ListData[]): number => lists.reduce((sum, { items }) => sum + items.length, 0)

/** Identifies a confirmed import by its fields as they were sent. */
function toImportRequest(fields: RawFormValues): ImportRequest {
  const upload = fields[FILE_FIELD]
  const file = isNonEmptyUpload(upload) ? upload : undefined
  const to = rawValue(fields, 'to')
  const parameters = ['name', 'decimal', 'columns', PACKED_TEXT_FIELD].map(name => rawValue(fields, name))
  return {
    key: to === '' ? formIdempotencyKey(fields, 'import') : formIdempotencyKey(fields, 'import into', to),
    textDigest: computeImportTextDigest(
      file?.bytes ?? rawValue(fields, TEXT_FIELD),
      to,
      file?.name ?? '',
      ...parameters
    )
  }
}

const toPreviewJson = ({ lists, unread, doubts, decimal }: ParsedFile) => ({
  lists: toFrozenImportFormat(lists),
  unread,
  doubts,
  decimal
})

/** Builds the response to an import that created lists. It shows `name` only if there is a single list. */
const toCreatedOutcome = ({ status, listId, version, lists, name }: ChangeApplied<{ lists: number[]; name: string }>) =>
  ({
    redirectTo: lists.length === 1 ? `/listas/${listId}/` : '/listas/',
    flash: {
      kind: 'success',
      key: 'flash.imported',
      params: { count: lists.length, name },
      undo: { path: `${IMPORT_PATH}/${listId}/anular`, version }
    },
    json: { status, lists }
  }) as const

/** Builds the response to an import into an existing list. */
const toAddedOutcome = (
  { id, name }: ImportTarget,
  { status, listId, version, count }: ChangeApplied<{ count: number }>
) =>
  ({
    redirectTo: `${listBasePath(id)}/`,
    flash: {
      kind: 'success',
      key: 'flash.importedInto',
      params: { count, name },
      undo: { path: `${listBasePath(id)}/anular`, version }
    },
    json: { status, lists: [listId], version }
  }) as const

/**
 * Registers the import page: the user pastes text or uploads a file, checks a preview, and then creates the lists or
 * adds their items to an existing one.
 */
export async function registerImportRoutes(
  scope: FastifyInstance,
  { importService, itemService, listService, shopService, importUploadLimiter }: ImportRoutesDeps
): Promise<void> {
  const renderPage = async (
    reply: FastifyReply,
    { text, name, to, sheetNotes = [], choices, tables = [], parsed, targets = [] }: ImportInput,
    formErrors: FormErrors,
    isLost = false
  ) => {
    const lang = getRequestLanguage(reply.request)
    const expectedCurrency = getExpectedCurrency(reply.request, targets, to)
    return reply.page('lists/import', {
      ...(await toCarriedText(text)),
      packedField: PACKED_TEXT_FIELD,
      sheets: { field: SHEET_NOTES_FIELD, value: formatSheetNotes(sheetNotes), remarks: sheetNotes.map(toSheetRemark) },
      shownRows: MAX_PREVIEW_ROWS,
      isLost,
      file: FILE_FIELD,
      textField: TEXT_FIELD,
      maxMegabytes: MAX_IMPORT_MB,
      operation: generateRandomId(),
      fields: listNameForm.fields,
      form: { name, to },
      targets,
      columns: presentColumnChooser(tables, choices),
      read: parsed && {
        ...parsed,
        layoutDoubt: parsed.doubts.find(isLayoutDoubt)?.why,
        doubts: parsed.doubts.filter(doubt => !isLayoutDoubt(doubt) && !isSheetRemark(doubt)),
        unread: parsed.unread.filter(remark => !isSheetRemark(remark)),
        count: countItems(parsed.lists),
        isNameless: parsed.lists.some(list => list.name === ''),
        lists: parsed.lists.map(list => ({
          ...list,
          items: list.items
            .slice(0, MAX_PREVIEW_ROWS)
            .map(item => presentItem(item, list.currency ?? expectedCurrency, lang)),
          more: Math.max(0, list.items.length - MAX_PREVIEW_ROWS)
        }))
      },
      ...formErrors
    })
  }

  // Text pasted before a login arrives in the query string, if it was short enough for a URL.
  scope.get<{ Querystring: RawFormValues }>(IMPORT_PATH, ({ query }, reply) => {
    const text = rawValue(query, TEXT_FIELD)
    const isLost = query[UPLOAD_LOST_QUERY_PARAM] !== undefined && text === ''
    return renderPage(reply, { ...EMPTY_INPUT, text }, NO_ERRORS, isLost)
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
      const replay = importRequest && (await findReplayOutcome(request, importRequest))
      if (replay) return sendRouteOutcome(request, reply, replay)
      const input: ImportInput = {
        text: normalizeLineEndings(rawValue(fields, TEXT_FIELD)),
        name: rawValue(fields, 'name'),
        to: rawValue(fields, 'to')
      }
      const rejectField = (field: string, fieldError: FieldError) =>
        sendRouteOutcome(request, reply, {
          ...(fieldError.key === 'file.tooLarge'
            ? { status: 413, error: 'too_large' }
            : { status: 400, error: 'invalid' }),
          errors: { [field]: fieldError },
          page: formErrors => renderPage(reply, input, formErrors)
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
      input.choices = parseColumnChoices(fields)
      const parseOptions = {
        ...getDecimalOption(fields),
        sheetNotes: input.sheetNotes,
        shops: knownShops,
        columns: input.choices.roles,
        expectedCurrency: getExpectedCurrency(request, input.targets, input.to)
      }
      const source = hasFile ? upload.bytes : input.text
      const sourceField = hasFile ? FILE_FIELD : TEXT_FIELD
      const reading = await readImportQueued(accountId, { source, options: parseOptions, isForPage: true })
      request.db.resetDeadline()
      if (reading.status === 'busy') {
        return sendRouteOutcome(request, reply, {
          status: 503,
          error: 'busy',
          errors: { [sourceField]: { key: 'import.busy' } },
          page: formErrors => renderPage(reply, input, formErrors)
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
      input.parsed = parsed
      if (!importRequest) {
        return sendRouteOutcome(request, reply, {
          json: () => toPreviewJson(parsed),
          page: () => renderPage(reply, input, NO_ERRORS)
        })
      }
      if (parsed.lists.length === 0) return rejectField(TEXT_FIELD, { key: 'import.nothing' })
      if (input.to !== '') {
        const target = input.targets.find(({ id }) => String(id) === input.to)
        if (!target) return rejectField('to', { key: 'import.noTarget' })
        if (countItems(parsed.lists) === 0) return rejectField(TEXT_FIELD, { key: 'file.nothing' })
        return addToList(reply, target, parsed.lists, importRequest, formErrors => renderPage(reply, input, formErrors))
      }
      const checkedName = listNameForm.check({ name: input.name })
      if (!checkedName.ok) return rejectField('name', checkedName.errors.name as FieldError)
      const lists = parsed.lists.map(list => ({ ...list, name: list.name || checkedName.value.name }))
      const result = await importService.importLists(
        request.db,
        accountId,
        lists,
        importRequest.key,
        getRequestLanguage(request),
        getRequestCurrency(request),
        importRequest.textDigest
      )
      if (!('lists' in result))
        return rejectOrReplay(reply, result.status, importRequest, formErrors => renderPage(reply, input, formErrors))
      return sendRouteOutcome(request, reply, toCreatedOutcome({ ...result, name: lists[0]?.name ?? '' }))
    })
  })

  /** Returns the response to an earlier, identical request, or undefined if there was none. */
  async function findReplayOutcome(request: FastifyRequest, importRequest: ImportRequest) {
    const to = rawValue(getFormBody(request), 'to')
    if (to === '') {
      const replay = await importService.findReplay(request.db, getSignedInAccount(request).id, importRequest)
      return replay && toCreatedOutcome(replay)
    }
    const target = (await loadImportTargets(request, listService)).find(({ id }) => String(id) === to)
    if (!target) return undefined
    const replay = await importService.findReplayInList(
      request.db,
      await checkListAccess(request, target.id),
      importRequest
    )
    return replay && toAddedOutcome(target, replay)
  }

  /** Rejects the form, unless an identical request was committed while this one was being parsed. */
  async function rejectOrReplay(
    reply: FastifyReply,
    reason: ServiceRejectionReason,
    importRequest: ImportRequest,
    page: (formErrors: FormErrors) => Promise<unknown>
  ) {
    const { request } = reply
    const replay = reason === 'reused' && (await findReplayOutcome(request, importRequest))
    return replay ? sendRouteOutcome(request, reply, replay) : rejectForm(request, reply, reason, { page })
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
      sendRouteOutcome(request, reply, { status: 409, error, errors: { to: fieldError }, page })
    const items = toItemsForExistingList(lists)
    if (!items) return rejectTarget({ key: 'file.tooLargeToAdd' }, 'too_large')
    const result = await itemService.addItems(request.db, await checkListAccess(request, target.id), items, {
      ...importRequest,
      merge: true,
      source: 'copy'
    })
    if (result.status === 'otherCurrency') {
      const [currency = '', another] = new Set(items.flatMap(item => item.currency ?? []))
      const key = another ? 'import.severalCurrencies' : 'import.otherCurrency'
      return rejectTarget({ key, params: { currency } }, 'other_currency')
    }
    if (!('items' in result)) return rejectOrReplay(reply, result.status, importRequest, page)
    return sendRouteOutcome(request, reply, toAddedOutcome(target, { ...result, count: items.length }))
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
    return sendRouteOutcome(request, reply, {
      status: isBusy ? 503 : 413,
      error: isBusy ? 'busy' : 'too_large',
      errors: { [FILE_FIELD]: isBusy ? { key: 'import.busy' } : TOO_LARGE_FAILURE.why },
      page: formErrors => renderPage(reply, EMPTY_INPUT, formErrors)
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
      return sendRouteOutcome(request, reply, {
        redirectTo: '/listas/',
        flash: { kind: 'success', key: 'flash.importUndone', params: { count: lists.length } },
        json: { status: 'done', lists }
      })
    }
  )
}

/** Derives a list name from a file name. */
const fileNameToListName = (file = ''): string =>
  stripInvisible(file)
    .replace(/^.*[\\/]/, '')
    .replace(/\.\w{1,8}$/, '')
    .replaceAll('_', ' ')
    .trim()

/** Returns the decimal separator that the preview used, or the other one if its button was pressed. */
function getDecimalOption(fields: RawFormValues): { decimal?: DecimalSeparator } {
  const { decimal } = fields
  if (decimal !== 'point' && decimal !== 'comma') return {}
  return { decimal: rawValue(fields, 'do') !== 'other' ? decimal : decimal === 'comma' ? 'point' : 'comma' }
}
