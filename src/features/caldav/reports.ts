// The reports of RFC 4791 and 6578. Each yields the elements of a multistatus response.

import type { FastifyRequest } from 'fastify'
import { getApiCaller } from '../../http/api/bearer.ts'
import { formatSyncToken } from '../../lists/todos/identity.ts'
import type { TodoList, TodoService } from '../../lists/todos/service.ts'
import type { Todo } from '../../lists/todos/todo.ts'
import { yieldIfDue } from '../../shared/event-loop.ts'
import type { DbSession } from '../../store/db-session.ts'
import { DavConditionError, malformedRequestError } from './errors.ts'
import { compileFilter, findRequiredUidPart } from './filter.ts'
import { toCalendar } from './icalendar.ts'
import { createResourceFormatter, formatNotFound } from './multistatus.ts'
import { findTodoName, getTodoPath } from './paths.ts'
import { loadTodo, loadTodoList, readXmlBody } from './request.ts'
import { toTodoResource } from './resources.ts'
import { findChild, findChildren, formatElement, type XmlElement } from './xml.ts'

interface ReportContext {
  todoService: TodoService
  db: DbSession
  list: TodoList
  body: XmlElement
  format(todo: Todo, path?: string): string
}

async function* runQuery(
  { todoService, db, list, body, format }: ReportContext,
  ids: number[]
): AsyncGenerator<string> {
  const matches = compileFilter(body)
  for await (const { todo } of todoService.iterateByIds(db, list, ids)) {
    if (todo && matches(toCalendar(list, todo))) yield format(todo)
    // A filter may take long for one to-do.
    await yieldIfDue()
  }
}

/** Each response has the path as the client spelled it, by which the client looks it up. */
async function* runMultiget({ todoService, db, list, body, format }: ReportContext): AsyncGenerator<string> {
  const pathsByName = new Map<string, string>()
  for (const { text } of findChildren(body, 'd:href')) {
    const href = text.trim()
    const name = findTodoName(list.row.id, href)
    if (name === undefined) yield formatNotFound(href)
    else pathsByName.set(name, href.startsWith('/') ? href : getTodoPath(list.row.id, name))
  }
  for await (const { name, todo } of todoService.iterateByNames(db, list, [...pathsByName.keys()])) {
    const path = pathsByName.get(name) as string
    yield todo ? format(todo, path) : formatNotFound(path)
  }
}

async function* runSync({ todoService, db, list, body, format }: ReportContext): AsyncGenerator<string> {
  const token = findChild(body, 'd:sync-token')?.text.trim()
  const changes = token
    ? await todoService.findChanges(db, list, token)
    : { ids: await todoService.findItemIds(db, list), retiredNames: new Set<string>() }
  if (!changes) throw new DavConditionError('d:valid-sync-token')
  const { ids, retiredNames } = changes
  // No token stands for a part of a change, so the result cannot be truncated (RFC 6578, section 3.7).
  const limit = findChild(findChild(body, 'd:limit'), 'd:nresults')
  if (limit && ids.length + retiredNames.size > Number(limit.text))
    throw new DavConditionError('d:number-of-matches-within-limits')
  for await (const { name, todo } of todoService.iterateByIds(db, list, ids)) {
    // An app may have used the name again.
    retiredNames.delete(name)
    if (todo) yield format(todo)
    else if (token) yield formatNotFound(getTodoPath(list.row.id, name))
  }
  for (const name of retiredNames) yield formatNotFound(getTodoPath(list.row.id, name))
  yield formatElement('d:sync-token', formatSyncToken(list.row))
}

async function readReport(request: FastifyRequest, todoService: TodoService): Promise<ReportContext> {
  const list = await loadTodoList(request, todoService)
  const body = await readXmlBody(request)
  if (!body) throw malformedRequestError()
  const formatResource = createResourceFormatter(body)
  const format = (todo: Todo, path?: string) =>
    formatResource({ ...toTodoResource(getApiCaller(request), list, todo), ...(path && { path }) })
  return { todoService, db: request.db, list, body, format }
}

export async function* reportOnList(request: FastifyRequest, todoService: TodoService): AsyncGenerator<string> {
  const context = await readReport(request, todoService)
  const { db, list, body } = context
  if (body.name === 'c:calendar-query')
    yield* runQuery(context, await todoService.findItemIds(db, list, findRequiredUidPart(body)))
  else if (body.name === 'c:calendar-multiget') yield* runMultiget(context)
  else if (body.name === 'd:sync-collection') yield* runSync(context)
  else throw new DavConditionError('d:supported-report')
}

export async function* reportOnTodo(request: FastifyRequest, todoService: TodoService): AsyncGenerator<string> {
  const context = await readReport(request, todoService)
  const { itemId } = await loadTodo(request, todoService, context.list)
  if (context.body.name === 'c:calendar-query') yield* runQuery(context, [itemId])
  else if (context.body.name === 'c:calendar-multiget') yield* runMultiget(context)
  else throw new DavConditionError('d:supported-report')
}
