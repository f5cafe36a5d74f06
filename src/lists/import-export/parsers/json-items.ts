import { ONE, quantityIn, readUnit } from '../../items/quantity.ts'
import { MAX_LINE } from '../../quick-entry/entries.ts'
import { readLine } from '../../quick-entry/line.ts'
import type { FileItem, FileList } from '../types.ts'
import { type Gathering, MAX_FAR } from './collector.ts'

/** Items in JSON, under the names that we have for their fields. */

export type Json = Record<string, unknown>

export const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
export const objectsIn = (value: unknown): Json[] => (Array.isArray(value) ? value.filter(isObject) : [])
export const text = (...values: unknown[]): string => {
  const found = values.find(value => typeof value === 'string' || typeof value === 'number')
  return found === undefined ? '' : String(found).slice(0, MAX_FAR)
}

export const notesOf = (...notes: string[]): string => notes.filter(Boolean).join('\n')

export function addAll(gathered: Gathering, list: FileList, items: readonly unknown[]): void {
  for (const item of items) {
    if (gathered.isFull()) return
    const read = typeof item === 'string' ? itemOfLine(item) : isObject(item) ? itemOf(item) : undefined
    const shown = isObject(item) ? Object.values(item).filter(isShown).join(' ') : String(item ?? '')
    if (read) gathered.add(list, read, shown)
    else gathered.unread(shown, { key: 'file.noName' })
  }
}

const isShown = (value: unknown): boolean => typeof value === 'number' || (typeof value === 'string' && value !== '')

function itemOfLine(line: string): FileItem | undefined {
  const { value } = line.length > MAX_LINE ? {} : readLine(line)
  return value && { ...value, type: value.name, note: '' }
}

/** An item under the names of the API, of the guide's JSON, or of the database's tables. Without a quantity its name may have one. */
function itemOf(item: Json): FileItem {
  const type = text(item.name, item.type, item.tipo)
  const isCounted = [item.quantity, item.quantidade, item.thousandths].some(it => it !== undefined)
  const read = isCounted || item.unit !== undefined ? undefined : itemOfLine(type)
  const unit = readUnit(item.unit).value
  return {
    type,
    thousandths: thousandthsIn(item),
    unit: unit ?? '',
    shop: text(item.shop, item.local) || (read?.shop ?? ''),
    note: notesOf(text(item.note), unit === undefined ? text(item.unit) : ''),
    done: item.done === true || (item.doneAt ?? null) !== null || read?.done === true,
    ...(read && { type: read.type, thousandths: read.thousandths, unit: read.unit })
  }
}

function thousandthsIn(item: Json): number {
  const quantity = Number(item.quantity ?? item.quantidade ?? 1)
  const { thousandths } = item
  return typeof thousandths === 'number' ? quantityIn({ quantity, thousandths }) : Math.round(quantity * ONE)
}
