export const SIMULATED_SITE_ORIGIN = 'https://carrinho.test'

export interface SimulatedRequest {
  url: string
  method: string
  headers: Headers
  mode: 'navigate' | 'cors'
  credentials?: string
  body?: URLSearchParams | FormData
}

export function createSimulatedRequest(url: string, options: Partial<SimulatedRequest> = {}): SimulatedRequest {
  const { method = 'GET', mode = 'cors', credentials, body } = options
  return {
    url: new URL(url, SIMULATED_SITE_ORIGIN).href,
    method,
    mode,
    credentials,
    body,
    headers: new Headers(options.headers)
  }
}

/** The part of `Response` that the client uses. Node's own cannot report a redirect that it did not follow itself. */
export class SimulatedResponse {
  /** The body as text. It is not called `body`, which is a stream in a real response. */
  readonly content: string
  readonly status: number
  readonly headers: Headers
  url = ''
  redirected = false
  type: 'basic' | 'error' | 'opaqueredirect' = 'basic'
  /** The target of a redirect. Scripts cannot see it in an opaque one, but the browser can. */
  location?: string

  constructor(body = '', { status = 200, headers }: { status?: number; headers?: HeadersInit } = {}) {
    this.content = body
    this.status = status
    this.headers = new Headers(headers)
    if (status >= 300 && status < 400) this.location = this.headers.get('location') ?? undefined
  }

  static redirect(location: string): SimulatedResponse {
    return new SimulatedResponse('', { status: 302, headers: { location } })
  }

  static error(): SimulatedResponse {
    return Object.assign(new SimulatedResponse('', { status: 0 }), { type: 'error' })
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300
  }

  async text(): Promise<string> {
    return this.content
  }

  clone(): SimulatedResponse {
    return this
  }
}

export class SimulatedCookieJar {
  readonly cookies: Map<string, string>

  constructor(cookies: Iterable<[string, string]> = []) {
    this.cookies = new Map(cookies)
  }

  get header(): string {
    return Array.from(this.cookies, ([name, value]) => `${name}=${value}`).join('; ')
  }

  store(response: SimulatedResponse): void {
    for (const line of response.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? []
      if (value === '' || /max-age=0\b/i.test(line)) this.cookies.delete(name)
      else this.cookies.set(name, value)
    }
  }
}
