import type { FastifyInstance } from 'fastify'

export function registerHomeRoutes(app: FastifyInstance): void {
  app.get('/', (_request, reply) => reply.page('site/index'))
  // The service worker caches this page, and shows it offline in place of pages that it has not cached.
  app.get('/sem-ligacao', (_request, reply) => reply.page('errors/offline'))
}
