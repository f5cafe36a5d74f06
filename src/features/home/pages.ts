import type { FastifyInstance } from 'fastify'
import { redirectToLastList } from '../../http/auth/last-list.ts'
import type { LastListService } from '../../lists/last-used/service.ts'

export function registerHomeRoutes(
  app: FastifyInstance,
  { lastListService }: { lastListService: LastListService }
): void {
  app.get('/', async (request, reply) =>
    request.account ? redirectToLastList(reply, lastListService, request.account.id) : reply.page('site/index')
  )
  // The service worker caches this page for all accounts, and shows it offline in place of pages that it has not cached.
  app.get('/sem-ligacao', { config: { ignoresSession: true } }, (_request, reply) => reply.page('errors/offline'))
}
