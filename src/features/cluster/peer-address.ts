import type { FastifyInstance } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'

/**
 * Makes the server's heartbeats carry an address only while it holds its port. A successor may take the port while this
 * server finishes its requests, and the two must not look like servers on different hosts with the same address.
 */
export function registerPeerAddress(
  app: FastifyInstance,
  { config, serverState }: { config: Config; serverState: ServerState }
): void {
  app.addHook('onListen', async () => {
    if (config.peerAddress !== undefined) serverState.setAddress(config.peerAddress)
  })
  app.addHook('preClose', async () => serverState.setAddress(''))
}
