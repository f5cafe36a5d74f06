import { findLongestAvailabilityGap } from '../checker/availability-gaps.ts'
import { median } from '../checker/statistics.ts'
import { parseVrrpAdverts, type VrrpAdvert } from '../checker/vrrp.ts'
import { createHaproxyStopFault } from '../faults/index.ts'
import type { FaultImpactRecord } from '../report/result.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { checkFaultSurvived, checkScenarioGuarantees } from '../trials/common-checks.ts'

const REPETITIONS = 5
/** The web balancers. The standby comes first, because the hosts are reconfigured in this order. */
const BALANCERS: LabHostName[] = ['haproxy02', 'haproxy01']
/** The latency target with the lab's settings. The report's settings cause an outage, which is only measured. */
const SURVIVED_WITHIN_MS = 3_000

interface FailoverMeasurements {
  /** The longest gap in each round while HAProxy was stopped, in milliseconds. */
  outages: number[]
  /** The time from restarting HAProxy until the address was back on its original host, in milliseconds. */
  failbacks: number[]
  faults: FaultImpactRecord[]
}

/**
 * Repeatedly stops HAProxy on the host that holds the virtual IP address. With `expectsFailback`, it ends early if the
 * address does not return to that host.
 */
async function measureFailovers(
  context: ScenarioContext,
  settings: string,
  options: { holdMs: number; expectsFailback: boolean; why: string }
): Promise<FailoverMeasurements> {
  const outages: number[] = []
  const failbacks: number[] = []
  const faults: FaultImpactRecord[] = []
  for (let count = 1; count <= REPETITIONS; count += 1) {
    const holder = await context.waitForAddressHolder(context.lab.webVirtualAddress, BALANCERS)
    let backAt: number | undefined
    const waitForFailback = async () => {
      backAt = await orUndefined(context.waitForPreemption('haproxy01', 'haproxy02').then(() => Date.now()))
    }
    const fault = await context.runFault(createHaproxyStopFault(holder), {
      holdMs: options.holdMs,
      holdUntilServed: true,
      settleMs: 1_500,
      variant: settings,
      afterHeal: options.expectsFailback ? waitForFailback : undefined
    })
    faults.push(fault)
    const gap = findLongestAvailabilityGap(
      context.history,
      context.startedAt + fault.atMs,
      context.startedAt + fault.healingMs
    )
    if (!gap) throw new Error('no probe succeeded')
    outages.push(gap.ms)
    context.observe(`${settings}, ${count} of ${REPETITIONS}: ${gap.ms} ms without a response`)
    if (!options.expectsFailback) continue
    if (!backAt) break
    failbacks.push(Math.round(backAt - context.startedAt - fault.healingMs))
  }
  context.explain(options.why)
  context.addMeasurement({ name: `outage when HAProxy stops, ${settings}`, unit: 'ms', values: outages })
  return { outages, failbacks, faults }
}

const formatSpread = (values: number[]) =>
  `median ${median(values)} ms (${Math.min(...values)} to ${Math.max(...values)}, ${values.length} times)`

export const scenario: LabScenario = {
  number: '02',
  title: 'Two HAProxy with Keepalived: priority 101 → 91, takeover, preemption; the report’s settings and the lab’s',
  source: 'Report, experiment 2',
  async run(context) {
    const { lab } = context
    const [first, second] = [lab.address('haproxy01'), lab.address('haproxy02')]
    context.explain(
      `haproxy01 (priority 101) and haproxy02 (100) share ${lab.webVirtualAddress}; only the master sends adverts`
    )
    await context.waitForPreemption('haproxy01', 'haproxy02')
    await context.startWorkload({ customers: 3 })
    const stopCapture = await context.capture('client', 'vrrp', 'ip proto 112')
    await context.pause(5_000)

    context.predict(
      'HAProxy stops; within a second the check fails and the advertised priority drops to 101 - 10 = 91; haproxy02 has 100 and takes over'
    )
    const { outages: reportOutages, failbacks } = await measureFailovers(context, "the report's settings", {
      holdMs: 5_000,
      expectsFailback: true,
      why: 'haproxy01 advertises 101 until its check, which runs once a second, fails. haproxy02 discards the adverts with 91, which is below its own 100, and takes over about 3.6 s after the last 101: 3 advert intervals plus its skew of (256 - 100) / 256 s'
    })
    await context.pause(2_000)
    const adverts = parseVrrpAdverts(await stopCapture())
    checkAdverts(context, adverts, first, second)
    context.check(
      'haproxy01 is preempted back when its HAProxy returns',
      failbacks.length === REPETITIONS,
      `${failbacks.length} of ${reportOutages.length} times${failbacks.length > 0 ? `, seen ${formatSpread(failbacks)} after its start` : ''}`
    )

    context.explain(
      'Repeat with the lab’s settings: VRRP version 3, an advert every 0.12 s, a clean stop of Keepalived when HAProxy exits, and no preemption'
    )
    // Recreating the balancers moves the virtual IP, which would reset the connections in flight.
    await context.stopWorkload()
    await context.reconfigure(
      { WEB_HAPROXY_CONFIG: 'web.cfg', WEB_KEEPALIVED_CONFIG: 'lab.conf', WATCH: 'process' },
      BALANCERS
    )
    await context.waitForAddressHolder(lab.webVirtualAddress, BALANCERS)
    await context.startWorkload({ customers: 3 })
    await context.pause(2_000)
    context.predict(
      'A clean stop sends an advert with priority 0, so the peer waits only for its skew time: about a tenth of a second'
    )
    const { outages: labOutages, faults } = await measureFailovers(context, "the lab's settings", {
      holdMs: 2_500,
      expectsFailback: false,
      why: 'Keepalived is stopped within 50 ms of HAProxy’s exit and advertises priority 0. The peer does not wait for missed adverts, only for its skew time of at most 0.07 s. Preemption is off, so the return causes no second interruption'
    })
    checkFaultSurvived(context, faults, { withinMs: SURVIVED_WITHIN_MS, mayFail: 'in flight' })
    context.checkLatency(
      "the lab's settings shorten the outage",
      median(labOutages) < median(reportOutages),
      `theirs ${formatSpread(reportOutages)}, ours ${formatSpread(labOutages)}`
    )
    await context.stopWorkload()
    await checkScenarioGuarantees(context)
  }
}

function checkAdverts(context: ScenarioContext, adverts: VrrpAdvert[], first: string, second: string): void {
  const masterAdverts = adverts.filter(advert => advert.from === first && advert.priority === 101)
  const intervals = masterAdverts.slice(1).map((advert, index) => advert.at - (masterAdverts[index] as VrrpAdvert).at)
  const regular = intervals.filter(ms => Math.abs(ms - 1_000) < 100).length
  // Ignore the long intervals: during a takeover the master sends no such adverts for seconds.
  const uninterrupted = intervals.filter(ms => ms < 1_500).length
  context.check(
    'the master sends VRRP version 2 adverts of priority 101 for router 11',
    masterAdverts.length > 5 && masterAdverts.every(advert => advert.version === 2 && advert.routerId === 11),
    `${masterAdverts.length} adverts of ${first} with 101`
  )
  context.checkLatency(
    'the master sends an advert each second',
    uninterrupted >= 5 && regular / uninterrupted > 0.6,
    `${regular} of ${uninterrupted} steps are 1 s, give or take 0.1 s`
  )
  const lowered = adverts.findIndex(advert => advert.from === first && advert.priority === 91)
  const takeover = adverts.findIndex(
    (advert, index) => index > lowered && advert.from === second && advert.priority === 100
  )
  const returned = adverts.findIndex(
    (advert, index) => index > takeover && advert.from === first && advert.priority === 101
  )
  const formatTime = (index: number) =>
    (((adverts[index] as VrrpAdvert).at - (adverts[0] as VrrpAdvert).at) / 1000).toFixed(2)
  context.check(
    'vrrp.pcap shows 91 from the first balancer, then 100 from the second, then 101 from the first again',
    lowered >= 0 && takeover > lowered && returned > takeover,
    lowered >= 0 && takeover > lowered && returned > takeover
      ? `at ${formatTime(lowered)} s, ${formatTime(takeover)} s and ${formatTime(returned)} s of ${adverts.length} adverts`
      : `not found in ${adverts.length} adverts`
  )
}
