/** A proxy that records what each request costs, so that any client can be measured. */
import type { IncomingMessage } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { createFairQueue } from '../../src/shared/fair-queue.ts'
import { startMockHttpServer } from '../../test/helper/mock-http.ts'
import { sendTestRequest, type TestRequestHeaders } from '../../test/helper/requests.ts'
import type { TestCleanupScope } from '../../test/helper/scope.ts'
import { TIMEOUTS } from '../../test/helper/timeouts.ts'
import { measureRequestCpuMs } from '../cpu.ts'
import { createRouteFinder, formatRoute, type Route } from './route-table.ts'

export interface RequestCost {
  cpuMs: number
  roundTrips: number
  /** The size of the response's body. */
  bytes: number
}

export interface Sample extends RequestCost {
  route: string
  /** Names a case of the route that gets its own row. Otherwise empty. */
  variant: string
}

export interface Meter {
  url: string
  /** Returns the samples since the last call. */
  take(): Sample[]
  /** Files the requests of `work` for `route` under a variant of it. */
  asVariant<T>(route: string, variant: string, work: () => Promise<T>): Promise<T>
}

interface MeteredServer {
  url: string
  webPid: number
  databasePid?: number | undefined
}

/** An event stream never ends, so its headers stand for it. */
async function forward(url: string, request: IncomingMessage, body: Buffer) {
  const method = request.headers.accept === 'text/event-stream' ? 'HEAD' : (request.method as string)
  return sendTestRequest(url + request.url, { method, headers: request.headers as TestRequestHeaders, body })
}

/** All meters share it, so the sites take turns at each request, and other load on the machine affects them alike. */
const waitForTurn = createFairQueue(1, TIMEOUTS.response)

export async function startMeter(
  scope: TestCleanupScope,
  server: MeteredServer,
  routes: readonly Route[]
): Promise<Meter> {
  const findRoute = createRouteFinder(routes)
  const samples: Sample[] = []
  const variants = new Map<string, string>()
  const { url } = await startMockHttpServer(scope, async (request, response) => {
    const body = await buffer(request)
    const { cpuMs, result } = await waitForTurn('request', () =>
      measureRequestCpuMs(server, () => forward(server.url, request, body))
    )
    const found = findRoute(request.method as string, request.url as string)
    if (found) {
      const route = formatRoute(found)
      const roundTrips = Number(/(\d+) round trips/.exec(String(result.headers['server-timing']))?.[1] ?? 0)
      samples.push({ route, variant: variants.get(route) ?? '', cpuMs, roundTrips, bytes: result.bytes })
    }
    response.writeHead(result.status, result.headers).end(result.body)
  })
  return {
    url,
    take: () => samples.splice(0),
    async asVariant(route, variant, work) {
      variants.set(route, variant)
      try {
        return await work()
      } finally {
        variants.delete(route)
      }
    }
  }
}
