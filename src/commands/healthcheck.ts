import { get } from 'node:http'
import { json } from 'node:stream/consumers'
import { CliError } from '../shared/errors.ts'

const TIMEOUT_MS = 3000

/**
 * Requests a health endpoint and prints the status that it reports.
 * @throws CliError if the server does not respond with 200
 */
export async function handleHealthcheckCommand(url: string): Promise<void> {
  const response = await fetchHealth(url).catch(error => {
    throw new CliError(`no response from ${url}: ${error.code ?? error.message}`)
  })
  const { status, reasons } = response.body
  process.stdout.write(`${[status, ...reasons].join(': ')}\n`)
  if (response.status !== 200) throw new CliError('')
}

function fetchHealth(
  url: string
): Promise<{ status: number | undefined; body: { status: string; reasons: string[] } }> {
  return new Promise((resolve, reject) => {
    const request = get(url, { agent: false, timeout: TIMEOUT_MS }, response => {
      json(response).then(body => {
        resolve({ status: response.statusCode, body: body as { status: string; reasons: string[] } })
      }, reject)
    })
    request.on('timeout', () => request.destroy(new Error(`timed out after ${TIMEOUT_MS} ms`)))
    request.on('error', reject)
  })
}
