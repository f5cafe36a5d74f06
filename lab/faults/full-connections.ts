import type { ChildProcess } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { isPostgresHost, queryLabPostgresHost, terminatePostgresSessions } from '../probes/postgres-query.ts'
import { runDocker } from '../runner/docker.ts'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS, HOST_RECOVERY_TIMEOUT_MS } from '../runner/timeouts.ts'
import { pollUntil } from '../runner/waiting.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

/** The connection slots of one database node. */
interface ConnectionTable {
  fill(lab: LabCluster): Promise<void>
  /** Frees the slots and returns how many connections were refused because none was free. */
  empty(lab: LabCluster): Promise<number>
}

/** The value of max_connections in deploy/cluster/galera.cnf and lab/config/mariadb. */
const NORMAL_MAX_CONNECTIONS = 300
/**
 * The value of max_connections during the fault: the idle connections plus the session that fills and empties the
 * table.
 */
const FAULT_MAX_CONNECTIONS = 10

function createMariadbTable(host: LabHostName): ConnectionTable {
  const countRefusedSql =
    "select variable_value from information_schema.global_status where variable_name = 'Aborted_connects';"
  // This session stays open, because with no free slot even an administrator could not connect to raise the limit.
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
      await pollUntil(`idle connections on ${host}`, CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
        const connected = await lab.exec(host, ['mariadb', '--batch', '--skip-column-names', '--execute', countSql])
        return Number(connected) === FAULT_MAX_CONNECTIONS - 1
      })
      session.stdin?.write(
        `${countRefusedSql} set global max_connections = ${FAULT_MAX_CONNECTIONS}; kill user 'carrinho';\n`
      )
      // The application only connects when its pool is too small. With its connections to the other node intact, it
      // would never try this one.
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

function createPostgresTable(host: LabHostName): ConnectionTable {
  let since = new Date()
  return {
    fill: async lab => {
      since = new Date()
      // This starts two hundred processes, which takes half a minute on a busy machine.
      lab.spawnOnHost(host, ['fill-connections']).on('error', () => undefined)
      await pollUntil(`a full connection table on ${host}`, HOST_RECOVERY_TIMEOUT_MS, async () => {
        // Monitoring connections use slots too. Ordinary users are refused once only the reserved slots are free.
        const freeSlots = await queryLabPostgresHost(
          lab,
          host,
          `select current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int - count(*)
           from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()`
        ).catch(() => '1')
        return Number(freeSlots) <= 0
      })
      // The freed slots go to the first client that connects, which is rarely the application.
      await pollUntil(`the end of the sessions on ${host}`, CLUSTER_STATE_WAIT_TIMEOUT_MS, () =>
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
 * Creates a fault that fills the nodes' connection slots with idle connections. The application's connections are
 * terminated, and new ones are refused (MariaDB error 1040, PostgreSQL 53300). Health checks still get through:
 * MariaDB's agent keeps its existing connection, so the balancers consider the node healthy. PostgreSQL reserves a few
 * slots for superusers; pgpools whose health checks find none free may vote the host out.
 */
export const createDbConnectionLimitFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => {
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
