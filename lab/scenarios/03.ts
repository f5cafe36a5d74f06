import { kill } from '../faults/index.ts'
import { ifReached } from '../runner/context.ts'
import type { Scenario } from '../runner/scenario.ts'
import { STATE_REACHED } from '../runner/timeouts.ts'
import { claimNothingLost, claimTotalOutage } from '../trials/common-checks.ts'
import { writeTogether } from '../trials/writers.ts'

/** Of one customer's answers, the least share that each database node must have: HAProxy takes turns by connection, not by query. */
const LEAST_SHARE = 0.1
const MIN_RESPONSES = 40

export const scenario: Scenario = {
  number: '03',
  title: 'Two Galera nodes behind haproxy03: queries go to either; haproxy03 is the single point of failure',
  source: 'Report, experiment 3',
  async run(stage) {
    const { lab } = stage
    stage.explain(
      `web01|02 → haproxy03 (${lab.address('haproxy03')}), TCP round robin → mariadb01|02, a Galera cluster`
    )
    const status = await lab.exec('mariadb01', ['mariadb', '-N', '-e', "show status like 'wsrep_cluster_size'"])
    stage.claim('wsrep_cluster_size is 2', status.trim().split(/\s+/)[1] === '2', status.trim().replace(/\s+/, ' '))

    stage.explain(
      'The web servers start last, as in the report: a pool that opened while one node was still joining would keep to the other'
    )
    await stage.waitFor('haproxy03 sees both nodes', STATE_REACHED, async () => {
      const lines = (await lab.exec('haproxy03', ['haproxy-admin', 'show stat'])).split('\n')
      return lines.filter(line => /^galera_cluster_backend,mariadb0[12],.*,UP,/.test(line)).length === 2
    })
    await lab.reconfigure({}, ['web01', 'web02'])
    await lab.waitForSite(text => stage.progress(text), stage.signal)
    await writeTogether(stage)

    stage.predict(
      'Round robin by connection: a web server’s pool has connections to both nodes, and one login’s queries use them all'
    )
    const customer = `${await stage.startWorkload({ customers: 4 })}01`
    await stage.pause(10_000)
    const findResponses = () =>
      stage.history.filter(line => line.who === customer && line.outcome === 'ok' && line.node)
    await stage.waitFor(
      `${customer} has ${MIN_RESPONSES} responses`,
      STATE_REACHED,
      async () => findResponses().length >= MIN_RESPONSES
    )
    const one = findResponses()
    const shares = ['mariadb01', 'mariadb02'].map(node => one.filter(line => line.node === node).length / one.length)
    const changes = one.filter((line, index) => index > 0 && line.node !== one[index - 1]?.node).length
    stage.claim(
      "one login's queries are answered by both nodes in turn",
      shares.every(share => share >= LEAST_SHARE) && changes > 5,
      `${one.length} answers to ${customer}: mariadb01 ${Math.round((shares[0] ?? 0) * 100)} %, mariadb02 ${Math.round((shares[1] ?? 0) * 100)} %, ${changes} changes from one to the other`
    )

    stage.predict('haproxy03 is the only way to the database: both nodes are well, and nobody reaches them')
    let nodesWell = 0
    const fault = await stage.break(kill('haproxy03'), {
      during: async () => {
        for (const node of ['mariadb01', 'mariadb02'] as const) {
          const isWell = () => lab.isHealthy(node)
          const found = await ifReached(stage.waitFor(`${node} is well`, STATE_REACHED, isWell))
          if (found !== undefined) nodesWell += 1
        }
      },
      why: 'The web servers know the database by the address of haproxy03 alone, and no other host takes it: the outage lasts until haproxy03 runs again and the pools have connected through it'
    })
    claimTotalOutage(stage, fault)
    stage.claim('meanwhile both database nodes were Primary and Synced', nodesWell === 2, `${nodesWell} of 2`)
    await stage.stopWorkload()
    await claimNothingLost(stage)
  }
}
