import type { FastifyInstance } from 'fastify'
import { handleLogoutRequest } from '../../http/auth/logout.ts'

export function registerLogoutRoutes(app: FastifyInstance): void {
  app.get('/logout', async (request, reply) => {
    if (!request.account) return reply.redirect('/', 302)
    return reply.page('auth/logout')
  })

  app.post('/logout', handleLogoutRequest)
}
