// A CalDAV server (RFC 4791) in which each active list is a collection of to-dos. See docs/task-apps.md.

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { getApiCaller } from '../../http/api/bearer.ts'
import { ApiProblem } from '../../http/api/problem.ts'
import { registerTokenRateLimits, requireCompatibleSchema } from '../../http/api/token-guards.ts'
import type { AccountRateLimits } from '../../http/request/account-limits.ts'
import { MAX_REQUEST_BODY_BYTES, registerContentEncodingCheck } from '../../http/request/body-parser.ts'
import { waitUntilSent } from '../../http/request/history-concurrency.ts'
import type { TodoService } from '../../lists/todos/service.ts'
import { createPerKeyQueue } from '../../shared/fair-queue.ts'
import { requireBasicToken } from './basic-auth.ts'
import { DavConditionError, registerDavErrorHandler } from './errors.ts'
import { sendMultistatus } from './multistatus.ts'
import { HOME_PATH } from './paths.ts'
import {
  describeHome,
  describeList,
  describeRoot,
  describeTodo,
  refuseListPropertyUpdate,
  refusePropertyUpdate,
  refuseTodoPropertyUpdate
} from './property-requests.ts'
import { reportOnList, reportOnTodo } from './reports.ts'
import { registerTodoRoutes, TODO_ROUTE } from './todo-routes.ts'

interface CalDavDeps {
  config: Config
  serverState: ServerState
  tokenService: TokenService
  todoService: TodoService
  rateLimits: AccountRateLimits
}

const LIST_ROUTE = '/dav/:list'
const XML_METHODS = ['PROPFIND', 'PROPPATCH', 'REPORT']
const REFUSED_METHODS = ['MKCALENDAR', 'MKCOL', 'MOVE', 'COPY']
const COLLECTION_METHODS = ['OPTIONS', ...XML_METHODS].join(', ')

/** Enough for a multiget of a full list. */
const MAX_REPORT_BYTES = 2 * 1024 * 1024
/** A multistatus request holds its body and a batch of items until the client has read the response. */
const MAX_CONCURRENT_READS_PER_ACCOUNT = 4

const MULTISTATUS_ROUTES = [
  // Given the site's URL, Home Assistant does not try the well-known path.
  ['PROPFIND', '/', describeRoot],
  ['PROPFIND', HOME_PATH, describeHome],
  ['PROPFIND', LIST_ROUTE, describeList],
  ['PROPFIND', TODO_ROUTE, describeTodo],
  ['PROPPATCH', HOME_PATH, refusePropertyUpdate],
  ['PROPPATCH', LIST_ROUTE, refuseListPropertyUpdate],
  ['PROPPATCH', TODO_ROUTE, refuseTodoPropertyUpdate],
  ['REPORT', LIST_ROUTE, reportOnList],
  ['REPORT', TODO_ROUTE, reportOnTodo]
] as const

export async function registerCalDav(app: FastifyInstance, deps: CalDavDeps): Promise<void> {
  for (const method of XML_METHODS) app.addHttpMethod(method, { hasBody: true })
  for (const method of REFUSED_METHODS) app.addHttpMethod(method)

  await app.register(async scope => {
    registerDavErrorHandler(scope)
    registerBodyParser(scope)
    scope.addHook('onRequest', async (_request, reply) => {
      reply.headers({ dav: '1, 3, calendar-access', 'cache-control': 'private, no-cache' })
    })
    registerAnonymousRoutes(scope)

    await scope.register(async authenticated => {
      requireCompatibleSchema(authenticated, deps.serverState)
      requireBasicToken(authenticated, deps.tokenService)
      await registerTokenRateLimits(authenticated, deps)
      registerMultistatusRoutes(authenticated, deps.todoService)
      registerTodoRoutes(authenticated, deps.todoService)
      registerRefusedRoutes(authenticated)
    })
  })
}

/** The method decides how a body is read, because apps are careless with content types. */
function registerBodyParser(scope: FastifyInstance): void {
  registerContentEncodingCheck(scope)
  scope.removeAllContentTypeParsers()
  scope.addContentTypeParser('*', { parseAs: 'buffer' }, async (request: FastifyRequest, body: Buffer) => {
    request.db.resetDeadline()
    return body
  })
}

function registerAnonymousRoutes(scope: FastifyInstance): void {
  scope.route({
    method: ['GET', 'OPTIONS', 'PROPFIND'],
    url: '/.well-known/caldav',
    // After a 301 or 302, some clients drop the body or the method.
    handler: (_request, reply) => reply.redirect(HOME_PATH, 307)
  })
  scope.options('/', (_request, reply) => reply.header('allow', 'GET, HEAD, OPTIONS, PROPFIND').send())
  for (const url of [HOME_PATH, LIST_ROUTE, TODO_ROUTE])
    scope.options(url, (_request, reply) =>
      reply.header('allow', `GET, HEAD, PUT, DELETE, ${COLLECTION_METHODS}`).send()
    )
}

function registerMultistatusRoutes(scope: FastifyInstance, todoService: TodoService): void {
  const queue = createPerKeyQueue(MAX_CONCURRENT_READS_PER_ACCOUNT)
  const waitForSlot = (request: FastifyRequest, reply: FastifyReply) =>
    new Promise<void>((resolve, reject) => {
      queue(String(getApiCaller(request).account.id), () => {
        resolve()
        return waitUntilSent(reply)
      }).catch(reject)
    })

  for (const [method, url, iterateElements] of MULTISTATUS_ROUTES) {
    scope.route({
      method,
      url,
      bodyLimit: method === 'REPORT' ? MAX_REPORT_BYTES : MAX_REQUEST_BODY_BYTES,
      preParsing: waitForSlot,
      handler: (request, reply) => sendMultistatus(reply, iterateElements(request, todoService))
    })
  }
}

function registerRefusedRoutes(scope: FastifyInstance): void {
  const refuse = (method: string[], url: string, createError: () => Error) =>
    scope.route({ method, url, handler: () => Promise.reject(createError()) })
  const siteOnlyError = () => new ApiProblem('not_allowed', { text: 'caldav.error.siteOnly' })
  const notAPageError = () =>
    new ApiProblem('method_not_allowed', { text: 'caldav.error.notAPage', headers: { allow: COLLECTION_METHODS } })

  for (const url of [HOME_PATH, LIST_ROUTE]) {
    refuse([...REFUSED_METHODS, 'PUT', 'DELETE'], url, siteOnlyError)
    refuse(['GET'], url, notAPageError)
  }
  refuse(REFUSED_METHODS, TODO_ROUTE, siteOnlyError)
  refuse(['REPORT'], HOME_PATH, () => new DavConditionError('d:supported-report'))
}
