import type { FastifyReply, FastifyRequest } from 'fastify'
import { listBasePath } from '../../lists/ids.ts'
import type { LastListService } from '../../lists/last-used/service.ts'
import { toSafeLocalPath } from '../request/local-path.ts'

const getLastListPath = async (
  { db }: FastifyRequest,
  lastListService: LastListService,
  accountId: number
): Promise<string> => {
  const id = await lastListService.getListToOpen(db, accountId)
  return id === undefined ? '/listas/' : `${listBasePath(id)}/`
}

/** Redirects to the list that an account used last. */
export const redirectToLastList = async (
  reply: FastifyReply,
  lastListService: LastListService,
  accountId: number
): Promise<FastifyReply> =>
  reply
    .header('cache-control', 'no-store')
    .redirect(await getLastListPath(reply.request, lastListService, accountId), 302)

/** Returns the path to redirect to after login: `next` if it is a page other than the home page, or the last list. */
export async function getPostLoginPath(
  request: FastifyRequest,
  lastListService: LastListService,
  accountId: number,
  next: unknown
): Promise<string> {
  const path = toSafeLocalPath(next) ?? '/'
  return path === '/' ? getLastListPath(request, lastListService, accountId) : path
}

export const isPrefetch = ({ headers }: FastifyRequest): boolean =>
  (headers.purpose ?? headers['sec-purpose']) !== undefined

/** Returns false for a refresh by the page's script, and for a prefetch by the service worker or the browser. */
export const isPageViewByUser = (request: FastifyRequest): boolean =>
  request.method === 'GET' && request.headers['x-seen-version'] === undefined && !isPrefetch(request)
