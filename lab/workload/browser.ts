import { Agent, type ClientRequestArgs, request as httpRequest } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { connect, type Socket, type TcpNetConnectOpts } from 'node:net'
import type { Duplex } from 'node:stream'
import { connect as connectTls } from 'node:tls'

/** The time to wait for a response. It matches the time that the site's own script waits before it retries. */
const RESPONSE_TIMEOUT_MS = 10_000

export interface SimulatedBrowserResponse {
  status: number
  headers: Record<string, string | string[] | undefined>
  body: string
  /** The raw body, for binary content such as pictures. */
  bytes: Buffer
}

/** Thrown when a request gets no complete response. `sent` is false only if no byte can have reached a server. */
export class NoHttpResponseError extends Error {
  readonly sent: boolean
  readonly code: string

  constructor(code: string, sent: boolean) {
    super(code)
    this.code = code
    this.sent = sent
  }
}

const CONNECT_ERROR_CODES = new Set(['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'EHOSTDOWN', 'EADDRNOTAVAIL'])

/** The values of a form, by field name. Checkboxes that share a name give an array. */
export type SubmittedFormValues = Record<string, string | readonly string[]>

/** The URL path and the values that submitting a form sends. */
export interface SimulatedFormSubmission {
  path: string
  form: SubmittedFormValues
}

/** A file to upload with a form's fields. */
interface UploadFile {
  field: string
  type: string
  bytes: Buffer
}

interface RequestOptions {
  method?: 'GET' | 'POST'
  form?: SubmittedFormValues
  /** A JSON body, which a page's script sends instead of a form. */
  json?: object
  file?: UploadFile
  /** Sends the request, with the site's cookies, to this origin instead: one of the servers behind the balancers. */
  origin?: string
  accept?: string
  authorization?: string
  headers?: Record<string, string>
  timeoutMs?: number
}

/**
 * Chromium's kConnectRetryIntervalMs: after this time a second connection attempt starts, and the first to succeed
 * wins.
 */
const SECOND_CONNECTION_AFTER_MS = 250

/** The lab's sites have self-signed certificates. */
const openRequest = (url: URL, options: ClientRequestArgs) =>
  url.protocol === 'https:' ? httpsRequest(url, { ...options, rejectUnauthorized: false }) : httpRequest(url, options)

/**
 * An agent that connects as browsers do, so that a packet lost on the way to a dead balancer costs 250 ms instead of
 * TCP's one second.
 */
class BrowserAgent extends Agent {
  /** Node reads these two properties of an agent. */
  readonly protocol: string
  readonly defaultPort: number

  constructor(protocol: string) {
    super({ keepAlive: true, maxSockets: 6 })
    this.protocol = protocol
    this.defaultPort = protocol === 'https:' ? 443 : 80
  }

  override createConnection(
    options: ClientRequestArgs,
    done?: (error: Error | null, socket: Duplex) => void
  ): undefined {
    const sockets = new Set<Socket>()
    const isTls = this.protocol === 'https:'
    let settled = false
    const open = () => {
      // Node rejects a connection that has unread data, such as the session tickets that follow a handshake of TLS 1.3.
      const socket = isTls
        ? connectTls({ ...(options as TcpNetConnectOpts), maxVersion: 'TLSv1.2' })
        : connect(options as TcpNetConnectOpts)
      sockets.add(socket)
      socket.setTimeout(RESPONSE_TIMEOUT_MS, () =>
        socket.destroy(Object.assign(new Error('timeout'), { code: 'ETIMEDOUT' }))
      )
      const onError = (error: Error) => {
        sockets.delete(socket)
        if (settled || sockets.size > 0) return
        settled = true
        clearTimeout(timer)
        done?.(error, socket)
      }
      socket.once('error', onError)
      socket.once(isTls ? 'secureConnect' : 'connect', () => {
        socket.removeListener('error', onError)
        socket.setTimeout(0)
        if (settled) return void socket.destroy()
        settled = true
        clearTimeout(timer)
        for (const other of sockets) if (other !== socket) other.on('error', () => undefined).destroy()
        done?.(null, socket)
      })
    }
    const timer = setTimeout(open, SECOND_CONNECTION_AFTER_MS)
    open()
    return undefined
  }
}

/** An HTTP client that keeps cookies and connections between requests, like a browser. It does not follow redirects. */
export class SimulatedBrowser {
  readonly #site: URL
  readonly #agent: Agent | false
  readonly #cookies = new Map<string, string>()

  readonly #localAddress: string | undefined

  /**
   * @param keepAlive false opens a new connection for each request
   * @param localAddress the local IP address to send from
   */
  constructor(site: string, keepAlive = true, localAddress?: string) {
    this.#site = new URL(site)
    this.#localAddress = localAddress
    this.#agent = keepAlive ? new BrowserAgent(this.#site.protocol) : false
  }

  get(path: string, options: RequestOptions = {}): Promise<SimulatedBrowserResponse> {
    return this.#send(path, { ...options, method: 'GET' })
  }

  post({ path, form }: SimulatedFormSubmission, options: RequestOptions = {}): Promise<SimulatedBrowserResponse> {
    return this.#send(path, { ...options, method: 'POST', form })
  }

  postJson(path: string, json: object, options: RequestOptions = {}): Promise<SimulatedBrowserResponse> {
    return this.#send(path, { ...options, method: 'POST', json })
  }

  /** Reads a server-sent event stream. Resolves when the stream ends, is aborted, or is idle for `idleTimeoutMs`. */
  readEventStream(
    path: string,
    onData: (text: string) => void,
    { idleTimeoutMs, signal }: { idleTimeoutMs: number; signal: AbortSignal }
  ): Promise<void> {
    return new Promise(resolve => {
      const headers = { accept: 'text/event-stream', cookie: this.cookie }
      const outgoing = openRequest(new URL(path, this.#site), { headers, agent: this.#agent })
      let timer: NodeJS.Timeout
      const resetTimer = () => {
        clearTimeout(timer)
        timer = setTimeout(() => outgoing.destroy(), idleTimeoutMs)
      }
      const end = () => {
        clearTimeout(timer)
        signal.removeEventListener('abort', abort)
        resolve()
      }
      const abort = () => outgoing.destroy()
      signal.addEventListener('abort', abort)
      outgoing.on('response', response => {
        response.setEncoding('utf8').on('data', (text: string) => {
          resetTimer()
          if (response.statusCode === 200) onData(text)
        })
        response.on('error', () => {})
      })
      outgoing.on('error', () => {})
      outgoing.on('close', end)
      outgoing.end()
      resetTimer()
    })
  }

  /** The value of the Cookie header. */
  get cookie(): string {
    return [...this.#cookies].map(([name, value]) => `${name}=${value}`).join('; ')
  }

  close(): void {
    if (this.#agent) this.#agent.destroy()
  }

  #send(path: string, options: RequestOptions): Promise<SimulatedBrowserResponse> {
    const { type, body } = encodeBody(options)
    const timeoutMs = options.timeoutMs ?? RESPONSE_TIMEOUT_MS
    const headers: Record<string, string | number> = {
      accept: options.accept ?? 'text/html',
      'accept-language': 'pt',
      ...options.headers
    }
    if (this.#cookies.size > 0) headers.cookie = this.cookie
    // The web server uses this header to distinguish a page's script from an API client.
    headers['sec-fetch-mode'] = headers.accept === 'text/html' ? 'navigate' : 'cors'
    if (options.authorization) headers.authorization = options.authorization
    if (body !== undefined) {
      headers['content-type'] = type
      headers['content-length'] = Buffer.byteLength(body)
      headers.origin = this.#site.origin
    }
    return new Promise((resolve, reject) => {
      let connected = false
      const outgoing = openRequest(new URL(path, options.origin ?? this.#site), {
        method: options.method ?? 'GET',
        headers,
        agent: this.#agent,
        localAddress: this.#localAddress
      })
      const timer = setTimeout(
        () => outgoing.destroy(Object.assign(new Error('timeout'), { code: 'ETIMEDOUT' })),
        timeoutMs
      )
      outgoing.on('socket', socket => {
        if (socket.connecting) {
          socket.once('connect', () => {
            connected = true
          })
        } else connected = true
      })
      outgoing.on('error', (error: NodeJS.ErrnoException) => {
        clearTimeout(timer)
        const code = error.code ?? error.message
        // Browsers silently resend a request whose keep-alive connection turns out to be closed, on another pooled
        // connection or a new one. See Chromium's ShouldResendRequest.
        if (outgoing.reusedSocket && (code === 'ECONNRESET' || code === 'EPIPE')) {
          this.#send(path, options).then(resolve, reject)
          return
        }
        reject(new NoHttpResponseError(code, connected && !CONNECT_ERROR_CODES.has(code)))
      })
      outgoing.on('response', response => {
        const chunks: Buffer[] = []
        response.on('data', chunk => chunks.push(chunk))
        // A failure in the middle of a response is emitted here, not on the request.
        response.on('error', (error: NodeJS.ErrnoException) => {
          clearTimeout(timer)
          reject(new NoHttpResponseError(error.code ?? error.message, true))
        })
        response.on('end', () => {
          clearTimeout(timer)
          if (!response.complete) return reject(new NoHttpResponseError('ECONNRESET', true))
          this.#storeCookies(response.headers['set-cookie'])
          const bytes = Buffer.concat(chunks)
          resolve({
            status: response.statusCode ?? 0,
            headers: response.headers,
            body: bytes.toString(),
            bytes
          })
        })
      })
      outgoing.end(body)
    })
  }

  #storeCookies(lines: string[] | undefined): void {
    for (const line of lines ?? []) {
      const [pair = '', ...attributes] = line.split(';')
      const separator = pair.indexOf('=')
      const name = pair.slice(0, separator).trim()
      const isExpired = attributes.some(
        text => /^\s*max-age=0\s*$/i.test(text) || /^\s*expires=Thu, 01 Jan 1970/i.test(text)
      )
      if (isExpired) this.#cookies.delete(name)
      else this.#cookies.set(name, pair.slice(separator + 1).trim())
    }
  }
}

const BOUNDARY = '----carrinho-lab-7f3b1c'

function encodeBody({ form, json, file }: Pick<RequestOptions, 'form' | 'json' | 'file'>): {
  type: string
  body?: string | Buffer
} {
  if (json) return { type: 'application/json', body: JSON.stringify(json) }
  const fields = Object.entries(form ?? {}).flatMap(([name, value]) =>
    [value].flat().map((entry): [string, string] => [name, entry])
  )
  if (!file) {
    const type = 'application/x-www-form-urlencoded'
    return form ? { type, body: new URLSearchParams(fields).toString() } : { type }
  }
  const formatPartHeader = (disposition: string) =>
    `--${BOUNDARY}\r\ncontent-disposition: form-data; ${disposition}\r\n`
  const fieldParts = fields.map(([name, value]) => `${formatPartHeader(`name="${name}"`)}\r\n${value}\r\n`).join('')
  const head = `${formatPartHeader(`name="${file.field}"; filename="photo"`)}content-type: ${file.type}\r\n\r\n`
  return {
    type: `multipart/form-data; boundary=${BOUNDARY}`,
    body: Buffer.concat([Buffer.from(fieldParts + head), file.bytes, Buffer.from(`\r\n--${BOUNDARY}--\r\n`)])
  }
}
