// A writer and a reader of files on shared storage, from one host; or a reader of a page's assets, from the client's machine. One JSON
// line for each to standard output. What another host's writer was told is done comes by standard input, a JSON line each, and is
// read here. Ends when standard input does.

import { execFile } from 'node:child_process'
import { createHash, randomBytes, randomInt } from 'node:crypto'
import { open, readFile, rename, unlink, writeFile } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { SimulatedBrowser } from './browser.ts'

/** One file, or one asset, written or read. */
export interface FileOperationRecord {
  /** Unix time in milliseconds at which it began. */
  at: number
  ms: number
  /** `replica`, `arbiter` or `nfs`; of an asset `site`, of a customer's picture `pictures`. */
  storage: string
  /** The host whose mount it went through; of an asset and a picture the web server that answered. */
  host: string
  what: 'write' | 'read' | 'asset' | 'final'
  /** `missing`: not there, although its writer was told that it is. `wrong`: other bytes than those that were written. */
  outcome: 'ok' | 'fail' | 'missing' | 'wrong'
  /** The hash of its content. */
  name?: string
  error?: string
}

export interface StorageWorkloadOptions {
  storage: string
  host: string
  /** A folder that the host has mounted, a folder on an NFS server, which libnfs reaches without a mount, or the site's address. */
  where: string
  everyMs: number
}

/** Where files are. `write` returns when they are there to stay; `read` throws an error with the code ENOENT for what is not there. */
interface Storage {
  write(name: string, content: Buffer): Promise<void>
  read(name: string): Promise<Buffer>
}

/** As the application keeps its pictures: written beside, flushed, renamed. */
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
/** A kernel's hard mount would wait for ever; this is a soft one. */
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

/** By turns, one at a time: what hangs is a gap, and no queue behind it. */
async function repeatUntilStopped(action: () => Promise<void>): Promise<void> {
  while (!isStopped) {
    const nextAt = performance.now() + options.everyMs
    if (!isPaused) await action()
    await sleep(Math.max(0, nextAt - performance.now()))
  }
}

/** From a thumbnail to a small picture. */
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
    // Once each as soon as it is known of, and old ones between.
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

/** The web content, as browsers get it: the style sheet that the login page names. */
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
