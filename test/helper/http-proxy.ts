import { once } from 'node:events'
import { createServer, type IncomingMessage, type OutgoingHttpHeaders, type RequestListener, request } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

export interface StubbedProxyResponse {
  status: number
  body: string
  headers?: OutgoingHttpHeaders
}

export interface InterceptingHttpProxy {
  url: string
  /** The port of the upstream server. */
  target: number
  /** The requests received so far, each as `POST /path`. */
  requests: string[]
  /**
   * Sets the handler for later requests. It returns a response for the proxy to send, `drop` to close the connection,
   * or undefined to forward the request. Open event streams are closed.
   */
  intercept(decide?: (request: IncomingMessage) => StubbedProxyResponse | 'drop' | undefined): void
}

/**
 * Starts a reverse proxy that can respond in the server's place. Unlike Playwright's routes, it also sees a service
 * worker's requests. With `pem`, a certificate for `localhost` and its key, it terminates TLS.
 */
export async function startInterceptingHttpProxy(
  t: TestCleanupScope,
  target: number,
  pem?: string
): Promise<InterceptingHttpProxy> {
  let decide: Parameters<InterceptingHttpProxy['intercept']>[0]
  const streams = new Set<IncomingMessage>()
  const handle: RequestListener = (incoming, outgoing) => {
    const { method, url: path, headers } = incoming
    if (pem) headers['x-forwarded-proto'] = 'https'
    proxy.requests.push(`${method} ${path}`)
    const intercepted = decide?.(incoming)
    if (intercepted === 'drop') return void incoming.socket.destroy()
    if (intercepted) {
      incoming
        .resume()
        .once('end', () => outgoing.writeHead(intercepted.status, intercepted.headers).end(intercepted.body))
      return
    }
    if (headers.accept === 'text/event-stream') streams.add(incoming)
    const forwarded = request(
      { host: '127.0.0.1', port: proxy.target, method, path, headers, agent: false },
      response => {
        outgoing.writeHead(response.statusCode ?? 502, response.headers).flushHeaders()
        response.on('error', () => outgoing.destroy()).pipe(outgoing)
      }
    )
    forwarded.on('error', () => outgoing.destroy())
    outgoing.once('close', () => {
      streams.delete(incoming)
      forwarded.destroy()
    })
    incoming.pipe(forwarded)
  }
  const server = pem ? createTlsServer({ cert: pem, key: pem }, handle) : createServer(handle)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  registerTestCleanup(t, () => {
    server.close()
    server.closeAllConnections()
  })
  const proxy: InterceptingHttpProxy = {
    url: `${pem ? 'https://localhost' : 'http://127.0.0.1'}:${(server.address() as AddressInfo).port}`,
    target,
    requests: [],
    intercept(next) {
      decide = next
      for (const stream of streams) stream.socket.destroy()
    }
  }
  return proxy
}
