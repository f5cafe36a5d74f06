// A picture folder belongs to one site: the one whose database holds the same site id. Only that site deletes files there.

import type { FileStore } from '../../files/files.ts'
import { isSiteId } from '../../files/markers.ts'
import type { FolderOwner } from '../../files/worker-messages.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListStore } from '../store.ts'

export interface FolderPairing extends FolderOwner {
  /** `pairable`: the folder or the database has no final id yet, and they belong together. */
  status: 'paired' | 'pairable' | 'rejected'
  siteId: string
  isProvisional: boolean
}

const createSession = (store: ListStore): DbSession => store.createJobSession('checking picture folder')

/**
 * Finds out whether the folder belongs to this database, and changes neither.
 * @throws FileStoreError, or the database's error
 */
export async function inspectFolderPairing(store: ListStore, files: FileStore): Promise<FolderPairing> {
  const site = await store.pictures.getSite(createSession(store))
  const mayPair = ({ ownerId, wasRejected }: FolderOwner) =>
    !wasRejected && (ownerId === undefined || (site.isProvisional && isSiteId(ownerId)))

  let owner = await files.readOwner(site.siteId)
  let isMatch = false
  if (owner.ownerId !== site.siteId && mayPair(owner)) {
    // An unmounted volume leaves an empty folder without an id. The database is read first, as a file precedes its row.
    const mayBeEmpty = owner.ownerId !== undefined || !(await store.pictures.hasAny(createSession(store)))
    const content = await classifyFolderContent(store, files)
    isMatch = content === 'known' || (content === 'empty' && mayBeEmpty)
    // Another server may have decided meanwhile, and then stored a picture.
    owner = await files.readOwner(site.siteId)
  }
  if (owner.ownerId === site.siteId) return { ...site, ...owner, status: 'paired' }
  return { ...site, ...owner, status: isMatch && mayPair(owner) ? 'pairable' : 'rejected' }
}

/**
 * Pairs the folder with this database if they belong together, and otherwise records the rejection. Call it before
 * storing a file: a wrong database would know that file, and could then pass for the folder's own.
 * @throws FileStoreError, or the database's error
 */
export async function pairPictureFolder(store: ListStore, files: FileStore): Promise<'paired' | 'rejected'> {
  await files.prepare()
  const { status, siteId, isProvisional, ownerId, wasRejected } = await inspectFolderPairing(store, files)
  if (status === 'rejected') {
    if (!wasRejected) await files.writeRejection(siteId)
    return 'rejected'
  }
  if (ownerId === undefined) await files.writeOwner(siteId)
  if (isProvisional) {
    // A restored backup adopts the folder's id, so that the newer database stays paired too.
    const db = createSession(store)
    await db.withRetry(() => store.pictures.confirmSiteId(db, ownerId ?? siteId))
  }
  return 'paired'
}

async function classifyFolderContent(store: ListStore, files: FileStore): Promise<'empty' | 'known' | 'unknown'> {
  let isEmpty = true
  for (const shard of await files.listShards()) {
    const hashes = await files.list(shard)
    const known = await store.pictures.findReferencedHashes(createSession(store), hashes)
    if (known.size > 0) return 'known'
    isEmpty &&= hashes.length === 0
  }
  return isEmpty ? 'empty' : 'unknown'
}
