// What is known about the apps that write without `If-Match`, from their source code.

import type { FastifyRequest } from 'fastify'
import { getApiCaller } from '../../http/api/bearer.ts'
import type { SubmittedTodo, TodoApp, TodoPreconditions } from '../../lists/todos/todo.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'

/** Twice Home Assistant's polling interval. */
const HOME_ASSISTANT_MAX_AGE_MS = 30 * 60_000

/** Each app has its own password. */
export const getAppId = (request: FastifyRequest): string =>
  computeSha256Digest('app', getApiCaller(request).tokenId).slice(0, 8)

export function identifyApp(
  request: FastifyRequest,
  { productId, propertyNames }: SubmittedTodo,
  { ifMatch }: TodoPreconditions
): TodoApp {
  const app: TodoApp = { id: getAppId(request), copy: 'cached', maxAgeMs: Infinity, rereads: true }
  if (Array.isArray(ifMatch)) return { ...app, copy: 'current' }
  if (productId.startsWith('+//IDN tasks.org//')) return { ...app, copy: 'merged' }
  // Any app sends back the kept properties of Errands, but progress is not kept.
  const isErrands = ['x-errands-expanded', 'percent-complete'].every(name => propertyNames.includes(name))
  if (isErrands) return { ...app, rereads: false }
  const isPythonCalDav = request.headers['user-agent']?.startsWith('python-caldav/')
  return isPythonCalDav ? { ...app, maxAgeMs: HOME_ASSISTANT_MAX_AGE_MS } : app
}
