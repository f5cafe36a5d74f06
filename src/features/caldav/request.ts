// Reads a CalDAV request's target and body.

import type { FastifyRequest } from 'fastify'
import { getApiCaller } from '../../http/api/bearer.ts'
import { loadAuthorizedList } from '../../http/auth/list-access.ts'
import { decodeUtf8 } from '../../http/request/body-parser.ts'
import type { Language } from '../../i18n/index.ts'
import { parseNumericId } from '../../lists/ids.ts'
import type { TodoList, TodoService } from '../../lists/todos/service.ts'
import type { Todo } from '../../lists/todos/todo.ts'
import { notFoundError } from '../../shared/errors.ts'
import { malformedRequestError } from './errors.ts'
import { findTodoName, getListPath } from './paths.ts'
import { parseXml, type XmlElement } from './xml.ts'

/** `Accept-Language` plays no part: many apps send none, and a to-do must look the same in every request. */
export const getTodoLanguage = (request: FastifyRequest): Language => getApiCaller(request).language ?? 'en'

/** @throws AppError not_found, not_allowed */
export async function loadTodoList(request: FastifyRequest, todoService: TodoService): Promise<TodoList> {
  const access = await loadAuthorizedList(request, { parseId: parseNumericId, getBasePath: getListPath })
  const list = await todoService.findList(request.db, { ...access, language: getTodoLanguage(request) })
  if (!list) throw notFoundError()
  return list
}

/** @throws AppError not_found */
export async function loadTodo({ db, url }: FastifyRequest, todoService: TodoService, list: TodoList): Promise<Todo> {
  const name = findTodoName(list.row.id, url)
  const todo = name && (await todoService.find(db, list, name))
  if (!todo) throw notFoundError()
  return todo
}

export const getBodyBytes = ({ body }: FastifyRequest): Buffer => (body as Buffer | undefined) ?? Buffer.alloc(0)

/** Returns undefined for an empty body. */
export async function readXmlBody(request: FastifyRequest): Promise<XmlElement | undefined> {
  const text = decodeUtf8(getBodyBytes(request)).trim()
  try {
    return text === '' ? undefined : await parseXml(text)
  } catch {
    throw malformedRequestError()
  }
}
