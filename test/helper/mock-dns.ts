import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

const HEADER_BYTES = 12
const RECORD_TYPE_BY_LENGTH: Record<number, number> = { 4: 1, 16: 28 }

/**
 * Starts a name server on loopback (RFC 1035), and returns its `host:port`.
 * @param records the addresses, as bytes, for the first label of a name. Queries for other names get no response.
 */
export async function startMockNameServer(t: TestCleanupScope, records: Record<string, number[][]>): Promise<string> {
  const socket = createSocket('udp4', (query, client) => {
    const addresses =
      records[query.toString('ascii', HEADER_BYTES + 1, HEADER_BYTES + 1 + query.readUInt8(HEADER_BYTES))]
    if (!addresses) return
    const nameEnd = query.indexOf(0, HEADER_BYTES) + 1
    const type = query.readUInt16BE(nameEnd)
    // Each answer points to the question's name, and has the class IN and a TTL of 0.
    const answers = addresses
      .filter(({ length }) => RECORD_TYPE_BY_LENGTH[length] === type)
      .map(bytes => Buffer.of(0xc0, HEADER_BYTES, 0, type, 0, 1, 0, 0, 0, 0, 0, bytes.length, ...bytes))
    const header = Buffer.of(...query.subarray(0, 2), 0x81, 0x80, 0, 1, 0, answers.length, 0, 0, 0, 0)
    const question = query.subarray(HEADER_BYTES, nameEnd + 4)
    socket.send(Buffer.concat([header, question, ...answers]), client.port, client.address)
  })
  await once(socket.bind(0, '127.0.0.1'), 'listening')
  registerTestCleanup(t, () => void socket.close())
  return `127.0.0.1:${socket.address().port}`
}

/** Returns the `host:port` of a socket on loopback that refuses every query, because it is connected to itself. */
export async function startRefusingNameServer(t: TestCleanupScope): Promise<string> {
  const socket = createSocket('udp4').bind(0, '127.0.0.1')
  await once(socket, 'listening')
  registerTestCleanup(t, () => void socket.close())
  const { port } = socket.address()
  socket.connect(port, '127.0.0.1')
  await once(socket, 'connect')
  return `127.0.0.1:${port}`
}
