// Simulates a customer who uploads item pictures through the site, one at a time, and downloads each from every web
// server. Prints one JSON line per operation, in the format of the other file workloads. When standard input closes, it
// downloads all acknowledged pictures once more.

import { createHash, randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { crc32, deflateSync } from 'node:zlib'
import { NoHttpResponseError, SimulatedBrowser, type SimulatedBrowserResponse } from './browser.ts'
import { getHtmlFormByAction } from './forms.ts'
import { FIRST_LIST_URL_PATH, ScrapedListPage } from './list-page.ts'
import type { FileOperationRecord } from './storage.ts'

export interface PictureWorkloadOptions {
  site: string
  run: string
  /** The URL of each web server by name, for requests that bypass the balancers. */
  servers: Record<string, string>
  everyMs: number
}

const PASSWORD = 'uma palavra-passe de laboratório'
/**
 * The number of pictures uploaded before the workload switches to a new account. The site allows 500 per account and
 * three per item.
 */
const PICTURES_PER_ACCOUNT = 400
const PICTURES_PER_ITEM = 3
/** The maximum number of attempts per request, matching the retries of the site's own script. */
const MAX_ATTEMPTS = 6
const RETRY_DELAY_MS = 500

const { site, run, servers, everyMs } = JSON.parse(process.argv[2] ?? '{}') as PictureWorkloadOptions
let isStopped = false
process.stdin.resume()
for (const event of ['end', 'error']) process.stdin.on(event, () => (isStopped = true))

const PICTURE_SIZE_PX = 64
/** Creates a unique PNG of 64 × 64 random pixels. */
function createRandomPng(): Buffer {
  const chunk = (type: string, data: Buffer) => {
    const body = Buffer.concat([Buffer.from(type), data])
    const [length, checksum] = [Buffer.alloc(4), Buffer.alloc(4)]
    length.writeUInt32BE(data.length)
    checksum.writeUInt32BE(crc32(body))
    return Buffer.concat([length, body, checksum])
  }
  const header = Buffer.alloc(13)
  header.writeUInt32BE(PICTURE_SIZE_PX, 0)
  header.writeUInt32BE(PICTURE_SIZE_PX, 4)
  // Bit depth 8, colour type RGB.
  header.set([8, 2], 8)
  const rows = Array.from({ length: PICTURE_SIZE_PX }, () =>
    Buffer.concat([Buffer.alloc(1), randomBytes(3 * PICTURE_SIZE_PX)])
  )
  const signature = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a])
  return Buffer.concat([
    signature,
    chunk('IHDR', header),
    chunk('IDAT', deflateSync(Buffer.concat(rows))),
    chunk('IEND', Buffer.alloc(0))
  ])
}

const now = () => performance.timeOrigin + performance.now()
const sha256 = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex')

function writeRecord(operation: Omit<FileOperationRecord, 'ms' | 'storage'>, endedAt = now()): void {
  const ms = endedAt - operation.at
  process.stdout.write(`${JSON.stringify({ ...operation, ms: Math.round(ms), storage: 'pictures' })}\n`)
}

const getServerName = (response: SimulatedBrowserResponse) => String(response.headers['x-served-by'] ?? 'client')

/**
 * Sends a request, and retries after a 5xx status or no response.
 * @param isFinal accepts a 5xx response without a retry
 */
async function sendWithRetry(
  send: () => Promise<SimulatedBrowserResponse>,
  isFinal = (_: SimulatedBrowserResponse) => false
): Promise<SimulatedBrowserResponse> {
  for (let tries = 1; ; tries += 1) {
    const response = await send().catch(error => {
      if (error instanceof NoHttpResponseError && tries < MAX_ATTEMPTS) return undefined
      throw error
    })
    if (response && (response.status < 500 || isFinal(response) || tries === MAX_ATTEMPTS)) return response
    await sleep(RETRY_DELAY_MS)
  }
}

interface StoredPicture {
  browser: SimulatedBrowser
  hash: string
}
const stored: StoredPicture[] = []
/** Acknowledged uploads whose hash is not known yet, because their item's page could not be loaded. */
const unidentified: AcknowledgedUpload[] = []
interface AcknowledgedUpload {
  browser: SimulatedBrowser
  path: string
  at: number
  endedAt: number
  host: string
  previousHashes: ReadonlySet<string>
}
/** Distinguishes this process's accounts from those of an earlier one that exited early. */
const instanceId = Date.now().toString(36)
let accounts = 0
let items = 0

async function signUp(): Promise<SimulatedBrowser> {
  accounts += 1
  const browser = new SimulatedBrowser(site)
  const form = getHtmlFormByAction((await sendWithRetry(() => browser.get('/signup'))).body, '/signup')
  // Use another domain than the run's customers, whose lists are compared with their history.
  const email = `photos${accounts}.${run}.${instanceId}@example.net`
  const submission = form.buildSubmission({ name: `Photos ${accounts}`, email, password: PASSWORD })
  const { status } = await sendWithRetry(() => browser.post(submission))
  if (status !== 303) throw new Error(`sign-up for the picture workload returned ${status}`)
  return browser
}

/** Adds an item and returns the URL path of its pictures page. */
async function createItem(browser: SimulatedBrowser): Promise<string> {
  items += 1
  const itemName = `photographed ${run} ${items}`
  const list = new ScrapedListPage((await sendWithRetry(() => browser.get(FIRST_LIST_URL_PATH))).body, true)
  const request = list.add({ name: itemName, quantity: 1, unit: '', shop: 'Mercado da Ribeira' }, false)
  if (!request) throw new Error('the list page has no add form')
  await sendWithRetry(() => request.send(browser))
  const listed = JSON.parse(
    (await sendWithRetry(() => browser.get(FIRST_LIST_URL_PATH, { accept: 'application/json' }))).body
  )
  const item = (listed.items as { id: number; tipo: string }[]).find(({ tipo }) => tipo === itemName)
  if (!item) throw new Error(`the item ${itemName} is not on its list`)
  return `/carrinho/artigo/${item.id}/fotografias`
}

const findPictureHashes = (page: string) =>
  [...page.matchAll(/\/fotografia\/([0-9a-f]{64})"/g)].map(([, hash]) => hash as string)

/**
 * Uploads a random picture. Returns its hash, or undefined if the upload failed or the item's page could not be loaded.
 */
async function uploadPicture(browser: SimulatedBrowser, path: string): Promise<string | undefined> {
  const page = await sendWithRetry(() => browser.get(path))
  const submission = getHtmlFormByAction(page.body, path).buildSubmission()
  const file = { field: 'fotografia', type: 'image/png', bytes: createRandomPng() }
  const at = now()
  let response: SimulatedBrowserResponse
  try {
    // Do not retry a 503: it is the application's own response when picture storage is unavailable.
    response = await sendWithRetry(
      () => browser.post(submission, { file }),
      ({ status }) => status === 503
    )
  } catch (error) {
    writeRecord({ at, host: 'client', what: 'write', outcome: 'fail', error: (error as Error).message })
    return undefined
  }
  const host = getServerName(response)
  if (response.status !== 303) {
    writeRecord({ at, host, what: 'write', outcome: 'fail', error: String(response.status) })
    return undefined
  }
  const upload = { browser, path, at, endedAt: now(), host, previousHashes: new Set(findPictureHashes(page.body)) }
  const name = await identifyUpload(upload).catch(() => undefined)
  if (name === undefined) unidentified.push(upload)
  return name
}

/**
 * Finds an upload's hash on its item's page, and records the write. Returns an empty string if the picture is not on
 * the page, and undefined if the page could not be loaded.
 */
async function identifyUpload({
  browser,
  path,
  at,
  endedAt,
  host,
  previousHashes
}: AcknowledgedUpload): Promise<string | undefined> {
  const page = await sendWithRetry(() => browser.get(path))
  if (page.status !== 200) return undefined
  const hash = findPictureHashes(page.body).find(candidate => !previousHashes.has(candidate))
  // An acknowledged picture that is missing from the page is recorded too, so that the ledger reports it as lost.
  writeRecord({ at, host, what: 'write', outcome: 'ok', name: hash ?? 'not on the page' }, endedAt)
  if (hash !== undefined) stored.push({ browser, hash })
  return hash ?? ''
}

async function downloadPicture(
  { browser, hash }: StoredPicture,
  server: string,
  what: 'read' | 'final'
): Promise<boolean> {
  const at = now()
  const fields = { at, host: server, what, name: hash }
  try {
    const { status, bytes } = await browser.get(`/carrinho/fotografia/${hash}`, { origin: servers[server] as string })
    if (status === 200) writeRecord({ ...fields, outcome: sha256(bytes) === hash ? 'ok' : 'wrong' })
    else writeRecord({ ...fields, outcome: status === 404 ? 'missing' : 'fail', error: String(status) })
    return status === 200
  } catch (error) {
    writeRecord({ ...fields, outcome: 'fail', error: (error as Error).message })
    return false
  }
}

let browser: SimulatedBrowser | undefined
let path = ''
for (let count = 0; !isStopped; count += 1) {
  const nextAt = performance.now() + everyMs
  const at = now()
  try {
    if (!browser || count % PICTURES_PER_ACCOUNT === 0) {
      browser = await signUp()
      path = ''
    }
    if (path === '' || count % PICTURES_PER_ITEM === 0) path = await createItem(browser)
    const hash = await uploadPicture(browser, path)
    // Switch to a new item, because two unidentified uploads on one item could not be told apart later.
    if (unidentified.at(-1)?.path === path) path = ''
    if (hash) for (const server of Object.keys(servers)) await downloadPicture({ browser, hash }, server, 'read')
  } catch (error) {
    // A step before the upload failed. Continue with a new item, and keep the pictures stored so far.
    writeRecord({ at, host: 'client', what: 'write', outcome: 'fail', error: (error as Error).message })
    path = ''
  }
  await sleep(Math.max(0, nextAt - performance.now()))
}
for (const upload of unidentified) {
  if ((await identifyUpload(upload).catch(() => undefined)) === undefined) {
    const { at, host, endedAt } = upload
    writeRecord({ at, host, what: 'write', outcome: 'ok', name: 'its page never came' }, endedAt)
  }
}
for (const picture of stored) {
  for (const server of Object.keys(servers)) {
    for (let tries = 0; tries < MAX_ATTEMPTS && !(await downloadPicture(picture, server, 'final')); tries += 1)
      await sleep(RETRY_DELAY_MS)
  }
}
process.exit()
