import type { DbConnection } from '../connection.ts'
import type { DbMembership } from '../dialect.ts'
import { queryNamedValues } from './galera-nodes.ts'

const VARIABLES_QUERY = `show global variables where variable_name in ('wsrep_on', 'wsrep_cluster_address')`
const STATUS_QUERY = `show global status where variable_name in ('wsrep_incoming_addresses', 'wsrep_cluster_size')`
const NAMES_QUERY = 'select node_uuid, node_name from mysql.wsrep_cluster_members'

/** Returns the members of the Galera cluster, as one node sees them; undefined without Galera. */
export async function inspectGaleraMembership(connect: () => Promise<DbConnection>): Promise<DbMembership | undefined> {
  const connection = await connect()
  try {
    const variables = await queryNamedValues(connection, VARIABLES_QUERY)
    if (variables.get('wsrep_on') !== 'ON') return undefined
    const status = await queryNamedValues(connection, STATUS_QUERY)
    // The table needs a privilege. Without quorum it is out of date, and reading it may fail.
    const names = await queryNamedValues(connection, NAMES_QUERY).catch(() => new Map<string, string>())
    return toGaleraMembership({
      clusterAddress: variables.get('wsrep_cluster_address') ?? '',
      incomingAddresses: status.get('wsrep_incoming_addresses') ?? '',
      size: Number(status.get('wsrep_cluster_size')),
      names: [...names.values()]
    })
  } finally {
    connection.destroy()
  }
}

interface GaleraView {
  /** `wsrep_cluster_address`, which need not list an arbitrator. */
  clusterAddress: string
  /** `wsrep_incoming_addresses`. An arbitrator's is empty or left out, and that of a node that could not tell its own is AUTO. */
  incomingAddresses: string
  size: number
  names: string[]
}

const stripPort = (address: string): string => address.replace(/:\d+$/, '')

const describeAddress = (address: string): string =>
  address === '' ? 'an arbitrator' : address === 'AUTO' ? 'an unknown address' : stripPort(address)

export function toGaleraMembership({ clusterAddress, incomingAddresses, size, names }: GaleraView): DbMembership {
  const nodeAddresses = incomingAddresses.split(',').filter(Boolean)
  const addresses = Array.from({ length: size }, (_, index) => nodeAddresses[index] ?? '')
  const currentNames = names.length === addresses.length ? names : []
  const configured = [...new Set(clusterAddress.replace(/^gcomm:\/\/|\?.*/g, '').match(/[^,\s]+/g))]
  const present = new Set([...addresses.map(stripPort), ...currentNames])
  // An arbitrator that is not listed must not make up for the last node's only partner.
  const isAlone = configured.length > 1 && nodeAddresses.length === 1
  return {
    members: (currentNames.length > 0 ? currentNames : addresses.map(describeAddress)).toSorted(),
    missingCount: Math.max(configured.length - addresses.length, isAlone ? 1 : 0),
    candidates: configured.filter(address => !present.has(stripPort(address)))
  }
}
