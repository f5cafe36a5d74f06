import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'

export const BENCH_EVENT_STREAM_COUNT = 500

/**
 * Opens one live update stream per cookie, as a page does. The returned function closes them all. It throws if a stream
 * ended early, because the measurement would then cover fewer streams than it reports.
 */
export async function openBenchEventStreams(site: string, cookies: readonly string[]): Promise<() => void> {
  const streams: IncomingMessage[] = []
  for (const cookie of cookies) {
    const request = get(`${site}/eventos`, { headers: { cookie, accept: 'text/event-stream' }, agent: false })
    const [stream] = (await once(request, 'response')) as [IncomingMessage]
    if (stream.statusCode !== 200) throw new Error(`a stream request returned ${stream.statusCode}`)
    streams.push(stream.resume())
  }
  return () => {
    const ended = streams.filter(stream => stream.destroyed).length
    for (const stream of streams) stream.destroy()
    if (ended > 0) throw new Error(`${ended} streams ended while they were measured`)
  }
}
