import type { FastifyInstance, FastifyRequest } from 'fastify'
import { createMissingHostFinder } from '../../cluster/missing-hosts.ts'
import type { ServerStore } from '../../cluster/silent-servers.ts'
import { createSlowDbNodeFinder } from '../../cluster/slow-nodes.ts'
import type { Config } from '../../config/config.ts'
import { sendPage } from '../../http/response/respond.ts'
import { identifyDatabaseNode, type ServerInfoRouteDeps } from './server-page.ts'

const MAX_SLOW_NODE_REPORT_AGE_MS = 15_000

/**
 * Registers `/cluster`, the demonstration page: which server and database node respond, by which route, and whether any
 * acknowledged write is missing.
 */
export function registerClusterDemoPage(
  app: FastifyInstance,
  { config, serverState, store }: ServerInfoRouteDeps & { config: Config; store: ServerStore }
): void {
  const findSlowNodes = createSlowDbNodeFinder(store, MAX_SLOW_NODE_REPORT_AGE_MS)
  const findMissingHosts = createMissingHostFinder(store, serverState.serverName)
  const describeSession = ({ session: { signedIn } }: FastifyRequest) =>
    signedIn
      ? { madeOn: signedIn.madeOn, since: new Date(signedIn.createdAt).toISOString(), email: signedIn.account.email }
      : null

  app.get('/cluster', { config: { worksInOutage: true } }, async (request, reply) => {
    const session = describeSession(request)
    const { silentServers, missingNodeCount } = await findMissingHosts()
    return sendPage(reply, {
      json: () => {
        // Scripts must not mistake an outage for being signed out.
        if (request.outage) throw request.outage
        return {
          server: serverState.serverName,
          databaseNode: request.db.node ?? null,
          ...findSlowNodes(),
          silentServers,
          missingNodeCount,
          session
        }
      },
      page: async () => {
        const { node, role } = await identifyDatabaseNode(request, store)
        const { slowNodes, nodesOut } = findSlowNodes()
        return reply.page('site/cluster', {
          node: role === 'no quorum' ? null : node,
          slowNodes: slowNodes.join(', '),
          nodesOut: nodesOut.join(', '),
          silentServers: silentServers.join(', '),
          missingNodeCount,
          sessionKnown: !request.outage,
          session: session && {
            server: session.madeOn,
            since: session.since,
            now: serverState.serverName
          },
          signup: config.signup
        })
      }
    })
  })
}
