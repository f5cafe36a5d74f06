import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { isOwnDeviceHost, listLocalNetworkUrls } from '../../shared/local-network.ts'
import { isForwarded } from './forwarded-headers.ts'

type ShareableUrlConfig = Pick<Config, 'host' | 'publicUrl' | 'trustProxy'>

interface ShareableUrl {
  baseUrl: string
  /** The only place from which the URL can be opened, or null if no such limit is known. */
  limitedTo: 'computer' | 'network' | null
}

/**
 * Chooses the base URL to show for use on another device. A URL such as `http://localhost:5000` is replaced by the
 * server's address on the local network, if it has one and the user sits at that machine.
 */
export function getShareableBaseUrl(
  config: ShareableUrlConfig,
  request: FastifyRequest,
  baseUrl: string
): ShareableUrl {
  if (!URL.canParse(baseUrl) || !isOwnDeviceHost(new URL(baseUrl).hostname)) return { baseUrl, limitedTo: null }
  const [networkUrl] = isDirectLocalRequest(config, request)
    ? listLocalNetworkUrls(config.host, request.socket.localPort ?? 0)
    : []
  return networkUrl ? { baseUrl: networkUrl, limitedTo: 'network' } : { baseUrl, limitedTo: 'computer' }
}

/**
 * Whether a browser on this machine sent the request. A proxy on this machine also connects over loopback, and its
 * clients can send any `Host` and `Origin`, so every sign of a proxy counts against it.
 */
function isDirectLocalRequest({ publicUrl, trustProxy }: ShareableUrlConfig, request: FastifyRequest): boolean {
  const { socket } = request
  return (
    publicUrl === undefined &&
    trustProxy.length === 0 &&
    isOwnDeviceHost(socket.remoteAddress ?? '') &&
    (request.port ?? 80) === socket.localPort &&
    !isForwarded(request)
  )
}
