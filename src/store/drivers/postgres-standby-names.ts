/** PostgreSQL's `synchronous_standby_names`. */
export interface SynchronousStandbyNames {
  /** The number of standbys that must confirm a commit; 0 if the setting is empty. */
  requiredCount: number
  /** Whether any of the listed standbys may confirm (`ANY`), rather than the first ones that are connected. */
  isQuorum: boolean
  /** In lower case, because PostgreSQL ignores the case even of a quoted name. */
  names: string[]
}

/** The default names of the programs that stream the write-ahead log for a backup: PostgreSQL's and Barman's. */
const BACKUP_STREAMS = ['pg_basebackup', 'pg_receivewal', 'barman_streaming_backup', 'barman_receive_wal']

const COUNTED_LIST_PATTERN = /^\s*(any|first)?\s*(\d+)\s*\((.*)\)\s*$/s
const NAME_PATTERN = /"((?:[^"]|"")*)"|[^\s,]+/g

export const isBackupStream = (applicationName: string): boolean => BACKUP_STREAMS.includes(applicationName)

/** Parses a value that the server has accepted: `a, b`, `2 (a, b)`, `FIRST 2 (a, b)` or `ANY 2 (a, b)`. */
export function parseSynchronousStandbyNames(setting: string): SynchronousStandbyNames {
  const text = setting.toLowerCase()
  const [, method, count = '1', list = text] = COUNTED_LIST_PATTERN.exec(text) ?? []
  const names = Array.from(list.matchAll(NAME_PATTERN), ([bare, quoted]) => quoted?.replaceAll('""', '"') ?? bare)
  return { requiredCount: names.length === 0 ? 0 : Number(count), isQuorum: method === 'any', names }
}

/**
 * Returns the connected receivers that commits wait for, in the order of their priority. A backup stream must be listed
 * by name: it matches `*` too, but by default it confirms no commit.
 */
export function selectSynchronousStandbys(
  { requiredCount, isQuorum, names }: SynchronousStandbyNames,
  applicationNames: string[]
): string[] {
  const getPriority = (applicationName: string): number =>
    names.findIndex(
      name => name === applicationName.toLowerCase() || (name === '*' && !isBackupStream(applicationName))
    )
  const listed = applicationNames.filter(name => getPriority(name) >= 0).sort((a, b) => getPriority(a) - getPriority(b))
  return isQuorum ? listed : listed.slice(0, requiredCount)
}
