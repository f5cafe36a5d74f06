import type { FastifyInstance } from 'fastify'
import { yieldIfDue } from '../../shared/event-loop.ts'

const LONG_BODY_LENGTH = 1_000_000

/** Lets other requests run between serialising, encoding and writing a long body. Fastify would do all in one turn. */
export function yieldDuringLongBodies(scope: FastifyInstance): void {
  scope.addHook('onSend', (_request, _reply, payload, done) => {
    if (typeof payload !== 'string' || payload.length < LONG_BODY_LENGTH) return done()
    encodeYielding(payload).then(bytes => done(null, bytes), done)
  })
}

async function encodeYielding(body: string): Promise<Buffer> {
  await yieldIfDue()
  const bytes = Buffer.from(body)
  await yieldIfDue()
  return bytes
}
