import type { FastifyInstance, FastifyRequest } from 'fastify'
import { problemForReason } from '../../http/response/error-map.ts'
import { matchesIfNoneMatch, parseEtags } from '../../http/response/etags.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { TodoService } from '../../lists/todos/service.ts'
import { meetsPreconditions, type TodoPreconditions } from '../../lists/todos/todo.ts'
import { MAX_TODO_BYTES } from '../../model/limits.ts'
import { notFoundError } from '../../shared/errors.ts'
import { getAppId, identifyApp } from './apps.ts'
import { DavConditionError } from './errors.ts'
import { formatTodo, TODO_CONTENT_TYPE } from './icalendar.ts'
import { parseTodo } from './parse-todo.ts'
import { findTodoName, getTodoPath } from './paths.ts'
import { getBodyBytes, loadTodo, loadTodoList } from './request.ts'
import { formatHref } from './xml.ts'

/** A wildcard, because Fastify limits a parameter to 100 characters. */
export const TODO_ROUTE = '/dav/:list/*'

function getPreconditions({ headers }: FastifyRequest): TodoPreconditions {
  const parse = (header: string | undefined) => (header ? parseEtags(header) : undefined)
  return { ifMatch: parse(headers['if-match']), ifNoneMatch: parse(headers['if-none-match']) }
}

export function registerTodoRoutes(scope: FastifyInstance, todoService: TodoService): void {
  scope.get(TODO_ROUTE, async (request, reply) => {
    const list = await loadTodoList(request, todoService)
    const todo = await loadTodo(request, todoService, list)
    if (!meetsPreconditions({ ...getPreconditions(request), ifNoneMatch: undefined }, todo))
      throw problemForReason('stale')
    reply.header('etag', todo.etag)
    if (matchesIfNoneMatch(request, todo.etag)) return reply.status(304).send()
    return reply.type(TODO_CONTENT_TYPE).send(formatTodo(list, todo))
  })

  // The response has no ETag, because the to-do is not stored as it was sent (RFC 4791, section 5.3.4).
  scope.put(TODO_ROUTE, { bodyLimit: MAX_TODO_BYTES }, async (request, reply) => {
    const list = await loadTodoList(request, todoService)
    const name = findTodoName(list.row.id, request.url)
    if (name === undefined) throw new DavConditionError('c:valid-calendar-object-resource')
    const [submitted, preconditions] = [parseTodo(name, getBodyBytes(request)), getPreconditions(request)]
    const app = identifyApp(request, submitted, preconditions)
    const result = await todoService.put(request.db, list, submitted, preconditions, app)
    switch (result.status) {
      case 'applied':
      case 'replayed':
        return reply.status(result.isCreated ? 201 : 204).send()
      case 'nothingToDo':
        return reply.status(204).send()
      case 'uidConflict':
        throw new DavConditionError('c:no-uid-conflict', formatHref(getTodoPath(list.row.id, result.name)))
      case 'extrasTooLarge':
        throw new DavConditionError('c:max-resource-size')
      default:
        throw problemForReason(result.status)
    }
  })

  scope.delete(TODO_ROUTE, async (request, reply) => {
    const list = await loadTodoList(request, todoService)
    const name = findTodoName(list.row.id, request.url)
    if (name === undefined) throw notFoundError()
    const result = await todoService.remove(request.db, list, name, getPreconditions(request), getAppId(request))
    if (!isSuccess(result)) throw problemForReason(result.status)
    return reply.status(204).send()
  })
}
