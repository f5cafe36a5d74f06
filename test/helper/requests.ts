import http from 'node:http'
import https from 'node:https'
import { TIMEOUTS } from './timeouts.ts'

export interface TestResponse {
  status: number
  headers: http.IncomingHttpHeaders
  text: string
  /** The statuses of what was said before the answer, as `102 Processing`. */
  interim: number[]
  /** As sent over the wire, compressed or not. */
  body: Buffer
  /** Its length. */
  bytes: number
  json(): unknown
}

/** Several values of a name are sent as several lines. */
export type RequestHeaders = Record<string, string | string[]>

export interface RequestOptions {
  method?: string
  headers?: RequestHeaders
  body?: string | Buffer
  agent?: http.Agent
}

/** One request, redirects not followed. */
export function request(
  url: string,
  { method = 'GET', headers, body, agent }: RequestOptions = {}
): Promise<TestResponse> {
  return new Promise((resolve, reject) => {
    const interim: number[] = []
    const isTls = url.startsWith('https:')
    // The certificates of tests are their own.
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
