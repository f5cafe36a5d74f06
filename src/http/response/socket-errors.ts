import { randomUUID } from 'node:crypto'
import { type OutgoingMessage, STATUS_CODES } from 'node:http'
import type { Socket } from 'node:net'
import type { FastifyBaseLogger } from 'fastify'
import type { LogThrottle } from '../logging/log-throttle.ts'
import { SECURITY_HEADERS } from './security-headers.ts'

interface ClientError extends Error {
  code?: string
}

const getStatus = (code: string | undefined): 400 | 408 | 431 => {
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT') return 408
  return code === 'HPE_HEADER_OVERFLOW' ? 431 : 400
}

const ERROR_BODIES = {
  400: { error: 'bad_request' },
  408: { error: 'too_slow' },
  // Only the browser's user can fix this, so the response explains how.
  431: {
    error: 'headers_too_large',
    message: 'The headers of this request are too large. In a browser: delete the cookies of this host.'
  }
}

interface SocketErrorDeps {
  serverName: string
  log: FastifyBaseLogger
  logThrottled: LogThrottle
}

/**
 * Responds to a request that Node rejects before routing: one that is too slow, has oversized headers, or is not valid
 * HTTP.
 */
export function handleClientSocketError(
  error: ClientError,
  socket: Socket,
  { serverName, log, logThrottled }: SocketErrorDeps
): void {
  if (error.code === 'ECONNRESET' || socket.destroyed) return
  // Browsers open connections in advance, and would treat a response here as the response to their next request.
  if (socket.bytesRead === 0) {
    socket.destroy()
    return
  }
  const status = getStatus(error.code)
  const fields = { status, code: error.code, address: socket.remoteAddress }
  logThrottled(`${status} ${error.code}`, () => log.info(fields, 'rejected request at the socket level'))
  // Once another response's headers are sent, this response would be read as part of it. Node has no public way
  // from a socket to its response; its own default `clientError` handler reads the same private property.
  const pendingResponse = (socket as Socket & { _httpMessage?: OutgoingMessage })._httpMessage
  if (!socket.writable || pendingResponse?.headersSent) {
    socket.destroy()
    return
  }
  const requestId = randomUUID()
  const body = JSON.stringify({ ...ERROR_BODIES[status], requestId })
  const headers = {
    ...SECURITY_HEADERS,
    'x-served-by': serverName,
    'x-request-id': requestId,
    'cache-control': 'no-store',
    connection: 'close',
    'content-type': 'application/json; charset=utf-8',
    'content-length': body.length
  }
  const head = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
  socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${head.join('')}\r\n${body}`, () => socket.destroy())
}
