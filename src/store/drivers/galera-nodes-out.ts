import type { DbConnection } from '../connection.ts'

const QUERY_TIMEOUT_MS = 3000

/**
 * Returns the names of the Galera nodes that are out of service. A load balancer hides such a node, and Galera does not
 * report a peer's state, so the operator's tooling lists them in a table (lab/REFERENCE.md).
 * @throws the driver's error if that optional table is missing or not readable
 */
export async function findGaleraNodesOut(connect: () => Promise<DbConnection>): Promise<string[]> {
  const connection = await connect()
  try {
    const { rows } = await connection.run(
      'select name from carrinho_cluster.nodes_out order by name',
      [],
      QUERY_TIMEOUT_MS
    )
    return rows.map(([name]) => String(name))
  } finally {
    connection.destroy()
  }
}
