import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'

export const POSTGRES_HOSTS: readonly Host[] = ['pg01', 'pg02', 'pg03']
export const PGPOOL_HOSTS: readonly Host[] = ['pgpool01', 'pgpool02', 'pgpool03']

export const isPostgresHost = (host: Host): boolean => POSTGRES_HOSTS.includes(host)

/**
 * Runs a query as a superuser, who has reserved slots and can connect even when the connection table is full.
 * @throws CommandError
 */
export const queryPostgres = async (lab: Lab, host: Host, sql: string): Promise<string> =>
  (await lab.exec(host, ['psql', '-U', 'postgres', '-h', '127.0.0.1', '-AXtqc', sql])).trim()

/**
 * Terminates the application's sessions on the host, as an administrator would.
 * @throws CommandError
 */
export const terminatePostgresSessions = async (lab: Lab, host: Host): Promise<void> => {
  await queryPostgres(lab, host, "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'carrinho'")
}
