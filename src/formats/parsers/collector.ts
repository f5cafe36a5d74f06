import { withAisleId } from '../../model/aisles/item-aisle.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { ITEM_FIELD_KEYS, ITEM_FIELDS } from '../../model/items/fields.ts'
import { itemFieldsForm } from '../../model/items/schema.ts'
import { MAX_ITEMS_PER_LIST, MAX_LIST_NAME_LENGTH, MAX_NOTE_LENGTH, MAX_OWNED_LISTS } from '../../model/limits.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../../model/prices/currency.ts'
import { centsToDecimal, hasAnyPrice } from '../../model/prices/price.ts'
import { isNoteTooLong, type RowFacts } from '../../model/row/columns.ts'
import type { FieldError } from '../../shared/field-error.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'
import { CONTROL_CHARS_REGEX_CLASS, stripInvisible, truncate } from '../../shared/text.ts'
import type { ParsedLine } from '../../text/items/line.ts'
import { findAislesByHeading, pickOnlyAisle } from '../../text/outline/aisle-names.ts'
import type { ItemMarks } from '../../text/outline/export-marks.ts'
import { type KnownPlaces, labelToNote } from '../../text/outline/headings.ts'
import type { ClassifiedLine } from '../../text/outline/line-roles.ts'
import { noteForeignPrice } from '../../text/prices/foreign.ts'
import { joinItemNotes } from '../../text/reader.ts'
import { TIMING_COLUMNS } from '../column-titles.ts'
import type { ImportExportItem, ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'

/** An item of a file, before it is validated. */
export type FileItem = Omit<ParsedLine, 'explicit' | 'line'> & { ownAisleId?: string | undefined }

export interface ListFlags {
  isTemplate?: boolean
  isArchived?: boolean
}

/** A line of a file, with what only an export or a table can say about it. */
export interface FileLine extends ClassifiedLine {
  marks?: ItemMarks
  listMark?: Partial<ListData> | undefined
  namedList?: (ListFlags & { key: string; name: string }) | undefined
  /** The cells of the fields that were added after release 1.0, by their form names. */
  laterFields?: RawFormValues | undefined
  /** Returns what the file says about the row of the validated item. */
  readFacts?(item: ImportExportItem): Partial<RowFacts> | undefined
}

/** @param max the limit that the file exceeds */
export const rejectFile = (key: FieldError['key'], max?: number): ParseFailure => ({
  status: 'rejected',
  why: max ? { key, params: { max } } : { key }
})

/** A file with too many items is rejected early, because parsing it would block the server. */
export const TOO_MANY_ITEMS_FAILURE = rejectFile('file.tooMany', MAX_ITEMS_PER_LIST)

const MAX_EXCERPT_LENGTH = 80
/** The maximum number of lists in an imported file, which is more than an account may own. Parsing stops beyond it. */
export const MAX_FILE_LISTS = 1000
/** The maximum number of skipped lines. Parsing stops beyond it. */
const MAX_UNREAD = 2 * MAX_ITEMS_PER_LIST

/**
 * How many characters of an imported value are examined. Longer text fits no field, and would slow down the regular
 * expressions.
 */
export const MAX_IMPORT_VALUE_LENGTH = 4 * MAX_NOTE_LENGTH

/** Spreadsheet cells and JSON strings may contain line breaks, which an item's single-line fields do not allow. */
const LINE_BREAKS = /[\t\n\v\f\r\u0085\u2028\u2029]+/g
export const toSingleLine = (text: string): string => stripInvisible(text.replace(LINE_BREAKS, ' ')).trim()
export const cleanNote = (text: string): string =>
  stripInvisible(text.replace(/\r\n?|[\u0085\u2028\u2029]/g, '\n').replace(/[\t\v\f]/g, ' ')).trim()

/** Shortens a text for a remark. */
export const toExcerpt = (text: string): string =>
  truncate(toSingleLine(text.slice(0, MAX_IMPORT_VALUE_LENGTH)), MAX_EXCERPT_LENGTH)

const CONTROL_CHARACTERS = new RegExp(`[${CONTROL_CHARS_REGEX_CLASS}]`, 'gu')
const cleanName = (name: string): string =>
  stripInvisible(toSingleLine(name.slice(0, MAX_IMPORT_VALUE_LENGTH)).replace(CONTROL_CHARACTERS, '')).trim()

/** Cleans and truncates any text to a valid list name. */
export const sanitizeListName = (name: string): string => truncate(cleanName(name), MAX_LIST_NAME_LENGTH)

/** Returns the aisle and the note that a category gives. */
export function interpretCategory(
  category: string,
  places?: KnownPlaces
): { aisle?: string | undefined; label: string } {
  const aisle = places?.findNamedAisle(category)
  if (aisle) return { aisle, label: '' }
  const aisles = category ? findAislesByHeading(category) : []
  return aisles.length > 0 ? { aisle: pickOnlyAisle(aisles), label: '' } : { label: labelToNote(category) }
}

/** Returns the failure for a file that has too many items, lists or skipped lines. */
export function findExceededLimit({ lists, unread }: ParsedFile, itemCount: number): ParseFailure | undefined {
  if (itemCount > MAX_ITEMS_PER_LIST) return TOO_MANY_ITEMS_FAILURE
  if (lists.length > MAX_FILE_LISTS) return rejectFile('file.tooManyLists', MAX_OWNED_LISTS)
  if (unread.length > MAX_UNREAD) return rejectFile('file.tooManyUnread', MAX_UNREAD)
  return undefined
}

/** Creates a collector for the lists, skipped lines and warnings of an imported file. It validates each item. */
export function createImportCollector({ expectedCurrency = FALLBACK_CURRENCY }: ImportParseOptions = {}) {
  const parsed: ParsedFile = { status: 'parsed', lists: [], unread: [], doubts: [] }
  let count = 0

  const createReporter = (remarks: ParsedFile['unread']) => (text: string, why: FieldError, line?: number) => {
    remarks.push({ ...(line !== undefined && { line }), text: toExcerpt(text), why })
  }
  const reportSkipped = createReporter(parsed.unread)
  const reportWarning = createReporter(parsed.doubts)

  /** Cleans a note, and truncates it with a warning if it is too long. */
  function truncateNote(text: string, line: number | undefined): string {
    const cleaned = cleanNote(text.slice(0, MAX_IMPORT_VALUE_LENGTH))
    if (!isNoteTooLong(cleaned)) return cleaned
    reportWarning(cleaned, { key: 'file.noteCut', params: { max: MAX_NOTE_LENGTH } }, line)
    return [...cleaned.slice(0, 2 * MAX_NOTE_LENGTH)].slice(0, MAX_NOTE_LENGTH).join('').trim()
  }

  return {
    parsed,
    reportSkipped,
    reportWarning,

    /** Starts a new, empty list and returns it. */
    addList(name: string, { isTemplate = false, isArchived }: ListFlags = {}): ListData {
      const cleaned = cleanName(name)
      const list = { name: sanitizeListName(cleaned), isTemplate, items: [], ...(isArchived && { isArchived }) }
      if (list.name !== cleaned) reportWarning(cleaned, { key: 'field.tooLong', params: { max: MAX_LIST_NAME_LENGTH } })
      parsed.lists.push(list)
      return list
    },

    /**
     * Adds an item, or reports its text as skipped if it is invalid. The first price with a currency gives the list its
     * own; a price in another one goes into the note.
     */
    addItem(list: ListData, written: FileItem, text: string, { line, laterFields, readFacts }: Partial<FileLine> = {}) {
      if (hasAnyPrice(written) && written.currency)
        list.currency ??= resolveCurrency(written.currency, expectedCurrency)
      const noted = list.currency && noteForeignPrice(written, list.currency, 'en')
      if (noted) reportWarning(text, { key: 'doubt.js.foreignPrice' }, line)
      const item = noted || written
      const fields: RawFormValues = {
        name: toSingleLine(item.name),
        thousandths: item.thousandths / QUANTITY_SCALE,
        unit: item.unit,
        shop: toSingleLine(item.shop),
        note: truncateNote(joinItemNotes(item.note), line),
        aisle: item.aisle || undefined,
        price: item.price === undefined ? undefined : centsToDecimal(item.price),
        pricePer: item.pricePer && item.pricePer / QUANTITY_SCALE,
        shelfPrice: item.shelfPrice === undefined ? undefined : centsToDecimal(item.shelfPrice),
        shelfUnit: item.shelfUnit
      }
      const checked: RawFormValues = {}
      for (const key of ITEM_FIELD_KEYS) {
        const raw = key in fields ? fields[key] : laterFields?.[ITEM_FIELDS[key].form.field]
        if (raw === undefined) continue
        const { value, error } = itemFieldsForm.checkField(key, raw)
        if (error) return reportSkipped(text, error.key === 'field.required' ? { key: 'file.noName' } : error, line)
        checked[key] = value
      }
      if (item.isBasisAssumed) checked.isBasisAssumed = true
      for (const key of TIMING_COLUMNS) if (item[key]) checked[key] = item[key]
      if (item.ownAisleId) checked.aisle = withAisleId(item.aisle ?? '', item.ownAisleId)
      count += 1
      const imported = { ...checked, done: item.done } as ImportExportItem
      list.items.push({ ...imported, ...readFacts?.(imported) })
    },

    /** Returns whether the file exceeds a limit, which `result` then names. */
    isFull: (): boolean => findExceededLimit(parsed, count) !== undefined,

    /** Returns the collected lists, or the reason why the file is rejected. */
    result(): ParsedFile | ParseFailure {
      const failure = findExceededLimit(parsed, count)
      if (failure) return failure
      parsed.unread.sort((a, b) => (a.line ?? 0) - (b.line ?? 0))
      return parsed.lists.length > 0 || parsed.unread.length > 0 ? parsed : rejectFile('file.nothing')
    }
  }
}

export type ImportCollector = ReturnType<typeof createImportCollector>
