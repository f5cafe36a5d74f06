import { createHostKillFault } from '../faults/index.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { checkFaultCausedTotalOutage, checkScenarioGuarantees } from '../trials/common-checks.ts'

const REQUESTS = 20

export const scenario: LabScenario = {
  number: '01',
  title: 'One HAProxy, two web servers, one database: round robin, and two single points of failure',
  source: 'Report, experiment 1',
  async run(context) {
    const { lab } = context
    context.explain(
      `client → haproxy01 (${lab.address('haproxy01')}) → web01|02 → mariadb01 (${lab.address('mariadb01')})`
    )

    context.predict('Round robin: the web servers respond in turn, one request each')
    const stopCapture = await context.capture('haproxy01', 'request', `tcp and (port 80 or port 5000) and greater 100`)
    let responses: { status: number; server: string }[] = []
    let names: string[] = []
    let isAlternating = false
    // Retry, because any other request, such as the client host's health check, also takes a turn.
    for (let tries = 0; tries < 3 && !isAlternating; tries += 1) {
      const command = ['node', '/lab/workload/repeat.ts', `${lab.site}/whoami`, String(REQUESTS)]
      responses = JSON.parse(await lab.exec('client', command))
      names = responses.map(response => response.server)
      isAlternating = names.every((name, index) => index === 0 || name !== names[index - 1])
    }
    const packets = await stopCapture()
    context.check(
      'responses alternate between web01 and web02, one by one',
      isAlternating &&
        new Set(names).size === 2 &&
        responses.length === REQUESTS &&
        responses.every(response => response.status === 200),
      names.join(' ')
    )

    const [client, balancer] = [lab.address('client'), lab.address('haproxy01')]
    // Search for the packets in sequence: an earlier health check looks the same on the backend side.
    let from = 0
    const findNextPacket = (pattern: RegExp) => {
      const index = packets.findIndex((packet, position) => position >= from && pattern.test(packet))
      from = index >= 0 ? index + 1 : packets.length
      return index
    }
    const clientRequest = findNextPacket(
      new RegExp(`${escapeDots(client)}\\.\\d+ > ${escapeDots(balancer)}\\.80: .*GET /whoami`)
    )
    const forwardedRequest = findNextPacket(
      new RegExp(`${escapeDots(balancer)}\\.\\d+ > ${escapeDots(lab.net)}\\.18[01]\\.5000: .*GET /whoami`)
    )
    const serverResponse = findNextPacket(
      new RegExp(`${escapeDots(lab.net)}\\.18[01]\\.5000 > ${escapeDots(balancer)}\\.\\d+: .*200 OK`)
    )
    const forwardedResponse = findNextPacket(
      new RegExp(`${escapeDots(balancer)}\\.80 > ${escapeDots(client)}\\.\\d+: .*200 OK`)
    )
    context.check(
      'the capture on haproxy01 shows the request twice: from the client, and forwarded to a web server; and the response on its way back',
      [clientRequest, forwardedRequest, serverResponse, forwardedResponse].every(index => index >= 0),
      `packets ${[clientRequest, forwardedRequest, serverResponse, forwardedResponse].map(index => index + 1).join(', ')} of ${packets.length} in request.pcap`
    )

    await context.startWorkload()
    await context.pause(3_000)
    context.predict('haproxy01 is the only entry point: no request succeeds until it is back')
    const withoutBalancer = await context.runFault(createHostKillFault('haproxy01'), {
      explanation:
        'No other host takes over its IP address, so the outage lasts until haproxy01 and its HAProxy have restarted'
    })
    checkFaultCausedTotalOutage(context, withoutBalancer)
    context.predict('mariadb01 is the only database: the web servers respond, but with an error page instead of a list')
    const withoutDatabase = await context.runFault(createHostKillFault('mariadb01'), {
      holdMs: 8_000,
      explanation:
        'The web servers are healthy and respond, but no other host has the data: the outage lasts until mariadb01 has started and recovered, and the web servers have reconnected'
    })
    checkFaultCausedTotalOutage(context, withoutDatabase)
    await context.stopWorkload()
    await checkScenarioGuarantees(context)
  }
}

const escapeDots = (text: string) => text.replaceAll('.', '\\.')
