import type { DbConnection } from '../connection.ts'
import type { DurabilityReport } from '../dialect.ts'
import { queryNamedValues, withConnectionToEachNode } from './galera-nodes.ts'

const VARIABLES_QUERY = `show global variables where variable_name in
  ('innodb_flush_log_at_trx_commit', 'innodb_doublewrite', 'log_bin', 'sync_binlog', 'binlog_storage_engine', 'wsrep_on',
   'wsrep_sst_method')`
/** SHOW VARIABLES truncates a long value. */
const PROVIDER_OPTIONS_QUERY = `select 'options', @@global.wsrep_provider_options`
const IGNORED_QUORUM_PATTERN = /\b(pc\.ignore_(?:sb|quorum)) *= *(?:true|yes|on|1)\b/gi

const NON_BLOCKING_SST_METHODS = ['mariabackup', 'mariadb-backup']

const TWO_VOTERS_WARNING =
  'the Galera cluster has two voters (wsrep_cluster_size): if one crashes the other stops serving, and forcing it to continue can lose acknowledged writes; start a third node or an arbitrator (garbd)'

/** Checks a MariaDB server, or every Galera node that `connect` reaches. */
export function inspectMysqlDurability(connect: () => Promise<DbConnection>): Promise<DurabilityReport> {
  return withConnectionToEachNode(connect, async (connections, clusterSize) => {
    const report: DurabilityReport = { nodes: [], clusterSize, warnings: [], unknown: [] }
    if (clusterSize === 2) report.warnings.push(TWO_VOTERS_WARNING)
    for (const connection of connections) {
      try {
        const variables = await queryNamedValues(connection, VARIABLES_QUERY)
        report.warnings.push(...findFlushWarnings(connection.node, variables))
        report.warnings.push(...findTornPageWarnings(connection.node, variables))
        if (variables.get('wsrep_on') === 'ON') {
          report.warnings.push(...(await findSplitBrainWarnings(connection)))
          report.warnings.push(...findStateTransferWarnings(connection.node, variables))
        }
        report.nodes.push(connection.node)
      } catch {
        report.unknown.push(`the settings of ${connection.node}`)
      }
    }
    return report
  })
}

function findFlushWarnings(node: string, variables: Map<string, string>): string[] {
  const flush = variables.get('innodb_flush_log_at_trx_commit')
  if (flush === '0' || flush === '2') {
    return [
      `${node} has innodb_flush_log_at_trx_commit = ${flush}: a crash of its host can lose the last second of acknowledged writes; set it to 1`
    ]
  }
  // With a binary log, the value 1 leaves the commit's flush to that log. The value 3 does not, and neither does a
  // binary log that is stored in InnoDB.
  const hasBinlogFiles =
    variables.get('log_bin') === 'ON' && variables.get('binlog_storage_engine')?.toLowerCase() !== 'innodb'
  const syncBinlog = variables.get('sync_binlog')
  if (flush === '1' && hasBinlogFiles && syncBinlog !== '1') {
    return [
      `${node} has a binary log with sync_binlog = ${syncBinlog}: a crash of its host can lose the latest acknowledged writes; set it to 1`
    ]
  }
  return []
}

function findTornPageWarnings(node: string, variables: Map<string, string>): string[] {
  if (variables.get('innodb_doublewrite') !== 'OFF') return []
  return [
    `${node} has innodb_doublewrite = OFF: a power cut can corrupt the database, unless its storage writes pages atomically; set it to ON`
  ]
}

/** The joining node chooses the method, so it must be right on every node. */
function findStateTransferWarnings(node: string, variables: Map<string, string>): string[] {
  const method = variables.get('wsrep_sst_method') ?? ''
  if (NON_BLOCKING_SST_METHODS.includes(method)) return []
  return [
    `${node} has wsrep_sst_method = ${method}: writes stall while a node serves a state transfer to one that joins; on every node, install mariadb-backup, set wsrep_sst_auth, and set the method to mariabackup`
  ]
}

async function findSplitBrainWarnings(connection: DbConnection): Promise<string[]> {
  const options = (await queryNamedValues(connection, PROVIDER_OPTIONS_QUERY)).get('options') ?? ''
  return Array.from(
    options.matchAll(IGNORED_QUORUM_PATTERN),
    ([, option]) =>
      `${connection.node} ignores split brain: both sides of a network partition accept writes, and those of one side are lost; set ${option} to false in wsrep_provider_options`
  )
}
