import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { mkdtempSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Client, signedIn } from './client.ts'
import type { Engine } from './engines.ts'
import { visibleText } from './html.ts'
import type { Reply } from './requests.ts'
import type { Scope } from './scope.ts'
import { sharedSite } from './servers.ts'
import { formWith, type SentFile } from './uploads.ts'

/** The form of the page of an item's pictures, sent as a browser without scripts does. */
export async function sendPhoto(
  client: Client,
  item: number | string,
  file: Buffer | SentFile,
  { fields = {}, headers = {} }: { fields?: Record<string, string>; headers?: Record<string, string> } = {}
): Promise<Reply> {
  const path = `/carrinho/artigo/${item}/fotografias`
  await client.get(path)
  const hidden = { csrf_token: client.csrf() ?? '', operation: client.hidden('operation') ?? '' }
  const { type, body } = formWith({ ...hidden, ...fields }, [Buffer.isBuffer(file) ? { bytes: file } : file])
  return client.send('POST', path, { headers: { 'content-type': type, ...headers }, body })
}

/** The same, done. */
export async function addPhoto(client: Client, item: number, file: Buffer | SentFile): Promise<void> {
  const reply = await sendPhoto(client, item, file)
  assert.equal(reply.status, 303, visibleText(reply.text).slice(0, 600))
}

/** What a picture is called by. */
export const hashOf = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex')

/** The paths of the pictures that the last page shows, large. */
export const photosOn = (page: string): string[] =>
  [...page.matchAll(/href="([^"]*\/fotografia\/[0-9a-f]{64})"/g)].map(([, path = '']) => path)

/** The names of the pictures in a folder of files. */
export const filesIn = async (folder: string) =>
  (await readdir(folder, { recursive: true })).filter(name => /^..\/.{64}/.test(name)).map(name => name.slice(3))

/** Empty, and of its own. */
export const folderOfFiles = (): string => mkdtempSync(join(tmpdir(), 'carrinho-'))

/** A site that keeps pictures in a folder of its own. */
export function siteWithFiles(engine: Engine) {
  const folder = folderOfFiles()
  const site = sharedSite(engine, { FILES_DIR: folder, FILES_MS: '60000' })
  return { site, folder }
}

/** Somebody with one item. */
export async function withItem(t: Scope, site: { url: string }) {
  const client = await signedIn(t, site)
  await client.addItem({ tipo: 'iogurte' })
  const [item] = await client.items()
  assert.ok(item)
  return { client, id: Number(item.id), page: `/carrinho/artigo/${item.id}/fotografias` }
}
