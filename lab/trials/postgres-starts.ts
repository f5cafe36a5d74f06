import { tryQueryLabPostgresHost } from '../probes/postgres.ts'
import { PGPOOL_HOSTS, POSTGRES_HOSTS, queryLabPostgresHost } from '../probes/postgres-query.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { runDocker } from '../runner/docker.ts'
import { LAB_HOST_POLL_INTERVAL_MS, LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'

/**
 * The scenario name under which these hosts run. A separate name gives them their own volumes, which preserves the real
 * scenario's data.
 */
const SCENARIO = 'first-start'

/**
 * Stops the PostgreSQL hosts at awkward moments and checks that they form a cluster again. Call it last, because it
 * removes the site's database hosts.
 */
export async function checkPostgresRestartRecovery(context: ScenarioContext): Promise<void> {
  const lab = new LabCluster(context.lab.scenario, { SCENARIO })
  // Remove the pgpools too, because they would promote hosts on their own.
  const remove = () => lab.compose(['rm', '--stop', '--force', ...PGPOOL_HOSTS, ...POSTGRES_HOSTS])
  await remove()
  try {
    if (!(await interruptFirstStart(context, lab))) return
    if (!(await promoteLaggingStandby(context, lab))) return
    if (!(await promoteEachInTurn(context, lab))) return
    if (!(await promoteBehindRunningStandby(context, lab))) return
    await interruptRewind(context, lab)
  } finally {
    await remove()
    await runDocker(['volume', 'rm', ...POSTGRES_HOSTS.map(host => `${lab.project}-${SCENARIO}-${host}`)])
  }
}

/** Kills all hosts while the standbys copy the primary, as Ctrl-C does to a first `docker compose up`. */
async function interruptFirstStart(context: ScenarioContext, lab: LabCluster): Promise<boolean> {
  await startPostgresHosts(lab)
  await context.waitFor('a standby copies the primary', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () =>
    (await runDocker(['logs', lab.container('pg02')])).includes('copying')
  )
  await runDocker(['kill', ...POSTGRES_HOSTS.map(host => lab.container(host))])
  return checkClusterForms(context, lab, 'pg01', 'an interrupted first start resumes on the next start')
}

/**
 * Promotes pg02 although only pg03 received the primary's last WAL record. That can happen while the whole lab is being
 * stopped.
 */
async function promoteLaggingStandby(context: ScenarioContext, lab: LabCluster): Promise<boolean> {
  await promoteWithoutLastRecord(context, lab, 'pg01', 'pg02')
  await context.waitFor('pg03 learns of the promotion', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () =>
    (await queryLabPostgresHost(lab, 'pg03', 'select name from pg_ls_waldir()')).includes('.history')
  )
  await lab.compose(['stop', 'pg02', 'pg03'])
  return checkClusterForms(context, lab, 'pg02', 'the hosts start again when a standby is ahead of the promoted one')
}

/** Makes each host the primary before it stops, so that none restarts as a standby that the others could query. */
async function promoteEachInTurn(context: ScenarioContext, lab: LabCluster): Promise<boolean> {
  await lab.compose(['stop', 'pg02'])
  await promote(context, lab, 'pg01')
  // A commit waits for a standby, so pg03 follows pg01 when this returns.
  await queryLabPostgresHost(lab, 'pg01', 'create table followed ()')
  await lab.compose(['stop', 'pg01'])
  await promote(context, lab, 'pg03')
  await lab.compose(['stop', 'pg03'])
  return checkClusterForms(context, lab, 'pg03', 'the hosts start again when each was primary as it stopped')
}

/**
 * Promotes pg01 although only pg02, which keeps running, received the primary's last WAL record. That can happen when a
 * failover overtakes the primary's shutdown.
 */
async function promoteBehindRunningStandby(context: ScenarioContext, lab: LabCluster): Promise<boolean> {
  await promoteWithoutLastRecord(context, lab, 'pg03', 'pg01')
  return checkClusterForms(context, lab, 'pg01', 'a running standby that is ahead of the promoted one follows it')
}

/** Stops the former primary while it rewinds, as a rolling restart can. */
async function interruptRewind(context: ScenarioContext, lab: LabCluster): Promise<boolean> {
  const container = lab.container('pg01')
  await promoteWithoutLastRecord(context, lab, 'pg01', 'pg02')
  // These rows make the rewind last long enough.
  await queryLabPostgresHost(lab, 'pg02', 'create table filler as select generate_series(1, 1000000)')
  const since = new Date().toISOString()
  await runDocker(['start', container])
  await context.waitFor('pg01 rewinds', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () =>
    (await runDocker(['logs', '--since', since, container])).includes('rewinding')
  )
  await runDocker(['stop', container])
  return checkClusterForms(context, lab, 'pg02', 'a host that was stopped during its rewind becomes a standby')
}

const startPostgresHosts = (lab: LabCluster) => lab.compose(['up', '--detach', '--no-deps', ...POSTGRES_HOSTS])

async function promote(context: ScenarioContext, lab: LabCluster, host: LabHostName): Promise<void> {
  await context.waitFor(
    `${host} responds`,
    CLUSTER_STATE_WAIT_TIMEOUT_MS,
    async () => (await tryQueryLabPostgresHost(context, host, 'select 1')) === '1'
  )
  await queryLabPostgresHost(lab, host, 'select pg_promote()')
}

/** Stops the primary, and promotes a standby that has missed its last WAL record. */
async function promoteWithoutLastRecord(
  context: ScenarioContext,
  lab: LabCluster,
  primary: LabHostName,
  standby: LabHostName
): Promise<void> {
  await lab.compose(['stop', standby])
  await lab.compose(['stop', primary])
  await runDocker(['start', lab.container(standby)])
  await promote(context, lab, standby)
}

/** Starts all hosts, and checks that they form a cluster of `primary` and two standbys. Returns whether they did. */
async function checkClusterForms(
  context: ScenarioContext,
  lab: LabCluster,
  primary: LabHostName,
  description: string
): Promise<boolean> {
  await startPostgresHosts(lab)
  // A standby with a damaged copy streams too, but its position is not the primary's.
  const countStandbysSql = `select count(*) from pg_stat_replication
    where state = 'streaming' and application_name like 'pg0%' and replay_lsn = pg_current_wal_flush_lsn()`
  const tookMs = await orUndefined(
    context.waitFor(
      `${primary} is primary and has two standbys`,
      CLUSTER_STATE_WAIT_TIMEOUT_MS,
      async () => (await tryQueryLabPostgresHost(context, primary, countStandbysSql)) === '2',
      LAB_HOST_POLL_INTERVAL_MS
    )
  )
  const isCluster = tookMs !== undefined
  context.check(
    description,
    isCluster,
    isCluster ? `one primary and two standbys after ${tookMs} ms` : 'they form no cluster'
  )
  return isCluster
}
