import type { FastifyInstance } from 'fastify'

export function indexPage(app: FastifyInstance): void {
  app.get('/', (_request, reply) => reply.page('index'))
  // Browsers keep it, for pages that they have not kept.
  app.get('/sem-ligacao', (_request, reply) => reply.page('offline'))
}
