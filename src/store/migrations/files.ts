import { readdirSync } from 'node:fs'
import { isValidReleaseVersion, readPackageText, resolveFromPackageRoot } from '../../shared/release.ts'

export interface Migration {
  version: number
  name: string
  /**
   * `expand`: this release needs the migration. `contract`: it drops something unused, and this release works with or
   * without it.
   */
  kind: 'expand' | 'contract'
  /** The oldest release that can run on the schema after this migration; null means only releases that include it. */
  serves: string | null
  statements: string[]
}

/**
 * Reads this release's migrations for one engine, in order. Files are named like `0001-what-it-does.sql`, and their
 * first comment may contain the lines `-- contract` and `-- serves: 1.4.0`.
 * @throws Error for a file with an invalid header
 */
export function loadMigrationFiles(folder: string): Migration[] {
  return readdirSync(resolveFromPackageRoot(`migrations/${folder}`))
    .filter(file => file.endsWith('.sql'))
    .sort()
    .map(file => parseMigrationFile(file, readPackageText(`migrations/${folder}/${file}`)))
}

export function parseMigrationFile(file: string, text: string): Migration {
  const header = /^(?:--.*\r?\n)*/.exec(text)?.[0] ?? ''
  const kind = /^-- (expand|contract)[ \t]*$/m.exec(header)?.[1] === 'contract' ? 'contract' : 'expand'
  const serves = /^-- serves: (\S+)[ \t]*$/m.exec(header)?.[1] ?? null
  if (serves === null ? /^--\s*serves\b/im.test(header) : !isValidReleaseVersion(serves)) {
    throw new Error(`${file}: expects "-- serves: " and a release, as in 1.4.0`)
  }
  if (kind === 'contract' && serves === null) {
    throw new Error(`${file}: a contract migration needs "-- serves: " with the oldest release that works after it`)
  }
  return {
    version: Number.parseInt(file, 10),
    name: file.replace(/\.sql$/, ''),
    kind,
    serves,
    statements: text
      .replace(/^--.*$/gm, '')
      .split(/;[ \t]*$/m)
      .map(statement => statement.trim())
      .filter(Boolean)
  }
}
