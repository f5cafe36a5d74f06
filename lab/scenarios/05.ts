import { createHostKillFault, createHostShutdownFault } from '../faults/index.ts'
import { readGaleraNodeStatus, waitForGaleraClusterSize } from '../probes/galera.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { checkFaultCausedTotalOutage, checkFaultSurvived, checkScenarioGuarantees } from '../trials/common-checks.ts'

const SURVIVED_WITHIN_MS = 6_000

/** Returns whether `to` accepts TCP connections on the MariaDB port, which is all that a TCP health check tests. */
const acceptsConnections = (context: ScenarioContext, from: LabHostName, to: LabHostName): Promise<boolean> => {
  const connect = `exit(IO::Socket::INET->new(PeerAddr => "${context.lab.address(to)}:3306", Timeout => 1) ? 0 : 1)`
  return context.lab.exec(from, ['perl', '-MIO::Socket::INET', '-e', connect]).then(
    () => true,
    () => false
  )
}

/** Returns a server's status from a balancer's statistics: the 18th field of its CSV line. */
async function readServerStatus(context: ScenarioContext, balancer: LabHostName, server: LabHostName): Promise<string> {
  const lines = (await context.lab.exec(balancer, ['haproxy-admin', 'show stat'])).split('\n')
  return lines.map(line => line.split(',')).find(fields => fields[1] === server)?.[17] ?? ''
}

export const scenario: LabScenario = {
  number: '05',
  title: 'Stop and crash of one of two Galera nodes, without and with an arbitrator',
  source: 'What the report missed: “a implementação final não apresenta nenhum SPOF”',
  async run(context) {
    const { lab } = context
    context.explain(
      'A node that stops gracefully announces it, and quorum is recalculated without it. After a crash, the remaining nodes must hold more than half of the votes'
    )
    const arbitratorStop = createHostShutdownFault('arbitrator')
    context.addCleanup('arbitrator', () => arbitratorStop.heal(lab))
    await arbitratorStop.inject(lab)
    await waitForGaleraClusterSize(context, 2)
    await context.startWorkload()
    await context.pause(3_000)

    context.predict('Two nodes, no arbitrator. mariadb02 is stopped gracefully: mariadb01 goes on alone')
    const gracefulStop = await context.runFault(createHostShutdownFault('mariadb02'), {
      variant: 'no arbitrator',
      holdUntilServed: true,
      explanation:
        'mariadb02 left the cluster, so mariadb01 has one vote of one. The agent on mariadb02 reported the shutdown a second in advance, so HAProxy had already moved its sessions. When it returns, causal reads wait for the membership change'
    })
    checkFaultSurvived(context, gracefulStop, { withinMs: SURVIVED_WITHIN_MS })

    context.predict(
      'mariadb02 crashes: one of two is not more than half, and mariadb01 refuses every query, although it is healthy'
    )
    let survivorState: Record<string, string> = {}
    let noticedMs = 0
    let accepts = false
    let status = ''
    const crash = await context.runFault(createHostKillFault('mariadb02'), {
      variant: 'no arbitrator',
      holdMs: 8_000,
      duringFault: async () => {
        await orUndefined(
          context.waitFor('mariadb01 has noticed', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
            survivorState = await readGaleraNodeStatus(context, 'mariadb01')
            noticedMs = Date.now() - context.startedAt
            return survivorState.wsrep_cluster_status === 'non-Primary'
          })
        )
        accepts = await acceptsConnections(context, 'haproxy03', 'mariadb01')
        await orUndefined(
          context.waitFor('haproxy03 has marked mariadb01 as down', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
            status = await readServerStatus(context, 'haproxy03', 'mariadb01')
            return status.startsWith('DOWN')
          })
        )
      },
      explanation:
        'After about evs.suspect_timeout (1 s), mariadb01 knows that mariadb02 is unresponsive, but not why: it may be alive behind a network partition. So mariadb01 rejects queries until mariadb02 has restarted, recovered and rejoined'
    })
    context.check(
      'without an arbitrator the survivor of a crash leaves the Primary state',
      survivorState.wsrep_cluster_status === 'non-Primary',
      `mariadb01: wsrep_cluster_status ${survivorState.wsrep_cluster_status}`
    )
    context.check(
      'the report’s TCP check would consider that node healthy; the agent check does not',
      accepts && status.startsWith('DOWN'),
      `mariadb01 ${accepts ? 'accepts' : 'does not accept'} connections from haproxy03, whose statistics show it as ${status}`
    )
    // Requests may still succeed until the survivor has detected the crash, so check the outage only from then on.
    checkFaultCausedTotalOutage(context, { ...crash, struckMs: noticedMs })
    let states: Record<string, string>[] = []
    await orUndefined(
      context.waitFor('the cluster is whole', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
        states = await Promise.all(
          (['mariadb01', 'mariadb02'] as const).map(host => readGaleraNodeStatus(context, host))
        )
        return states.every(state => state.wsrep_cluster_size === '2')
      })
    )
    context.check(
      'the cluster is whole again by itself when the node returns',
      states.every(state => state.wsrep_cluster_status === 'Primary' && state.wsrep_cluster_size === '2'),
      `${states.map(state => `${state.wsrep_cluster_status} of ${state.wsrep_cluster_size}`).join(' and ')}, ${crash.healedMs - crash.healingMs} ms after the node was started; no manual steps`
    )

    context.explain('Now with the arbitrator: it stores nothing and only votes')
    await context.heal(arbitratorStop)
    await waitForGaleraClusterSize(context, 3)
    context.predict('A graceful stop behaves as before')
    const stopWithArbitrator = await context.runFault(createHostShutdownFault('mariadb02'), {
      variant: 'with arbitrator',
      holdUntilServed: true,
      explanation:
        'As before, a node that stops gracefully no longer counts towards the quorum, so no vote is needed. The pause comes at its return, during the membership change'
    })
    checkFaultSurvived(context, stopWithArbitrator, { withinMs: SURVIVED_WITHIN_MS })
    await waitForGaleraClusterSize(context, 3)
    context.predict(
      'mariadb02 crashes: two of three votes remain. Commits stall for about evs.suspect_timeout, 1 s, then go on'
    )
    const crashWithArbitrator = await context.runFault(createHostKillFault('mariadb02'), {
      variant: 'with arbitrator',
      holdUntilServed: true,
      explanation:
        'Commits and causal reads on mariadb01 waited until evs.suspect_timeout (1 s) had passed and the two remaining members had agreed. The probe only queries a node’s name and does not wait, so the pause shows in the customers’ requests'
    })
    checkFaultSurvived(context, crashWithArbitrator, { withinMs: SURVIVED_WITHIN_MS })
    await waitForGaleraClusterSize(context, 3)
    context.predict('The other node, too')
    const otherCrashWithArbitrator = await context.runFault(createHostKillFault('mariadb01'), {
      variant: 'with arbitrator',
      holdUntilServed: true,
      explanation:
        'The two nodes are equal, so the result is the same. The arbitrator stores nothing, but its vote makes a majority of two in three'
    })
    checkFaultSurvived(context, otherCrashWithArbitrator, { withinMs: SURVIVED_WITHIN_MS })

    await context.stopWorkload()
    await checkScenarioGuarantees(context)
  }
}
