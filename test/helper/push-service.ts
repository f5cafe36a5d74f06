import assert from 'node:assert/strict'
import { createECDH, randomBytes, randomUUID } from 'node:crypto'
import type { IncomingHttpHeaders, ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'
import type { PushPayload } from '../../src/push/payload.ts'
import { startMockHttpServer } from './mock-http.ts'
import { decryptPushMessage, verifyVapidHeader } from './push-crypto.ts'
import type { TestCleanupScope } from './scope.ts'
import { eventually } from './timeouts.ts'
import type { TestUser } from './users.ts'

interface PushRequest {
  headers: IncomingHttpHeaders
  body: Buffer
}

/** A browser's subscription at the mock push service. */
export class TestPushDevice {
  readonly endpoint: string
  readonly requests: PushRequest[] = []
  /** Responds to each request. A test replaces it to fail or to hang. */
  respond = (response: ServerResponse): unknown => response.writeHead(201).end()
  readonly #keys = createECDH('prime256v1')
  readonly #auth = randomBytes(16)

  constructor(serviceUrl: string) {
    this.endpoint = `${serviceUrl}/send/${randomUUID()}`
    this.#keys.generateKeys()
  }

  /** As `PushSubscription.toJSON`. */
  toJSON() {
    const keys = { p256dh: this.#keys.getPublicKey('base64url'), auth: this.#auth.toString('base64url') }
    return { endpoint: this.endpoint, expirationTime: null, keys }
  }

  /** Every request so far, checked against RFC 8030, 8291 and 8292, and decrypted. */
  get messages() {
    return this.requests.map(({ headers, body }) => {
      assert.equal(headers['content-encoding'], 'aes128gcm')
      assert.match(String(headers.ttl), /^[1-9]\d*$/)
      assert.match(String(headers.topic), /^[\w-]{32}$/)
      assert.ok(body.length <= 4096, `a message of ${body.length} bytes`)
      const text = decryptPushMessage(body, this.#keys, this.#auth)
      const payload: PushPayload = JSON.parse(text)
      assert.equal(payload.web_push, 8030)
      const vapid = verifyVapidHeader(headers.authorization ?? '', new URL(this.endpoint).origin)
      return { ...payload.notification, ...vapid, headers, text }
    })
  }

  get bodies(): string[] {
    return this.messages.map(({ body }) => body)
  }

  waitForRequests(count: number): Promise<void> {
    return eventually(async () => assert.ok(this.requests.length >= count, `${this.requests.length} requests`))
  }
}

export type TestPushService = Awaited<ReturnType<typeof startTestPushService>>

/** Starts a mock push service. The application needs `env` to contact it. */
export async function startTestPushService(t: TestCleanupScope) {
  const devices = new Map<string, TestPushDevice>()
  const { url, host } = await startMockHttpServer(t, async (request, response) => {
    const device = devices.get(`${url}${request.url}`)
    if (!device) return void response.writeHead(404).end()
    device.requests.push({ headers: request.headers, body: await buffer(request) })
    device.respond(response)
  })

  const createDevice = () => {
    const device = new TestPushDevice(url)
    devices.set(device.endpoint, device)
    return device
  }

  return {
    env: { OUTBOUND_ALLOW: host },
    createDevice,

    /** Subscribes a new device with the user's API token. */
    async subscribe({ api }: TestUser, language = 'en') {
      const device = createDevice()
      const response = await api.post('/push/subscriptions', device, { headers: { 'accept-language': language } })
      assert.equal(response.status, 201, response.text)
      return Object.assign(device, response.json() as { id: string })
    }
  }
}

/** Subscribes with the user's session, as the page's script does. */
export async function subscribeSession(user: TestUser, device: TestPushDevice, headers = {}) {
  await user.get('/conta')
  const { endpoint, keys } = device.toJSON()
  return user.post('/notificacoes/ligar', { endpoint, ...keys }, { accept: 'application/json', ...headers })
}
