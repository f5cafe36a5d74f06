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
  // Whoever sees this in a browser can do something about it, and nobody else can.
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

/** What Node refuses before there is a request: one that came too slowly, is too large in its headers, or is no HTTP. */
export function handleSocketError(
  error: ClientError,
  socket: Socket,
  { serverName, log, logThrottled }: SocketErrorDeps
): void {
  if (error.code === 'ECONNRESET' || socket.destroyed) return
  // Browsers open connections ahead, and would take an answer for that of the request they send next.
  if (socket.bytesRead === 0) {
    socket.destroy()
    return
  }
  const status = getStatus(error.code)
  const fields = { status, code: error.code, address: socket.remoteAddress }
  logThrottled(`${status} ${error.code}`, () => log.info(fields, 'rejected request at the socket level'))
  // After the head of another answer it would be taken for a part of that.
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
