import type { TestDatabase } from './databases.ts'

const COPIED_COLUMNS = {
  clientes: ['id_cliente', 'nome', 'email', 'password', 'email_key'],
  sessions: ['id_hash', 'customer_id', 'created_at', 'last_seen_at', 'expires_at', 'made_on', 'user_agent', 'address']
}

/** Copies all accounts and sessions from one database to another, which stands in for a second node. */
export async function copyAccountsToTestDatabase(from: TestDatabase, to: TestDatabase): Promise<void> {
  for (const [table, columns] of Object.entries(COPIED_COLUMNS)) {
    for (const row of await from.query(`select ${columns.join(', ')} from ${table}`)) {
      const placeholders = columns.map((_, index) => (to.engine === 'postgres' ? `$${index + 1}` : '?'))
      await to.query(
        `insert into ${table} (${columns.join(', ')}) values (${placeholders.join(', ')})`,
        columns.map(column => row[column])
      )
    }
  }
}

const getHost = ({ url }: TestDatabase) => new URL(url ?? '').host

/**
 * Returns an HAProxy configuration that sends each new connection to the next database node, as in front of a cluster.
 */
export const buildDatabaseHaproxyConfig = (port: number, nodes: TestDatabase[]) => `
defaults
  mode tcp
  timeout connect 1s
  timeout client 1m
  timeout server 1m
listen database
  bind 127.0.0.1:${port}
  balance roundrobin
${nodes.map((node, index) => `  server node${index} ${getHost(node)}`).join('\n')}
`
