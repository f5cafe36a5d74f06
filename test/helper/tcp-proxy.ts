import { once } from 'node:events'
import net from 'node:net'
import { freePort } from './ports.ts'
import { defer, type Scope } from './scope.ts'

export interface TcpProxy {
  port: number
  /** Ends every connection and refuses new ones. */
  cut(): Promise<void>
  /** Keeps every connection and passes nothing on, as when a host vanishes without a word. */
  freeze(): void
  /** Keeps the connections there are and passes nothing on; new ones work, as when an address moved to another host. */
  freezeExisting(): void
  /** Loses these packets where they are of full size, as behind a wrong MTU: one is sent again for ever, and what comes after it waits. */
  dropLargePackets(droppedDirection: 'responses' | 'requests'): void
  restore(): Promise<void>
}

/** What fits into a packet of Ethernet, beside the headers of IP and TCP. */
const MAX_SEGMENT_BYTES = 1448

/** What a proxy does after a chunk: by default nothing; `lose` passes it on, and breaks the connection in place of the answer. */
export type ProxyAction = 'lose' | undefined

/**
 * Stands between a server and its database, so that the way to it can be lost with the database itself unharmed.
 * `onClientData` sees what the client sends, connection by connection; `rewrite` changes what the server answers.
 */
export async function startTcpProxy(
  t: Scope,
  targetPort: number,
  onClientData?: (chunk: Buffer, connection: object) => ProxyAction,
  rewrite: (chunk: Buffer) => Buffer = chunk => chunk
): Promise<TcpProxy> {
  const sockets = new Set<net.Socket>()
  const port = await freePort()
  let isFrozen = false
  let droppedDirection: 'responses' | 'requests' | undefined

  const server = net.createServer(client => {
    const target = net.connect(targetPort, '127.0.0.1')
    const connection = {}
    let isDroppingResponse = false
    for (const [from, to] of [
      [client, target],
      [target, client]
    ] as const) {
      sockets.add(from)
      from.setNoDelay(true)
      if (isFrozen) from.pause()
      from.on('data', chunk => {
        if (chunk.length > MAX_SEGMENT_BYTES && droppedDirection === (from === client ? 'requests' : 'responses')) {
          from.pause()
          from.unshift(chunk)
          return
        }
        if (from === client) isDroppingResponse ||= onClientData?.(chunk, connection) === 'lose'
        else if (isDroppingResponse) return client.destroy()
        return to.write(from === target ? rewrite(chunk) : chunk)
      })
      from.on('error', () => to.destroy())
      from.on('close', () => {
        sockets.delete(from)
        to.destroy()
      })
    }
  })

  const listen = () => {
    server.listen(port, '127.0.0.1')
    return once(server, 'listening')
  }
  const cut = async () => {
    const closed = server.listening ? new Promise(resolve => server.close(resolve)) : undefined
    for (const socket of sockets) socket.destroy()
    await closed
  }
  await listen()
  defer(t, cut)
  return {
    port,
    cut,
    freeze() {
      isFrozen = true
      for (const socket of sockets) socket.pause()
    },
    freezeExisting() {
      isFrozen = false
      for (const socket of sockets) socket.pause()
    },
    dropLargePackets(direction) {
      droppedDirection = direction
    },
    async restore() {
      isFrozen = false
      droppedDirection = undefined
      for (const socket of sockets) socket.resume()
      if (!server.listening) await listen()
    }
  }
}
