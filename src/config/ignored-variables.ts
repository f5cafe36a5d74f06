import type { DatabaseConfig } from './database-url.ts'
import type { EnvReader } from './env-reader.ts'

/** The variables that describe a database server. `DATABASE_URL` is other applications' name for `DB_HOST`. */
const SERVER_VARIABLES = ['DATABASE_URL', 'DB_USER', 'DB_PW', 'DB_NAME', 'DB_PORT', 'DB_ENGINE', 'DB_SSL_MODE']

/** The values that ask for no server. Kubernetes sets DB_PORT itself if any service is named db. */
const HARMLESS_VALUES: Record<string, RegExp> = { DB_PORT: /^tcp:\/\//, DB_ENGINE: /^sqlite/i }

interface IgnoredVariableFindings {
  warnings: string[]
  missingHostProblem: string | undefined
}

/** Checks whether the environment is meant for a database server, although the embedded database is used. */
export function checkIgnoredVariables(reader: EnvReader, database: DatabaseConfig): IgnoredVariableFindings {
  const names = listServerVariables(reader).join(', ')
  if (database.engine !== 'sqlite' || names === '') return { warnings: [], missingHostProblem: undefined }
  return {
    warnings: [
      `DB_HOST is not set, so carrinho ignores ${names}: writes go to the embedded database ${database.file}, and will be missing from your database server; set DB_HOST, or remove what is ignored`
    ],
    missingHostProblem: reader.isDefined('DB_HOST')
      ? undefined
      : `DB_HOST: missing, expects the database server that is described by ${names}; to use the embedded database ${database.file} instead, remove those variables or set DB_HOST to an empty value`
  }
}

function listServerVariables(reader: EnvReader): string[] {
  return SERVER_VARIABLES.flatMap(name => {
    if (reader.text(`${name}_FILE`) !== undefined) return `${name}_FILE`
    const value = reader.text(name)
    return value === undefined || HARMLESS_VALUES[name]?.test(value) ? [] : name
  })
}
