import assert from 'node:assert/strict'
import http from 'node:http'
import { buildAddItemFormFields, type TestClient } from './client.ts'
import { sendTestRequest } from './requests.ts'
import { eventually } from './timeouts.ts'

/**
 * Adds the item "Sent slowly" with a request that is in flight while `interrupt` shuts the server down. The rest of the
 * body is sent once the server refuses new connections. Resolves with the response status.
 */
export function addItemDuringShutdown(client: TestClient, url: string, interrupt: () => void): Promise<number> {
  const body = new URLSearchParams(buildAddItemFormFields(client, { tipo: 'Sent slowly' })).toString()
  return new Promise((resolve, reject) => {
    const slowRequest = http.request(`${url}/carrinho/`, {
      method: 'POST',
      agent: false,
      headers: {
        'content-type': 'application/x-www-form-urlencoded',
        'content-length': String(body.length),
        // The server sends 100 Continue once it has read the headers; from then on the request is in flight.
        expect: '100-continue',
        origin: url,
        cookie: [...client.cookies].map(([name, value]) => `${name}=${value}`).join('; ')
      }
    })
    slowRequest.once('response', incoming => {
      incoming.resume()
      resolve(incoming.statusCode ?? 0)
    })
    slowRequest.once('error', reject)
    slowRequest.write(body.slice(0, 20))
    slowRequest.once('continue', () => {
      interrupt()
      eventually(() => assert.rejects(sendTestRequest(`${url}/health/live`)))
        .then(() => slowRequest.end(body.slice(20)))
        .catch(reject)
    })
  })
}
