import http from 'node:http'
import https from 'node:https'
import { TIMEOUTS } from './timeouts.ts'

export interface TestResponse {
  status: number
  headers: http.IncomingHttpHeaders
  text: string
  /** The status codes of the interim responses, such as `102 Processing`. */
  interim: number[]
  /** The body as it was received, without decompression. */
  body: Buffer
  /** The length of `body`. */
  bytes: number
  json(): unknown
}

/** Request headers. An array is sent as one header line per value. */
export type TestRequestHeaders = Record<string, string | string[]>

export interface TestRequestOptions {
  method?: string
  headers?: TestRequestHeaders
  body?: string | Buffer
  agent?: http.Agent
}

/** Sends one HTTP request, without following redirects. */
export function sendTestRequest(
  url: string,
  { method = 'GET', headers, body, agent }: TestRequestOptions = {}
): Promise<TestResponse> {
  return new Promise((resolve, reject) => {
    const interim: number[] = []
    const isTls = url.startsWith('https:')
    // Test certificates are self-signed.
    const options = { method, headers, agent, maxHeaderSize: 256 * 1024, ...(isTls && { rejectUnauthorized: false }) }
    const outgoing = (isTls ? https : http).request(url, options, incoming => {
      const chunks: Buffer[] = []
      incoming.on('data', chunk => chunks.push(chunk))
      incoming.once('error', reject)
      incoming.once('end', () => {
        const body = Buffer.concat(chunks)
        const text = body.toString('utf8')
        const status = incoming.statusCode ?? 0
        const json = () => JSON.parse(text)
        resolve({ status, headers: incoming.headers, interim, text, body, bytes: body.length, json })
      })
    })
    outgoing.setTimeout(TIMEOUTS.response, () =>
      outgoing.destroy(new Error(`${method} ${url}: no response in ${TIMEOUTS.response} ms`))
    )
    outgoing.on('information', ({ statusCode }) => interim.push(statusCode))
    outgoing.once('error', reject)
    outgoing.end(body)
  })
}
