// An item as task apps see it. src/features/caldav/ converts it to and from iCalendar.

import { hash } from 'node:crypto'
import type { Language } from '../../i18n/index.ts'
import { isUrgent } from '../../model/row/timing.ts'
import type { Item } from '../changes/rows.ts'
import { NO_EXTRAS, type TodoExtras } from '../items/todo-extras.ts'
import type { TodoIdentity } from './identity.ts'
import { formatSummary, toItemNote } from './text.ts'

export interface StoredTodo extends TodoIdentity {
  item: Item
  /** JSON, which takes far less memory while a batch waits for its client. */
  extras: string | null
}

export interface SubmittedTodo extends TodoIdentity {
  summary: string
  description: string
  isDone: boolean
  /** By the app's clock. */
  completedAt: number | undefined
  productId: string
  propertyNames: string[]
  extras: TodoExtras
}

/** How an app comes by the to-do that it sends. */
export interface TodoApp {
  id: string
  /** A `current` copy has the current ETag. A `merged` one was fetched just now, apart from the fields that its user edited. */
  copy: 'current' | 'merged' | 'cached'
  /** How long ago the app may have last read the list. */
  maxAgeMs: number
  /** Whether it reads a to-do that it has written before its user can change it again. */
  rereads: boolean
}

/** An extra that changes whenever a write is not applied in full, and with it the ETag. Apps send it back. */
const REVISION = 'x-carrinho-revision'

export const findRevision = ({ properties }: TodoExtras): unknown => properties.find(([name]) => name === REVISION)?.[3]

export function withRevision(extras: TodoExtras, revision: unknown): TodoExtras {
  const others = extras.properties.filter(([name]) => name !== REVISION)
  return { ...extras, properties: revision ? [...others, [REVISION, {}, 'unknown', String(revision)]] : others }
}

export interface Todo extends Omit<SubmittedTodo, 'isDone' | 'completedAt' | 'productId' | 'propertyNames'> {
  itemId: number
  doneAt: number | null
  isUrgent?: true
  /**
   * A quoted digest of the other members. The item's version would also change with a price or an aisle, and some apps
   * discard their user's edit after a 412.
   */
  etag: string
}

export function toTodo({ item, name, uid, extras: json }: StoredTodo, language: Language): Todo {
  const stored: TodoExtras = json === null ? NO_EXTRAS : JSON.parse(json)
  const { longNote = '', ...withoutLongNote } = stored
  const extras: TodoExtras = toItemNote(longNote) === item.note ? stored : withoutLongNote
  const description = extras.longNote ?? item.note
  const summary = formatSummary(item, language)
  const content = {
    itemId: item.id,
    name,
    uid,
    summary,
    description,
    doneAt: item.doneAt,
    extras,
    ...(isUrgent(item) && { isUrgent: true as const })
  }
  return { ...content, etag: `"${hash('sha256', JSON.stringify(content)).slice(0, 24)}"` }
}

/** The ETags of a request's `If-Match` and `If-None-Match`. */
export type TodoPreconditions = Record<'ifMatch' | 'ifNoneMatch', string[] | '*' | undefined>

export function meetsPreconditions({ ifMatch, ifNoneMatch }: TodoPreconditions, current: Todo | undefined): boolean {
  const matches = (etags: string[] | '*') => current !== undefined && (etags === '*' || etags.includes(current.etag))
  return (ifMatch === undefined || matches(ifMatch)) && (ifNoneMatch === undefined || !matches(ifNoneMatch))
}
