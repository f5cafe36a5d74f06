import type { FailureAllowance } from '../checker/failures.ts'
import { findLongestGap } from '../checker/gaps.ts'
import { median } from '../checker/statistics.ts'
import { killHosts, stopHaproxy } from '../faults/index.ts'
import type { FaultRecord } from '../report/result.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import type { Scenario } from '../runner/scenario.ts'
import { checkFaultSurvived, checkNothingLost } from '../trials/common-checks.ts'

/** The latency target for each failover. The measured values are far lower. */
const SURVIVED_WITHIN_MS = 5_000

/**
 * Returns the longest gap in milliseconds caused by the fault itself, excluding its healing: from injection until well
 * after the address has moved.
 */
function measureFailoverGap(context: ScenarioContext, { atMs, struckMs }: FaultRecord): number {
  const gap = findLongestGap(context.history, context.startedAt + atMs, context.startedAt + struckMs + 2_000)
  return gap?.ms ?? Number.NaN
}

export const scenario: Scenario = {
  number: '04',
  title: 'Two balancers before each tier: no single point of failure',
  source: 'Report, experiment 4: haproxy03 and haproxy04 with 192.168.1.250; here with an arbitrator for Galera',
  async run(context) {
    const { lab } = context
    context.explain(
      `${lab.webVirtualAddress} → haproxy01|02 → web01|02 → ${lab.databaseVirtualAddress} → haproxy03|04 → mariadb01|02`
    )
    await context.startWorkload()
    await context.pause(4_000)

    const killAndCheck = async (host: Host, prediction: string, explanation: string, mayFail: FailureAllowance = 0) => {
      context.predict(prediction)
      const fault = await context.runFault(killHosts(host), {
        holdMs: SURVIVED_WITHIN_MS + 1_000,
        holdUntilServed: true,
        explanation
      })
      checkFaultSurvived(context, fault, { withinMs: SURVIVED_WITHIN_MS, mayFail })
      return fault
    }

    const webBalancer = await context.waitForAddressHolder(lab.webVirtualAddress, ['haproxy01', 'haproxy02'])
    const firstKill = await killAndCheck(
      webBalancer,
      `${webBalancer} holds the web address. Its adverts stop; after 3 × 0.12 s and the skew the other one takes over`,
      'The address moved 0.44 s at most after the last advert. TCP retransmits after 0.2 s and 0.6 s; the second time the new holder resets it, and the browser sends the request again: about 0.65 s',
      'in flight'
    )
    const newHolder = await context.waitForAddressHolder(lab.webVirtualAddress, ['haproxy01', 'haproxy02'])
    context.check(
      'the web address is with the other balancer, and stays there',
      newHolder !== webBalancer,
      `before ${webBalancer}, after its return ${newHolder}`
    )
    const secondKill = await killAndCheck(
      newHolder,
      'The other way round',
      'As before: neither preempts, so the one that died first is the one that waits now, and counts the same missing adverts',
      'in flight'
    )

    const databaseBalancer = await context.waitForAddressHolder(lab.databaseVirtualAddress, ['haproxy03', 'haproxy04'])
    await killAndCheck(
      databaseBalancer,
      `${databaseBalancer} carries every database connection. All break at once; pools connect again where the address is`,
      'The address moves as the web address does. Statements in flight hang until the new holder resets them, and are retried with their idempotency keys; a connection attempt that takes over 250 ms gets a second attempt'
    )
    const otherDatabaseBalancer: Host = databaseBalancer === 'haproxy03' ? 'haproxy04' : 'haproxy03'
    await killAndCheck(
      otherDatabaseBalancer,
      'The other way round',
      'As before: no connection outlives its balancer, and the pools find the other one at the same address'
    )

    await killAndCheck(
      'web01',
      'Requests in flight on web01 are retried on web02 by HAProxy: every write has an idempotency key',
      'Requests in flight got no response and went to web02 at once. A new connection to the dead address costs timeout connect, 300 ms, until two checks in a row have failed and web01 is marked as down'
    )
    await killAndCheck(
      'web02',
      'The other way round',
      'As before: no address has to move, and sessions are in the database'
    )

    context.predict(
      'The report stops only the HAProxy service. Keepalived is notified within 50 ms and resigns with priority 0'
    )
    const holder = await context.waitForAddressHolder(lab.webVirtualAddress, ['haproxy01', 'haproxy02'])
    const stopped = await context.runFault(stopHaproxy(holder), {
      holdUntilServed: true,
      explanation:
        'A killed host is noticed by three adverts that are missing. Here the last advert has priority 0, so that the other one waits for its skew alone, at most 0.07 s'
    })
    checkFaultSurvived(context, stopped, { withinMs: SURVIVED_WITHIN_MS, mayFail: 'in flight' })
    const gapAfterStop = measureFailoverGap(context, stopped)
    const gapsAfterKill = [firstKill, secondKill].map(fault => measureFailoverGap(context, fault))
    context.checkLatency(
      'stopping the HAProxy service is noticed faster than a killed host',
      gapAfterStop < median(gapsAfterKill),
      `longest gap ${gapAfterStop} ms; ${gapsAfterKill.join(' and ')} ms when the host that held the address was killed`
    )
    await context.stopWorkload()
    await checkNothingLost(context)
  }
}
