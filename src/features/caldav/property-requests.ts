// PROPFIND and PROPPATCH. Each function yields the elements of a multistatus response.

import type { FastifyRequest } from 'fastify'
import { getApiCaller } from '../../http/api/bearer.ts'
import type { TodoService } from '../../lists/todos/service.ts'
import { DavConditionError, malformedRequestError } from './errors.ts'
import { createResourceFormatter, formatPropstat, formatResponse } from './multistatus.ts'
import { getTodoLanguage, loadTodo, loadTodoList, readXmlBody } from './request.ts'
import { ROOT_RESOURCE, toHomeResource, toListResource, toTodoResource } from './resources.ts'
import { findChild, formatElement } from './xml.ts'

async function readPropfind(request: FastifyRequest) {
  const body = await readXmlBody(request)
  // The default of RFC 4918 is infinity, which would have to be refused above a list.
  const depth = String(request.headers.depth ?? '1').toLowerCase()
  if ((body && body.name !== 'd:propfind') || !['0', '1', 'infinity'].includes(depth)) throw malformedRequestError()
  return { depth, format: createResourceFormatter(body), caller: getApiCaller(request) }
}

export async function* describeRoot(request: FastifyRequest): AsyncGenerator<string> {
  yield (await readPropfind(request)).format(ROOT_RESOURCE)
}

export async function* describeHome(request: FastifyRequest, todoService: TodoService): AsyncGenerator<string> {
  const { depth, format, caller } = await readPropfind(request)
  if (depth === 'infinity') throw new DavConditionError('d:propfind-finite-depth')
  yield format(toHomeResource(caller))
  if (depth === '0') return
  for (const list of await todoService.findLists(request.db, caller.account.id, getTodoLanguage(request)))
    yield format(toListResource(caller, list))
}

export async function* describeList(request: FastifyRequest, todoService: TodoService): AsyncGenerator<string> {
  const list = await loadTodoList(request, todoService)
  const { depth, format, caller } = await readPropfind(request)
  yield format(toListResource(caller, list))
  if (depth === '0') return
  const ids = await todoService.findItemIds(request.db, list)
  for await (const { todo } of todoService.iterateByIds(request.db, list, ids))
    if (todo) yield format(toTodoResource(caller, list, todo))
}

export async function* describeTodo(request: FastifyRequest, todoService: TodoService): AsyncGenerator<string> {
  const list = await loadTodoList(request, todoService)
  const { format, caller } = await readPropfind(request)
  yield format(toTodoResource(caller, list, await loadTodo(request, todoService, list)))
}

/** Refuses each property on its own. Apple's apps set a colour and an order, and fail if the whole request does. */
export async function* refusePropertyUpdate(request: FastifyRequest): AsyncGenerator<string> {
  const body = await readXmlBody(request)
  if (body?.name !== 'd:propertyupdate') throw malformedRequestError()
  const properties = body.children.flatMap(instruction => findChild(instruction, 'd:prop')?.children ?? [])
  const elements = properties.map(({ name }) => formatElement(name))
  yield formatResponse(request.url, formatPropstat(elements, 403))
}

export async function* refuseListPropertyUpdate(
  request: FastifyRequest,
  todoService: TodoService
): AsyncGenerator<string> {
  await loadTodoList(request, todoService)
  yield* refusePropertyUpdate(request)
}

export async function* refuseTodoPropertyUpdate(
  request: FastifyRequest,
  todoService: TodoService
): AsyncGenerator<string> {
  await loadTodo(request, todoService, await loadTodoList(request, todoService))
  yield* refusePropertyUpdate(request)
}
