import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ColumnSummary } from '../../formats/parsers/tables/summary.ts'
import { isSheetRemark, toSheetRemark } from '../../formats/parsers/workbooks/sheet-notes.ts'
import type { DecimalSeparator, ImportExportItem, ListData, ParsedFile, SheetNote } from '../../formats/types.ts'
import { type ColumnChoices, isLayoutDoubt, presentColumnChooser } from '../../http/request/column-choices.ts'
import { getRequestLanguage, getRequestMoneyLocale } from '../../http/request/language.ts'
import type { Confirmation } from '../../http/response/confirmation.ts'
import type { FormErrors } from '../../http/response/respond.ts'
import type { Language } from '../../i18n/index.ts'
import type { ChangeApplied } from '../../lists/changes/results.ts'
import { listBasePath } from '../../lists/ids.ts'
import { listNameForm } from '../../lists/schema.ts'
import type { AisleNames } from '../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import { formatItemQuantityLabel } from '../../model/amounts/quantity.ts'
import { withItemFieldDefaults } from '../../model/items/fields.ts'
import { MAX_IMPORT_MB } from '../../model/limits.ts'
import { formatMoney, type MoneyFormat } from '../../model/prices/currency.ts'
import { computeRowTotal } from '../../model/prices/price.ts'
import { computeSha256Digest, generateRandomId } from '../../shared/crypto.ts'
import { validateItemNameAndShop } from '../../text/items/line.ts'
import type { LineRemark } from '../../text/markup/remarks.ts'
import { formatSheetNotes, SHEET_NOTES_FIELD } from './carried-sheet-notes.ts'
import { PACKED_TEXT_FIELD, toCarriedText } from './carried-text.ts'
import { FILE_FIELD, IMPORT_PATH, SHOP_BUTTON_PREFIX, TEXT_FIELD } from './import-form.ts'
import { getExpectedCurrency, type ImportTarget } from './import-targets.ts'

/** The maximum number of items per list, and of unparsed lines, that the preview shows. It counts the rest. */
const MAX_PREVIEW_ROWS = 50

/** The submitted import form, and the result of parsing it. */
export interface ImportInput {
  text: string
  /** The name for lists that have none in the file. */
  name: string
  /** The id of the existing list that receives the items; empty to create lists. */
  to: string
  sheetNotes?: readonly SheetNote[] | undefined
  choices?: ColumnChoices
  decimal?: DecimalSeparator | undefined
  /** The headings that the user has made shops. */
  newShops?: string[]
  tables?: ColumnSummary[][]
  parsed?: ParsedFile
  targets?: ImportTarget[]
  /** Those of the list in `to`. */
  aisleNames?: AisleNames
}

export const EMPTY_INPUT: ImportInput = { text: '', name: '', to: '' }

type PreviewFormat = MoneyFormat & { language: Language }

function presentItem(item: ImportExportItem, format: PreviewFormat, aisleNames: AisleNames) {
  const { language } = format
  const { shelfPrice, shelfUnit, ...fields } = withItemFieldDefaults(item)
  const total = computeRowTotal(fields)
  const shelfLabel = shelfPrice === null ? '' : `${formatMoney(shelfPrice, format)}/${shelfUnit}`
  return {
    ...item,
    amount: formatItemQuantityLabel(item.thousandths, item.unit, language),
    aisle: formatAisle(item.aisle ?? '', language, aisleNames),
    total: total === null ? shelfLabel : formatMoney(total, format)
  }
}

export const countItems = (lists: readonly ListData[]): number =>
  lists.reduce((sum, { items }) => sum + items.length, 0)

/** Offers to make an unknown heading a shop, unless the doubt has only the start of it. */
function presentDoubt(doubt: LineRemark) {
  const { text, why } = doubt
  const mayBeShop =
    why.key === 'doubt.js.label' && !text.endsWith('…') && !validateItemNameAndShop({ name: text, shop: '' }).error
  return { ...doubt, shopButton: mayBeShop && SHOP_BUTTON_PREFIX + text }
}

function presentPreview(
  request: FastifyRequest,
  parsed: ParsedFile,
  { targets = [], to, aisleNames: targetNames }: ImportInput
) {
  const format = {
    currency: getExpectedCurrency(request, targets, to),
    moneyLocale: getRequestMoneyLocale(request),
    language: getRequestLanguage(request)
  }
  const getAisleNames = ({ layout }: ListData): AisleNames =>
    new Map([...(layout?.aisles ?? []).map(({ id, name }) => [id, name] as const), ...(targetNames ?? [])])
  return {
    ...parsed,
    layoutDoubt: parsed.doubts.find(isLayoutDoubt)?.why,
    doubts: parsed.doubts.filter(doubt => !isLayoutDoubt(doubt) && !isSheetRemark(doubt)).map(presentDoubt),
    unread: parsed.unread.filter(remark => !isSheetRemark(remark)),
    count: countItems(parsed.lists),
    isNameless: parsed.lists.some(list => list.name === ''),
    lists: parsed.lists.map(list => ({
      ...list,
      items: list.items
        .slice(0, MAX_PREVIEW_ROWS)
        .map(item => presentItem(item, { ...format, currency: list.currency ?? format.currency }, getAisleNames(list))),
      more: Math.max(0, list.items.length - MAX_PREVIEW_ROWS)
    }))
  }
}

/** Identifies the rows that a preview shows, so that an import can tell whether it would save others. */
export function computePreviewDigest(request: FastifyRequest, input: ImportInput): string {
  const { lists = [] } = input.parsed ? presentPreview(request, input.parsed, input) : {}
  const shown = lists.map(({ name, isTemplate, isArchived, more, items }) => [
    [name, isTemplate, isArchived, more],
    items.map(item => [item.name, item.amount, item.shop, item.aisle, item.total, item.done, item.note])
  ])
  return computeSha256Digest(JSON.stringify(shown))
}

export async function renderImportPage(
  reply: FastifyReply,
  input: ImportInput,
  formErrors: FormErrors,
  isLost = false
) {
  const { request } = reply
  const { text, name, to, sheetNotes = [], choices, decimal, newShops, tables = [], parsed, targets = [] } = input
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
    decimal,
    newShops,
    read: parsed && presentPreview(request, parsed, input),
    previewed: parsed && computePreviewDigest(request, input),
    ...formErrors
  })
}

/** Builds the response to an import that created lists. It shows `name` only if there is a single list. */
export const buildCreatedConfirmation = (result: ChangeApplied<{ lists: number[]; name: string }>): Confirmation => ({
  message: { key: 'flash.imported', params: { count: result.lists.length, name: result.name } },
  undoVersion: result.version,
  undoBase: `${IMPORT_PATH}/${result.listId}`,
  redirectTo: result.lists.length === 1 ? `/listas/${result.listId}/` : '/listas/',
  json: () => ({ status: result.status, lists: result.lists })
})

/** Builds the response to an import into an existing list. */
export const buildAddedConfirmation = (
  { id, name }: ImportTarget,
  { status, listId, version, count }: ChangeApplied<{ count: number }>
): Confirmation => ({
  message: { key: 'flash.importedInto', params: { count, name } },
  undoVersion: version,
  undoBase: listBasePath(id),
  redirectTo: `${listBasePath(id)}/`,
  json: () => ({ status, lists: [listId], version })
})
