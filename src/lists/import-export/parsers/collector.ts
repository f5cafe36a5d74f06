import { type FieldError, fail } from '../../../shared/field-error.ts'
import { CONTROL, isLonger, lengthOf, withoutUnseen } from '../../../shared/text.ts'
import { ONE } from '../../items/quantity.ts'
import { entryForm, MAX_ITEMS } from '../../items/schema.ts'
import { MAX_NOTE } from '../../quick-entry/entries.ts'
import { MAX_NAME } from '../../schema.ts'
import { type FileItem, type FileList, MAX_LINES, type NotRead, type ReadFile } from '../types.ts'

/** More is refused at once: reading it would hold a web server up. */
export const tooMany: NotRead = { why: { key: 'file.tooMany', params: { max: MAX_ITEMS } } }

const MAX_SHOWN = 80
/** Reading stops at this many lists, which is more than an account may have. */
const MAX_LISTS = 1000

const shortened = (text: string, max = MAX_SHOWN): string =>
  isLonger(text, max) ? `${[...text.slice(0, 2 * max)].slice(0, max - 1).join('')}…` : text

/** Of a longer text only the beginning is looked at: it is too long for any field, and patterns would take their time. */
export const MAX_FAR = 4 * MAX_NOTE

/** Cells and JSON may have several lines where an item has one. */
const breaks = /[\t\n\v\f\r\u0085\u2028\u2029]+/g
const inOneLine = (text: string): string => text.replace(breaks, ' ').trim()

const controls = new RegExp(`[${CONTROL}]`, 'gu')
const cleanName = (name: string): string =>
  withoutUnseen(inOneLine(name.slice(0, MAX_FAR)).replace(controls, '')).trim()

/** Makes a name that a list may have of any text. */
export const asListName = (name: string): string => shortened(cleanName(name), MAX_NAME)

const { type, thousandths, unit, shop, note } = entryForm.fields

/** Collects the lists and remarks of a file, and validates each item. */
export function gathering() {
  const found: ReadFile = { lists: [], unread: [], doubts: [] }
  let count = 0
  const isFull = () => count > MAX_ITEMS || found.lists.length > MAX_LISTS || found.unread.length > MAX_LINES

  const remarkOn = (remarks: ReadFile['unread']) => (text: string, why: FieldError, line?: number) => {
    remarks.push({ ...(line !== undefined && { line }), text: shortened(inOneLine(text.slice(0, MAX_FAR))), why })
  }
  const unread = remarkOn(found.unread)
  const doubt = remarkOn(found.doubts)

  /** Cuts a note that is too long, with a warning. */
  function fittingNote(text: string, line: number | undefined): string {
    const whole = withoutUnseen(
      text
        .slice(0, MAX_FAR)
        .replace(/\r\n?|[\u0085\u2028\u2029]/g, '\n')
        .replace(/[\t\v\f]/g, ' ')
    ).trim()
    if (!isLonger(whole, MAX_NOTE)) return whole
    doubt(whole, { key: 'file.noteCut', params: { max: MAX_NOTE } }, line)
    return [...whole.slice(0, 2 * MAX_NOTE)].slice(0, MAX_NOTE).join('').trim()
  }

  return {
    found,
    unread,
    doubt,

    /** A list to put items on. */
    list(name: string, isTemplate = false): FileList {
      const whole = cleanName(name)
      const list = { name: asListName(whole), isTemplate, items: [] }
      if (lengthOf(list.name) < lengthOf(whole)) doubt(whole, fail('field.tooLong', { max: MAX_NAME }).error)
      found.lists.push(list)
      return list
    },

    /** Puts an item on a list, or says why not. */
    add(list: FileList, item: FileItem, text: string, line?: number): void {
      count += 1
      const checked = entryForm.check({
        [type.name]: inOneLine(item.type),
        [thousandths.name]: String(item.thousandths / ONE),
        [unit.name]: item.unit,
        [shop.name]: inOneLine(item.shop),
        [note.name]: fittingNote(item.note, line)
      })
      if (checked.ok) {
        const { value } = checked
        list.items.push({ ...value, done: item.done })
        return
      }
      const [wrong = fail('field.invalid').error] = Object.values(checked.errors)
      unread(text, checked.errors[type.name]?.key === 'field.required' ? { key: 'file.noName' } : wrong, line)
    },

    isFull,

    /** The lists, or the reason why the file is refused. */
    result(): ReadFile | NotRead {
      if (isFull()) return tooMany
      return found.lists.length > 0 || found.unread.length > 0 ? found : { why: { key: 'file.nothing' } }
    }
  }
}

export type Gathering = ReturnType<typeof gathering>
