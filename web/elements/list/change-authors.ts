// Reads who made the changes that a refresh brought (src/features/items/presenters/change-authors.ts).

import { getOutboxEntryListVersion, isPendingOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'
import type { AuthoredKind } from './remote-changes.ts'

interface ChangeAuthor {
  id: string
  kind: AuthoredKind | 'restored'
  version: number
  /** Empty for the user's own account. */
  who: string
}

/** Returns the last version before the first change that this device did not make itself. */
export function findSeenVersion(shownVersion: number, ownEntries: readonly OutboxEntry[]): number {
  const ownVersions = new Set(ownEntries.map(getOutboxEntryListVersion))
  let version = shownVersion
  while (ownVersions.has(version + 1)) version += 1
  return version
}

/** Returns a function that finds a change's author in a fetched page. It returns undefined for this device's changes. */
export function createAuthorFinder(page: Document, ownEntries: readonly OutboxEntry[]) {
  const authors = JSON.parse(page.getElementById('authors')?.dataset.json ?? '[]') as ChangeAuthor[]
  const byChange = new Map(authors.map(author => [`${author.kind} ${author.id}`, author]))
  const ownVersions = new Set(ownEntries.map(getOutboxEntryListVersion))
  // A change may be saved before its response arrives.
  const mayBeOwn = ({ version }: ChangeAuthor) => ownVersions.has(version) || ownEntries.some(isPendingOutboxEntry)
  return (id: string, kind: ChangeAuthor['kind']): string | undefined => {
    const author = byChange.get(`${kind} ${id}`)
    return author && (author.who !== '' || !mayBeOwn(author)) ? author.who : undefined
  }
}
