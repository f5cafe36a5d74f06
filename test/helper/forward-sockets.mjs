// Forwards connections between TCP ports and Unix sockets, which reach into another network namespace. As a preloaded
// module it starts the forwarders that CARRINHO_TEST_FORWARD lists.
import net from 'node:net'

/** Listens at `from` and forwards each connection to `to`. Both are options of node:net. Returns the server. */
export const forwardSockets = (from, to) =>
  net
    .createServer(client => {
      const target = net.connect(to)
      client.on('error', () => target.destroy())
      target.on('error', () => client.destroy())
      client.pipe(target).pipe(client)
    })
    .listen(from)

for (const [from, to] of JSON.parse(process.env.CARRINHO_TEST_FORWARD ?? '[]')) forwardSockets(from, to)
