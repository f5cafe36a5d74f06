import { createHostKillFault } from '../faults/index.ts'
import { orUndefined } from '../runner/context.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { checkFaultCausedTotalOutage, checkScenarioGuarantees } from '../trials/common-checks.ts'
import { runConcurrentWritersTrial } from '../trials/concurrent-writers.ts'

/**
 * The minimum share of one customer's responses that each database node must serve. HAProxy balances connections, not
 * queries.
 */
const MIN_NODE_SHARE = 0.1
const MIN_RESPONSES = 40

export const scenario: LabScenario = {
  number: '03',
  title: 'Two Galera nodes behind haproxy03: queries go to either; haproxy03 is the single point of failure',
  source: 'Report, experiment 3',
  async run(context) {
    const { lab } = context
    context.explain(
      `web01|02 → haproxy03 (${lab.address('haproxy03')}), TCP round robin → mariadb01|02, a Galera cluster`
    )
    await context.waitForPreemption('haproxy01', 'haproxy02')
    const status = await lab.exec('mariadb01', ['mariadb', '-N', '-e', "show status like 'wsrep_cluster_size'"])
    context.check('wsrep_cluster_size is 2', status.trim().split(/\s+/)[1] === '2', status.trim().replace(/\s+/, ' '))

    context.explain(
      'The web servers start last, as in the report: a pool that opened while one node was still joining would connect only to the other'
    )
    await context.waitFor('haproxy03 sees both nodes', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
      const lines = (await lab.exec('haproxy03', ['haproxy-admin', 'show stat'])).split('\n')
      return lines.filter(line => /^galera_cluster_backend,mariadb0[12],.*,UP,/.test(line)).length === 2
    })
    await lab.reconfigure({}, ['web01', 'web02'])
    await lab.waitForSite(text => context.progress(text), context.signal)
    await runConcurrentWritersTrial(context)

    context.predict(
      'Round robin by connection: a web server’s pool has connections to both nodes, and one login’s queries use them all'
    )
    const customer = `${await context.startWorkload({ customers: 4 })}01`
    await context.pause(10_000)
    const findResponses = () =>
      context.history.filter(request => request.who === customer && request.outcome === 'ok' && request.node)
    await context.waitFor(
      `${customer} has ${MIN_RESPONSES} responses`,
      CLUSTER_STATE_WAIT_TIMEOUT_MS,
      async () => findResponses().length >= MIN_RESPONSES
    )
    const responses = findResponses()
    const shares = ['mariadb01', 'mariadb02'].map(
      node => responses.filter(request => request.node === node).length / responses.length
    )
    const switches = responses.filter(
      (request, index) => index > 0 && request.node !== responses[index - 1]?.node
    ).length
    context.check(
      "one login's queries are served by both nodes in turn",
      shares.every(share => share >= MIN_NODE_SHARE) && switches > 5,
      `${responses.length} responses to ${customer}: mariadb01 ${Math.round((shares[0] ?? 0) * 100)} %, mariadb02 ${Math.round((shares[1] ?? 0) * 100)} %, ${switches} switches between nodes`
    )

    context.predict('haproxy03 is the only way to the database: both nodes are healthy but unreachable')
    let healthyNodes = 0
    const fault = await context.runFault(createHostKillFault('haproxy03'), {
      duringFault: async () => {
        for (const node of ['mariadb01', 'mariadb02'] as const) {
          const isHealthy = () => lab.isHealthy(node)
          const waitedMs = await orUndefined(
            context.waitFor(`${node} is healthy`, CLUSTER_STATE_WAIT_TIMEOUT_MS, isHealthy)
          )
          if (waitedMs !== undefined) healthyNodes += 1
        }
      },
      explanation:
        'The web servers reach the database only through the IP address of haproxy03, and no other host takes it over. The outage lasts until haproxy03 has restarted and the pools have reconnected'
    })
    checkFaultCausedTotalOutage(context, fault)
    context.check('meanwhile both database nodes were Primary and Synced', healthyNodes === 2, `${healthyNodes} of 2`)
    await context.stopWorkload()
    await checkScenarioGuarantees(context)
  }
}
