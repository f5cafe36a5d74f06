import assert from 'node:assert/strict'
import type { TestDatabase } from './databases.ts'
import type { TestEnvVariables } from './processes.ts'
import type { TestCleanupScope } from './scope.ts'
import { startFaultInjectingTcpProxy } from './tcp-proxy.ts'

/**
 * Starts a proxy that counts a web server's round trips to its database: commands in MySQL's protocol, simple queries
 * and syncs in PostgreSQL's. `take` returns the count and resets it. A connection counts from its first statement about
 * sessions or API tokens, which leaves out the one that only pings the node four times a second.
 */
export async function startDbRoundTripCounter(
  t: TestCleanupScope,
  database: TestDatabase
): Promise<{ env: TestEnvVariables; take(): number }> {
  assert.ok(database.url)
  let count = 0
  const isQuery = database.engine === 'mariadb' ? isMysqlCommand : isPostgresRequest
  const readers = new WeakMap<object, (chunk: Buffer) => void>()
  const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url).port), (chunk, connection) => {
    let reader = readers.get(connection)
    if (!reader) {
      let servesRequests = false
      const onPacket = (packet: Buffer) => {
        servesRequests ||= packet.includes('sessions') || packet.includes('tokens')
        if (servesRequests && isQuery(packet)) count += 1
      }
      reader = database.engine === 'mariadb' ? mysqlPackets(onPacket) : postgresMessages(onPacket)
      readers.set(connection, reader)
    }
    reader(chunk)
    return undefined
  })
  return {
    env: database.envWithPort(proxy.port),
    take() {
      const taken = count
      count = 0
      return taken
    }
  }
}

/**
 * Splits a byte stream into packets. `getPacketLength` returns the next packet's total length, or undefined if it needs
 * more bytes.
 */
function splitPackets(getPacketLength: (pending: Buffer) => number | undefined, onPacket: (packet: Buffer) => void) {
  let pending: Buffer = Buffer.alloc(0)
  return (chunk: Buffer) => {
    pending = Buffer.concat([pending, chunk])
    while (true) {
      const length = getPacketLength(pending)
      if (length === undefined || pending.length < length) return
      onPacket(pending.subarray(0, length))
      pending = pending.subarray(length)
    }
  }
}

function mysqlPackets(onPacket: (packet: Buffer) => void) {
  return splitPackets(pending => (pending.length < 4 ? undefined : 4 + pending.readUIntLE(0, 3)), onPacket)
}

const comStmtClose = 0x19

/**
 * The first packet of a command has sequence number 0. Closing a statement has no response, so it is not a round trip.
 */
function isMysqlCommand(packet: Buffer): boolean {
  return packet[3] === 0 && packet[4] !== comStmtClose
}

function postgresMessages(onPacket: (packet: Buffer) => void) {
  let isStarted = false
  return splitPackets(
    pending => {
      // The start-up message has no type byte.
      const offset = isStarted ? 1 : 0
      return pending.length < offset + 4 ? undefined : offset + pending.readUInt32BE(offset)
    },
    packet => {
      if (isStarted) onPacket(packet)
      isStarted = true
    }
  )
}

function isPostgresRequest(packet: Buffer): boolean {
  return ['Q', 'S'].includes(String.fromCharCode(packet[0] ?? 0))
}
