import { askPostgres, PGPOOLS, POSTGRES_HOSTS, queryPostgres } from '../probes/postgres.ts'
import { ifReached, type Stage } from '../runner/context.ts'
import { docker } from '../runner/docker.ts'
import { Lab, LOOK_EVERY_MS } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { STATE_REACHED } from '../runner/timeouts.ts'

/** The hosts get volumes of their own, so that the scenario's data stays. */
const SCENARIO = 'first-start'

/** Stops the PostgreSQL hosts at bad moments, and claims that they form a cluster again. Call it last: it takes the site's database away. */
export async function claimHostsStartAgain(stage: Stage): Promise<void> {
  const lab = new Lab(stage.lab.scenario, { SCENARIO })
  // The pgpools go too, as they would promote hosts of their own choice.
  const remove = () => lab.compose(['rm', '--stop', '--force', ...PGPOOLS, ...POSTGRES_HOSTS])
  await remove()
  try {
    if (!(await cutFirstStart(stage, lab))) return
    if (!(await promoteLaggingStandby(stage, lab))) return
    await promoteEachInTurn(stage, lab)
  } finally {
    await remove()
    await docker(['volume', 'rm', ...POSTGRES_HOSTS.map(host => `${lab.project}-${SCENARIO}-${host}`)])
  }
}

/** Kills all hosts while the standbys copy the primary, as Ctrl-C does to a first `docker compose up`. */
async function cutFirstStart(stage: Stage, lab: Lab): Promise<boolean> {
  await start(lab)
  await stage.waitFor('a standby copies the primary', STATE_REACHED, async () =>
    (await docker(['logs', lab.container('pg02')])).includes('copying')
  )
  await docker(['kill', ...POSTGRES_HOSTS.map(host => lab.container(host))])
  return claimCluster(stage, lab, 'pg01', 'a first start that was cut off goes on with the next one')
}

/** Only pg03 receives the primary's last record, and pg02 is promoted. That can happen while the whole lab is stopped. */
async function promoteLaggingStandby(stage: Stage, lab: Lab): Promise<boolean> {
  await lab.compose(['stop', 'pg02'])
  await lab.compose(['stop', 'pg01'])
  await docker(['start', lab.container('pg02')])
  await promote(stage, lab, 'pg02')
  await stage.waitFor('pg03 hears of the promotion', STATE_REACHED, async () =>
    (await askPostgres(lab, 'pg03', 'select name from pg_ls_waldir()')).includes('.history')
  )
  await lab.compose(['stop', 'pg02', 'pg03'])
  return claimCluster(stage, lab, 'pg02', 'the hosts start again when a standby is ahead of the promoted one')
}

/** Every host is primary when it stops, so that none of them starts as a standby, which the others could ask. */
async function promoteEachInTurn(stage: Stage, lab: Lab): Promise<boolean> {
  await lab.compose(['stop', 'pg02'])
  await promote(stage, lab, 'pg01')
  // A commit waits for a standby, so pg03 follows pg01 when this returns.
  await askPostgres(lab, 'pg01', 'create table followed ()')
  await lab.compose(['stop', 'pg01'])
  await promote(stage, lab, 'pg03')
  await lab.compose(['stop', 'pg03'])
  return claimCluster(stage, lab, 'pg03', 'the hosts start again when each was primary as it stopped')
}

const start = (lab: Lab) => lab.compose(['up', '--detach', '--no-deps', ...POSTGRES_HOSTS])

async function promote(stage: Stage, lab: Lab, host: Host): Promise<void> {
  await stage.waitFor(
    `${host} answers`,
    STATE_REACHED,
    async () => (await queryPostgres(stage, host, 'select 1')) === '1'
  )
  await askPostgres(lab, host, 'select pg_promote()')
}

/** Starts all hosts, and claims that they become `primary` and two standbys. Returns whether they did. */
async function claimCluster(stage: Stage, lab: Lab, primary: Host, claim: string): Promise<boolean> {
  await start(lab)
  const standbys = "select count(*) from pg_stat_replication where state = 'streaming' and application_name like 'pg0%'"
  const tookMs = await ifReached(
    stage.waitFor(
      `${primary} is primary and has two standbys`,
      STATE_REACHED,
      async () => (await queryPostgres(stage, primary, standbys)) === '2',
      LOOK_EVERY_MS
    )
  )
  const isCluster = tookMs !== undefined
  stage.claim(claim, isCluster, isCluster ? `one primary and two standbys after ${tookMs} ms` : 'they form no cluster')
  return isCluster
}
