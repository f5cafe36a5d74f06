import type { ChildProcess } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { isPostgresHost, queryPostgres, terminatePostgresSessions } from '../probes/postgres.ts'
import { runDocker } from '../runner/docker.ts'
import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { HEAL_TIMEOUT_MS, STATE_TIMEOUT_MS } from '../runner/timeouts.ts'
import { pollUntil } from '../runner/waiting.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/** One node's. */
interface ConnectionTable {
  fill(lab: Lab): Promise<void>
  /** @returns how many connections were refused for want of a place */
  empty(lab: Lab): Promise<number>
}

/** max_connections of lab/config/mariadb. */
const NORMAL_MAX_CONNECTIONS = 300
/** max_connections while it lasts: connections that do nothing, and the session by which the table is filled and emptied. */
const FAULT_MAX_CONNECTIONS = 10

function createMariadbTable(host: Host): ConnectionTable {
  const countRefusedSql =
    "select variable_value from information_schema.global_status where variable_name = 'Aborted_connects';"
  // Kept open: with no place free nobody gets in, not even to say that there are more.
  let session: ChildProcess | undefined
  let sessionOutput: Promise<string> | undefined
  return {
    fill: async lab => {
      session = lab.spawnOnHost(host, ['mariadb', '--batch', '--skip-column-names'])
      session.on('error', () => undefined)
      if (session.stdout) sessionOutput = text(session.stdout)
      const idle = '{ sleep 900 | mariadb --user=sst --password=sst; } >/dev/null 2>&1 &'
      await lab.exec(host, ['sh', '-c', `for n in $(seq ${FAULT_MAX_CONNECTIONS - 1}); do ${idle} done`])
      const countSql = "select count(*) from information_schema.processlist where user = 'sst'"
      await pollUntil(`idle connections on ${host}`, STATE_TIMEOUT_MS, async () => {
        const connected = await lab.exec(host, ['mariadb', '--batch', '--skip-column-names', '--execute', countSql])
        return Number(connected) === FAULT_MAX_CONNECTIONS - 1
      })
      session.stdin?.write(
        `${countRefusedSql} set global max_connections = ${FAULT_MAX_CONNECTIONS}; kill user 'carrinho';\n`
      )
      // The application makes a connection only when it has too few: with those to the other node it would not ask for one here.
      for (const other of lab.hosts.filter(candidate => candidate !== host && candidate.startsWith('mariadb')))
        await lab.exec(other, ['mariadb', '--execute', "kill user 'carrinho'"])
    },
    empty: async lab => {
      session?.stdin?.end(`${countRefusedSql} set global max_connections = ${NORMAL_MAX_CONNECTIONS};\n`)
      const [before = 0, after = 0] = ((await sessionOutput) ?? '').split('\n').map(Number)
      await lab.exec(host, ['pkill', '-x', 'mariadb']).catch(() => '')
      return after - before
    }
  }
}

function createPostgresTable(host: Host): ConnectionTable {
  let since = new Date()
  return {
    fill: async lab => {
      since = new Date()
      // Two hundred processes have to be made, which takes a busy machine half a minute.
      lab.spawnOnHost(host, ['fill-connections']).on('error', () => undefined)
      await pollUntil(`a full connection table on ${host}`, HEAL_TIMEOUT_MS, async () => {
        // Whoever watches the host has places too: ordinary users are refused while no more than the reserved ones are free.
        const freeSlots = await queryPostgres(
          lab,
          host,
          `select current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int - count(*)
           from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()`
        ).catch(() => '1')
        return Number(freeSlots) <= 0
      })
      // Their places go to whoever asks first, which is seldom the application.
      await pollUntil(`the end of the sessions on ${host}`, STATE_TIMEOUT_MS, () =>
        terminatePostgresSessions(lab, host).then(
          () => true,
          () => false
        )
      )
    },
    empty: async lab => {
      await lab.exec(host, ['pkill', '-f', '^/usr/bin/perl.*fill-connections']).catch(() => '')
      const log = await runDocker(['logs', '--since', since.toISOString(), lab.container(host)], { withStderr: true })
      return log.split('\n').filter(line => / carrinho .*(slots are reserved|too many clients)/.test(line)).length
    }
  }
}

/**
 * The node's connection table is full, of connections that do nothing: the application's are ended, and every new one is
 * refused (MariaDB's error 1040, PostgreSQL's 53300). Whoever asks the node whether it is well still gets in: MariaDB's agent
 * keeps the connection that it has, so that balancers go on taking the node for healthy. PostgreSQL keeps a few places for
 * superusers; pgpools whose health checks find none of them free may vote the host out.
 */
export const exhaustConnections = (...hosts: [Host, ...Host[]]): Fault => {
  const tables = hosts.map(host => (isPostgresHost(host) ? createPostgresTable(host) : createMariadbTable(host)))
  let refusedCounts: number[] = []
  return {
    name: `full connection table of ${hosts.join(' and ')}`,
    inject: async lab => {
      for (const table of tables) await table.fill(lab)
    },
    heal: async lab => {
      refusedCounts = await Promise.all(tables.map(table => table.empty(lab)))
    },
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async () =>
      refusedCounts.length > 0 && refusedCounts.every(count => count > 0)
        ? `connections refused because no slot was free: ${refusedCounts.join(', ')}`
        : undefined
  }
}
