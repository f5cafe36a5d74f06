import { createFieldErrorResult, type FieldError } from '../../../shared/field-error.ts'
import type { RawFormValues } from '../../../shared/form-schema.ts'
import {
  CONTROL_CHARS_REGEX_CLASS,
  countCodePoints,
  hasMoreCodePointsThan,
  stripInvisible
} from '../../../shared/text.ts'
import { QUANTITY_SCALE } from '../../items/quantity.ts'
import { itemFieldsForm, parseItemForm } from '../../items/schema.ts'
import { MAX_ITEMS_PER_LIST, MAX_LIST_NAME_LENGTH, MAX_NOTE_LENGTH, MAX_OWNED_LISTS } from '../../limits.ts'
import type { ImportExportItem, ListData, ParsedFile, ParseFailure } from '../types.ts'

/**
 * The failure for an import with too many items. Such a file is rejected early, because parsing it would block the
 * server.
 */
export const TOO_MANY_ITEMS_FAILURE: ParseFailure = {
  why: { key: 'file.tooMany', params: { max: MAX_ITEMS_PER_LIST } }
}

const MAX_EXCERPT_LENGTH = 80
/** The maximum number of lists in an imported file, which is more than an account may own. Parsing stops beyond it. */
const MAX_LISTS = 1000
/** The maximum number of skipped lines. Parsing stops beyond it. */
const MAX_UNREAD = 2 * MAX_ITEMS_PER_LIST

const truncate = (text: string, max = MAX_EXCERPT_LENGTH): string =>
  hasMoreCodePointsThan(text, max) ? `${[...text.slice(0, 2 * max)].slice(0, max - 1).join('')}…` : text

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
export const toExcerpt = (text: string): string => truncate(toSingleLine(text.slice(0, MAX_IMPORT_VALUE_LENGTH)))

const CONTROL_CHARACTERS = new RegExp(`[${CONTROL_CHARS_REGEX_CLASS}]`, 'gu')
const cleanName = (name: string): string =>
  stripInvisible(toSingleLine(name.slice(0, MAX_IMPORT_VALUE_LENGTH)).replace(CONTROL_CHARACTERS, '')).trim()

/** Cleans and truncates any text to a valid list name. */
export const sanitizeListName = (name: string): string => truncate(cleanName(name), MAX_LIST_NAME_LENGTH)

const { name: nameField, thousandths, unit, shop, note } = itemFieldsForm.fields

/** Creates a collector for the lists, skipped lines and warnings of an imported file. It validates each item. */
export function createImportCollector() {
  const parsed: ParsedFile = { lists: [], unread: [], doubts: [] }
  let count = 0
  const findExceededLimit = (): ParseFailure | undefined => {
    if (count > MAX_ITEMS_PER_LIST) return TOO_MANY_ITEMS_FAILURE
    if (parsed.lists.length > MAX_LISTS) return { why: { key: 'file.tooManyLists', params: { max: MAX_OWNED_LISTS } } }
    if (parsed.unread.length > MAX_UNREAD) return { why: { key: 'file.tooManyUnread', params: { max: MAX_UNREAD } } }
    return undefined
  }

  const createReporter = (remarks: ParsedFile['unread']) => (text: string, why: FieldError, line?: number) => {
    remarks.push({
      ...(line !== undefined && { line }),
      text: toExcerpt(text),
      why
    })
  }
  const reportSkipped = createReporter(parsed.unread)
  const reportWarning = createReporter(parsed.doubts)

  /** Cleans a note, and truncates it with a warning if it is too long. */
  function truncateNote(text: string, line: number | undefined): string {
    const cleaned = cleanNote(text.slice(0, MAX_IMPORT_VALUE_LENGTH))
    if (!hasMoreCodePointsThan(cleaned, MAX_NOTE_LENGTH)) return cleaned
    reportWarning(cleaned, { key: 'file.noteCut', params: { max: MAX_NOTE_LENGTH } }, line)
    return [...cleaned.slice(0, 2 * MAX_NOTE_LENGTH)].slice(0, MAX_NOTE_LENGTH).join('').trim()
  }

  return {
    parsed,
    reportSkipped,
    reportWarning,

    /** Starts a new, empty list and returns it. */
    addList(name: string, isTemplate = false): ListData {
      const cleaned = cleanName(name)
      const list = { name: sanitizeListName(cleaned), isTemplate, items: [] }
      if (countCodePoints(list.name) < countCodePoints(cleaned))
        reportWarning(cleaned, createFieldErrorResult('field.tooLong', { max: MAX_LIST_NAME_LENGTH }).error)
      parsed.lists.push(list)
      return list
    },

    /**
     * Adds an item to a list, or reports its line as skipped if the item is invalid.
     * @param laterFields the file's values for the fields added after release 1.0, by their form names
     */
    addItem(
      list: ListData,
      item: ImportExportItem,
      text: string,
      line?: number,
      laterFields: RawFormValues = {}
    ): void {
      const checked = parseItemForm({
        ...laterFields,
        [nameField.name]: toSingleLine(item.name),
        [thousandths.name]: String(item.thousandths / QUANTITY_SCALE),
        [unit.name]: item.unit,
        [shop.name]: toSingleLine(item.shop),
        [note.name]: truncateNote(item.note, line)
      })
      if (checked.ok) {
        const { value } = checked
        count += 1
        list.items.push({ ...value, done: item.done })
        return
      }
      const [error = createFieldErrorResult('field.invalid').error] = Object.values(checked.errors)
      reportSkipped(
        text,
        checked.errors[nameField.name]?.key === 'field.required' ? { key: 'file.noName' } : error,
        line
      )
    },

    /** Returns whether the file exceeds a limit, which `result` then names. */
    isFull: (): boolean => findExceededLimit() !== undefined,

    /** Returns the collected lists, or the reason why the file is rejected. */
    result(): ParsedFile | ParseFailure {
      const failure = findExceededLimit()
      if (failure) return failure
      parsed.unread.sort((a, b) => (a.line ?? 0) - (b.line ?? 0))
      return parsed.lists.length > 0 || parsed.unread.length > 0 ? parsed : { why: { key: 'file.nothing' } }
    }
  }
}

export type ImportCollector = ReturnType<typeof createImportCollector>
