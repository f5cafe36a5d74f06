import { createHostKillFault } from '../faults/index.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { checkFaultSurvived, checkForgedHeadersDropped, checkScenarioGuarantees } from '../trials/common-checks.ts'
import type { RequestRecord } from '../workload/history.ts'

/** The Apache balancers. The standby comes first, because the hosts are reconfigured in this order. */
const APACHES: LabHostName[] = ['apache02', 'apache01']
/**
 * The latency target during a fault. It allows for three missed one-second adverts, the VRRP skew, and the one-second
 * retransmission of a lost packet.
 */
const SURVIVED_WITHIN_MS = 7_000

const findHolder = (context: ScenarioContext) => context.waitForAddressHolder(context.lab.webVirtualAddress, APACHES)

/** Returns the web servers that served each customer. */
function groupServersByCustomer(requests: readonly RequestRecord[]): Map<string, Set<string>> {
  const servers = new Map<string, Set<string>>()
  for (const request of requests) {
    if (request.who === 'probe' || request.outcome !== 'ok' || !request.server) continue
    // The session starts with the sign-up response, so the sign-up itself is not sticky.
    if (request.what === 'signup') continue
    servers.set(request.who, (servers.get(request.who) ?? new Set()).add(request.server))
  }
  return servers
}

export const scenario: LabScenario = {
  number: '07',
  title: 'Two Apache balancers with Keepalived: sticky sessions, and what happens when the sticky server dies',
  source: 'The Keepalived + Apache document',
  async run(context) {
    const { lab } = context
    context.explain(
      `apache01 (priority 51) and apache02 (50) share ${lab.webVirtualAddress}; mod_proxy_balancer reads the route at the end of the session's cookie`
    )
    await context.waitForPreemption('apache01', 'apache02')
    await checkForgedHeadersDropped(context)
    context.predict('Sticky: each customer stays with the web server that created the session')
    await context.startWorkload()
    const stickyFrom = Date.now()
    await context.pause(5_000)
    const sticky = groupServersByCustomer(context.history.filter(request => request.at > stickyFrom))
    const stickyCount = [...sticky.values()].filter(servers => servers.size === 1).length
    context.check(
      'with stickysession each customer is served by one web server',
      sticky.size === 6 && stickyCount === sticky.size,
      `${stickyCount} of ${sticky.size} customers`
    )

    const getCustomers = (server: string) =>
      [...sticky].filter(([, servers]) => servers.has(server)).map(([customer]) => customer)
    // Kill the server with more customers, because Apache decides how they are distributed.
    const [victim, other]: [LabHostName, LabHostName] =
      getCustomers('web01').length >= getCustomers('web02').length ? ['web01', 'web02'] : ['web02', 'web01']
    const victimCustomers = getCustomers(victim)
    context.predict(
      `${victim} dies with the ${victimCustomers.length} sessions that stick to it. They are stored in the database, so ${other} continues them`
    )
    const before = context.history.length
    const webServerKill = await context.runFault(createHostKillFault(victim), {
      holdMs: 8_000,
      holdUntilServed: true,
      explanation: `Each customer of ${victim} waited until Apache’s connection attempt timed out, 1 s at most (connectiontimeout), and was sent to ${other}, as nofailover=Off allows. Apache then skips ${victim} for 5 s (retry)`
    })
    // Apache retries a request only if it could not connect, so requests in flight on the dead server get a 502.
    checkFaultSurvived(context, webServerKill, { withinMs: SURVIVED_WITHIN_MS, mayFail: 'in flight' })
    const laterRequests = context.history.slice(before)
    const moved = victimCustomers.filter(customer =>
      laterRequests.some(request => request.who === customer && request.server === other && request.outcome === 'ok')
    )
    const loginPrompts = laterRequests.filter(request => request.loggedOut).length
    context.check(
      'the customers of the dead sticky server go on, signed in, on the other',
      victimCustomers.length > 0 && moved.length === victimCustomers.length && loginPrompts === 0,
      `${moved.length} of ${victimCustomers.length} moved from ${victim} to ${other}, ${loginPrompts} were asked to log in`
    )

    context.predict(
      'apache01 dies: apache02 takes the virtual IP after three seconds without adverts, plus its skew time'
    )
    const first = await findHolder(context)
    let newHolder: LabHostName | undefined
    let takeoverMs: number | undefined
    const fault = await context.runFault(createHostKillFault(first), {
      holdMs: SURVIVED_WITHIN_MS + 1_000,
      holdUntilServed: true,
      duringFault: async () => {
        const others = APACHES.filter(host => host !== first)
        const hasNewHolder = async () => {
          newHolder = (await lab.findAddressHolders(lab.webVirtualAddress, others))[0]
          return newHolder !== undefined
        }
        takeoverMs = await orUndefined(
          context.waitFor('the other Apache holds the address', CLUSTER_STATE_WAIT_TIMEOUT_MS, hasNewHolder)
        )
      },
      explanation:
        'Keepalived monitors only the adverts, sent once a second. apache02 takes the virtual IP after three missed adverts plus its skew of (256 - 50) / 256 s: about 3.8 s after the last one'
    })
    checkFaultSurvived(context, fault, { withinMs: SURVIVED_WITHIN_MS, mayFail: 'in flight' })
    context.check(
      'Keepalived moves the address between the Apaches',
      takeoverMs !== undefined && newHolder !== first,
      takeoverMs === undefined
        ? `${first} held it, and then nobody`
        : `from ${first} to ${newHolder}, ${takeoverMs} ms after the kill`
    )
    await context.waitForPreemption('apache01', 'apache02')

    context.explain('Without stickysession: every request may go to either server')
    // Recreating the Apaches moves the virtual IP twice, and each move would reset the connections in flight.
    await context.stopWorkload()
    await context.reconfigure({ STICKY: '' }, APACHES)
    await context.waitForPreemption('apache01', 'apache02')
    await context.startWorkload()
    const nonStickyFrom = Date.now()
    let nonSticky = new Map<string, Set<string>>()
    let servedByBoth = 0
    // Sticky customers would never reach both servers, however long this waits.
    await orUndefined(
      context.waitFor('the customers have met both', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
        nonSticky = groupServersByCustomer(context.history.filter(request => request.at > nonStickyFrom))
        servedByBoth = [...nonSticky.values()].filter(servers => servers.size === 2).length
        return servedByBoth === 6
      })
    )
    context.check(
      'without stickysession the customers reach both servers, and are signed in on both',
      nonSticky.size === 6 && servedByBoth === 6,
      `${servedByBoth} of ${nonSticky.size} customers met both`
    )

    await context.stopWorkload()
    await checkScenarioGuarantees(context)
  }
}
