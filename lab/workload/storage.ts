// Runs a file writer and reader on one host's shared storage, or an asset reader on the client host. Prints one JSON
// line per operation. The names of files acknowledged on another host arrive as JSON lines on standard input, and are
// read here. Exits when standard input closes.

import { execFile } from 'node:child_process'
import { createHash, randomBytes, randomInt } from 'node:crypto'
import { open, readFile, rename, unlink, writeFile } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { SimulatedBrowser } from './browser.ts'

/** One write or read of a file, picture or asset, as stored in a line of `files.jsonl`. */
export interface FileOperationRecord {
  /** The Unix time in milliseconds at which the operation started. */
  at: number
  ms: number
  /**
   * The storage under test: `replica`, `arbiter` or `nfs`; `site` for an asset; `pictures` for a customer's picture.
   */
  storage: string
  /** The host whose mount was used. For an asset or picture, the web server that responded. */
  host: string
  what: 'write' | 'read' | 'asset' | 'final'
  /**
   * The result. `missing` means that an acknowledged file was not found; `wrong` means that its content differed from
   * what was written.
   */
  outcome: 'ok' | 'fail' | 'missing' | 'wrong'
  /** The file's name, which is the hash of its content. */
  name?: string
  error?: string
}

export interface StorageWorkloadOptions {
  storage: string
  host: string
  /** The location to use: a mounted folder, an `nfs:` URL that libnfs reaches without a mount, or the site's URL. */
  where: string
  everyMs: number
}

/**
 * A file store. `write` resolves when the file is durable; `read` throws an error with code ENOENT for a missing file.
 */
interface Storage {
  write(name: string, content: Buffer): Promise<void>
  read(name: string): Promise<Buffer>
}

/** Stores files the way the application stores pictures: write to a temporary name, fsync, rename. */
const createMountedStorage = (folder: string): Storage => ({
  async write(name, content) {
    const tempPath = `${folder}/.${name}.new`
    const file = await open(tempPath, 'w')
    try {
      await file.writeFile(content)
      await file.sync()
    } finally {
      await file.close()
    }
    await rename(tempPath, `${folder}/${name}`)
  },
  read: name => readFile(`${folder}/${name}`)
})

const execFileAsync = promisify(execFile)
/** The timeout that makes libnfs behave like a soft mount. A kernel's hard mount would wait forever. */
const NFS_TIMEOUT_MS = 2_000

const createLibnfsStorage = (url: string): Storage => {
  const options = { timeout: NFS_TIMEOUT_MS, killSignal: 'SIGKILL', encoding: 'buffer', maxBuffer: 2 ** 24 } as const
  const getFileUrl = (name: string) => `${url}/${name}?version=4`
  const rethrowWithCode = (error: unknown): never => {
    const stderr = String((error as { stderr?: Buffer }).stderr ?? '')
    const code = /NOENT/.test(stderr) ? 'ENOENT' : (/NFS4?ERR_\w+|E[A-Z]{4,}/.exec(stderr)?.[0] ?? 'no response')
    throw Object.assign(new Error(stderr), { code })
  }
  return {
    async write(name, content) {
      const local = `/tmp/${name}`
      await writeFile(local, content)
      await execFileAsync('nfs-cp', [local, getFileUrl(name)], options)
        .catch(rethrowWithCode)
        .finally(() => unlink(local))
    },
    read: async name => (await execFileAsync('nfs-cat', [getFileUrl(name)], options).catch(rethrowWithCode)).stdout
  }
}

const sha256 = (content: Buffer | string) => createHash('sha256').update(content).digest('hex')

const options = JSON.parse(process.argv[2] ?? '{}') as StorageWorkloadOptions
let isStopped = false
const acknowledgedNames: string[] = []
const input = createInterface({ input: process.stdin })
let isPaused = false
input.on('line', text => {
  const message = JSON.parse(text) as { name: string } | { rests: boolean }
  if ('name' in message) acknowledgedNames.push(message.name)
  else isPaused = message.rests
})
input.on('close', () => {
  isStopped = true
})

async function runAndRecord(
  what: FileOperationRecord['what'],
  name: string | undefined,
  action: () => Promise<Partial<FileOperationRecord>>
): Promise<void> {
  const at = performance.timeOrigin + performance.now()
  let result: Partial<FileOperationRecord>
  try {
    result = await action()
  } catch (error) {
    const { code } = error as { code?: string }
    result = { outcome: code === 'ENOENT' ? 'missing' : 'fail', error: code ?? String(error) }
  }
  const ms = performance.timeOrigin + performance.now() - at
  const operation = {
    at: roundToTenth(at),
    ms: roundToTenth(ms),
    storage: options.storage,
    host: options.host,
    what,
    outcome: 'ok',
    name,
    ...result
  }
  process.stdout.write(`${JSON.stringify(operation)}\n`)
}

const roundToTenth = (ms: number) => Math.round(ms * 10) / 10

/**
 * Runs `action` at a fixed interval, never concurrently, so that a hanging operation shows as a gap and builds no
 * queue.
 */
async function repeatUntilStopped(action: () => Promise<void>): Promise<void> {
  while (!isStopped) {
    const nextAt = performance.now() + options.everyMs
    if (!isPaused) await action()
    await sleep(Math.max(0, nextAt - performance.now()))
  }
}

/** The size of the smallest file written. Sizes range from a thumbnail to a small picture. */
const MIN_FILE_BYTES = 2_000
const MAX_FILE_BYTES = 60_000

async function writeAndReadFiles(storage: Storage): Promise<void> {
  const writeRandomFile = () => {
    const content = randomBytes(randomInt(MIN_FILE_BYTES, MAX_FILE_BYTES))
    const name = sha256(content)
    return runAndRecord('write', name, async () => {
      await storage.write(name, content)
      return {}
    })
  }
  let newest: string | undefined
  const readNextFile = async () => {
    // Read the newest file as soon as it is announced, and random older ones in between.
    const name =
      acknowledgedNames.at(-1) === newest
        ? acknowledgedNames[randomInt(acknowledgedNames.length || 1)]
        : acknowledgedNames.at(-1)
    newest = acknowledgedNames.at(-1)
    if (name === undefined) return
    await runAndRecord('read', name, async () => ({
      outcome: sha256(await storage.read(name)) === name ? 'ok' : 'wrong'
    }))
  }
  await Promise.all([repeatUntilStopped(writeRandomFile), repeatUntilStopped(readNextFile)])
}

/** Keeps fetching the style sheet that the login page links to, as browsers do. */
async function readAssets(site: string): Promise<void> {
  const browser = new SimulatedBrowser(site, false)
  const asset = /\/static\/main\.\w+\.css/.exec((await browser.get('/login')).body)?.[0]
  if (asset === undefined) throw new Error('the login page names no style sheet')
  const expectedHash = sha256((await browser.get(asset)).body)
  await repeatUntilStopped(() =>
    runAndRecord('asset', undefined, async () => {
      const { status, headers, body } = await browser.get(asset)
      const host = String(headers['x-served-by'] ?? options.host)
      if (status !== 200) return { host, outcome: 'fail', error: String(status) }
      return { host, outcome: sha256(body) === expectedHash ? 'ok' : 'wrong' }
    })
  )
}

if (options.where.startsWith('http:')) await readAssets(options.where)
else
  await writeAndReadFiles(
    options.where.startsWith('nfs:') ? createLibnfsStorage(options.where) : createMountedStorage(options.where)
  )
process.exit()
