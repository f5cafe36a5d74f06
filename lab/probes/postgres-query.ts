import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'

export const POSTGRES_HOSTS: readonly LabHostName[] = ['pg01', 'pg02', 'pg03']
export const PGPOOL_HOSTS: readonly LabHostName[] = ['pgpool01', 'pgpool02', 'pgpool03']

export const isPostgresHost = (host: LabHostName): boolean => POSTGRES_HOSTS.includes(host)

/**
 * Runs a query as a superuser, who has reserved slots and can connect even when the connection table is full.
 * @throws DockerCommandError
 */
export const queryLabPostgresHost = async (lab: LabCluster, host: LabHostName, sql: string): Promise<string> =>
  (await lab.exec(host, ['psql', '-U', 'postgres', '-h', '127.0.0.1', '-AXtqc', sql])).trim()

/**
 * Terminates the application's sessions on the host, as an administrator would.
 * @throws DockerCommandError
 */
export const terminatePostgresSessions = async (lab: LabCluster, host: LabHostName): Promise<void> => {
  await queryLabPostgresHost(
    lab,
    host,
    "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'carrinho'"
  )
}
