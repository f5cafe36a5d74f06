import { checkLoadDistribution } from '../checker/load-distribution.ts'
import { countSuccessesPerHost } from '../checker/statistics.ts'
import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { checkScenarioGuarantees } from '../trials/common-checks.ts'

const REQUESTS = 240
/** The minimum number of requests that must bypass a drained server. */
const DRAINED_REQUESTS = 50
const SERVERS = ['web01', 'web02', 'web03'] as const satisfies LabHostName[]

interface RepeatResponse {
  status: number
  server: string
  from?: string
}

async function sendRequests(
  context: ScenarioContext,
  count: number,
  addresses: string[] = []
): Promise<RepeatResponse[]> {
  const command = ['node', '/lab/workload/repeat.ts', `${context.lab.site}/whoami`, String(count), ...addresses]
  return JSON.parse(await context.lab.exec('client', command, { timeoutMs: 60_000 })) as RepeatResponse[]
}

const countServers = (responses: RepeatResponse[]) => {
  const counts: Record<string, number> = {}
  for (const { server } of responses) counts[server] = (counts[server] ?? 0) + 1
  return counts
}

type Shares = [number, number, number]

/**
 * Configures the balancer, sends sequential requests, and checks their distribution.
 * @param shares the expected distribution, if it differs from the weights
 */
async function checkAlgorithmShares(
  context: ScenarioContext,
  algorithm: string,
  weights: Shares,
  shares = weights
): Promise<void> {
  const [WEIGHT1, WEIGHT2, WEIGHT3] = weights.map(String) as [string, string, string]
  await context.reconfigure({ BALANCE: algorithm, WEIGHT1, WEIGHT2, WEIGHT3 }, ['haproxy01'])
  const responses = await sendRequests(context, REQUESTS)
  const verdict = checkLoadDistribution(countServers(responses), {
    web01: shares[0],
    web02: shares[1],
    web03: shares[2]
  })
  const expected = shares === weights ? 'as configured' : 'evenly when requests are sequential'
  context.check(`${algorithm} with weights ${weights.join(' : ')} shares ${expected}`, verdict.holds, verdict.evidence)
}

/** Adds IP addresses to the client host, or deletes them. Throws if any command fails. */
async function setAddresses(
  context: ScenarioContext,
  action: 'replace' | 'delete',
  addresses: string[]
): Promise<void> {
  const commands = addresses.map(address => `ip address ${action} ${address}/24 dev eth0 || exit 1`)
  await context.lab.exec('client', ['sh', '-c', commands.join('\n')])
}

export const scenario: LabScenario = {
  number: '06',
  title: 'Three web servers: weights, roundrobin, leastconn and source; draining and returning',
  source: 'The three Apache servers lab (HAProxy)',
  async run(context) {
    const { lab } = context
    context.explain(
      'The page names the server that rendered it, as the document’s PHP page does: name, address, date and time'
    )
    const pages = await Promise.all(
      SERVERS.map(server => lab.get('/servidor', { accept: 'text/html', host: `${lab.address(server)}:5000` }))
    )
    const [year, , day] = new Date().toISOString().slice(0, 10).split('-')
    // The date format depends on the language, so match only the parts that all languages share.
    const date = new RegExp(`>[^<]*\\b0?${Number(day)}\\b[^<]*\\b${year}\\b[^<]*<`)
    const identifiedServers = SERVERS.filter((server, index) => {
      const body = pages[index]?.body ?? ''
      return (
        body.includes(server) &&
        body.includes(lab.address(server)) &&
        date.test(body) &&
        />\d{1,2}:\d\d:\d\d/.test(body)
      )
    })
    context.check(
      'each page names its server, address, date and time',
      identifiedServers.length === 3,
      `/servidor of ${identifiedServers.join(', ') || 'none'}`
    )

    context.predict(
      'roundrobin follows the weights. leastconn picks the server with the fewest connections: with sequential requests all are idle, so they take turns'
    )
    await checkAlgorithmShares(context, 'roundrobin', [1, 1, 1])
    await checkAlgorithmShares(context, 'roundrobin', [3, 2, 1])
    await checkAlgorithmShares(context, 'leastconn', [1, 1, 1])
    await checkAlgorithmShares(context, 'leastconn', [3, 2, 1], [1, 1, 1])
    context.explain(
      'leastconn compares the servers’ current connections, so its weights only matter when requests overlap'
    )

    context.predict('source: an IP address always reaches the same server; many addresses reach them all')
    await context.reconfigure({ BALANCE: 'source' }, ['haproxy01'])
    const addresses = Array.from({ length: 30 }, (_, index) => `${lab.net}.${40 + index}`)
    let areAddressesRemoved = false
    context.addCleanup("the client's addresses", async () => {
      if (!areAddressesRemoved) await setAddresses(context, 'delete', addresses)
    })
    await setAddresses(context, 'replace', addresses)
    const responses = await sendRequests(context, 4, addresses)
    await setAddresses(context, 'delete', addresses)
    areAddressesRemoved = true
    const stickyAddresses = addresses.filter(
      address =>
        new Set(responses.filter(response => response.from === address).map(response => response.server)).size === 1
    )
    const serversReached = new Set(responses.map(response => response.server))
    context.check(
      'source keeps a client on one server',
      stickyAddresses.length === addresses.length && serversReached.size === 3,
      `${stickyAddresses.length} of ${addresses.length} IP addresses reached a single server in 4 requests; together they reached ${[...serversReached].sort().join(', ')}`
    )
    context.explain(
      'The client’s IP address is hashed, so it always maps to the same server while the set of servers is unchanged. The number of customers behind an address is ignored'
    )

    context.explain(
      'Back to roundrobin, with the workload running. Each server is drained through the admin socket, and then re-enabled'
    )
    await context.reconfigure({ BALANCE: 'roundrobin' }, ['haproxy01'])
    const setState = async (server: LabHostName, state: 'drain' | 'ready') =>
      void (await lab.exec('haproxy01', ['haproxy-admin', `set server http_back/${server} state ${state}`]))
    context.addCleanup('drained servers', async () => {
      for (const server of SERVERS) await setState(server, 'ready')
    })
    await context.startWorkload()
    await context.pause(2_000)
    for (const server of SERVERS) {
      context.predict(
        `${server} finishes its requests and receives no new ones; its customers stay signed in, because sessions are in the database`
      )
      await setState(server, 'drain')
      // Let the requests that the server has already received complete.
      await context.pause(500)
      const from = Date.now()
      const getRequestsSince = (ms: number) => context.history.filter(request => request.at > ms)
      await context.pause(3_500)
      await context.waitFor(
        'requests are served',
        CLUSTER_STATE_WAIT_TIMEOUT_MS,
        async () => getRequestsSince(from).length > DRAINED_REQUESTS
      )
      const drained = getRequestsSince(from)
      await setState(server, 'ready')
      const returnedAt = Date.now()
      const hasReturned = async () => getRequestsSince(returnedAt).some(request => request.server === server)
      await orUndefined(context.waitFor(`${server} gets requests`, CLUSTER_STATE_WAIT_TIMEOUT_MS, hasReturned))
      const after = countSuccessesPerHost(getRequestsSince(returnedAt), 'server')
      const failedCount = drained.filter(request => request.outcome !== 'ok').length
      const during = countSuccessesPerHost(drained, 'server')
      context.check(
        `${server}, drained, gets nothing new, nobody notices, and it gets its share again when it returns`,
        (during[server] ?? 0) === 0 && failedCount === 0 && (after[server] ?? 0) > 0,
        `${drained.length} requests meanwhile, ${during[server] ?? 0} to it, ${failedCount} failed; ${after[server] ?? 0} after its return`
      )
    }
    context.explain(
      'A drained server is still health-checked and finishes its requests; only new requests go elsewhere. A killed server would lose its requests in flight'
    )
    const statistics = await lab.get('/haproxy_stats', {
      accept: 'text/html',
      host: `admin:haproxy@${lab.net}.${lab.siteOctet}`
    })
    context.check(
      'the statistics are at /haproxy_stats',
      statistics.status === 200 && SERVERS.every(server => statistics.body.includes(server)),
      `status ${statistics.status}, user admin`
    )
    await context.stopWorkload()
    await checkScenarioGuarantees(context)
  }
}
