import { type ChangeLogAuditSnapshot, EXACTLY_ONCE_WRITE_KINDS } from '../checker/change-versions.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import { findPostgresPrimaries } from './postgres.ts'
import { isPostgresHost, POSTGRES_HOSTS } from './postgres-query.ts'

const COUNT_COLUMNS = ['version', 'changes', 'numbers', 'first', 'last', 'came', 'went', 'items'] as const

/**
 * Builds SQL that counts the occurrences of `substring` in a list's change details. Spaces are removed first, so the
 * JSON formatting does not matter.
 */
const countOccurrencesSql = (substring: string) => {
  // Skip membership changes, whose details have the same before/after shape.
  const detail = "case when c.kind = 'member' then '' else replace(coalesce(c.detail, ''), ' ', '') end"
  return `coalesce(sum((char_length(${detail}) - char_length(replace(${detail}, '${substring}', ''))) / ${substring.length}), 0)`
}

/**
 * An SQL condition that excludes additions of an item that is already on the list. They change nothing, but are
 * recorded for script requests to consume the idempotency key.
 */
const HAS_EFFECT_SQL = `not (c.kind = 'add' and c.detail like '%"items":[]%')`

/**
 * A query that returns one line per list, on MariaDB or PostgreSQL: the counts, then the owner. The owner comes last
 * because only that field may contain spaces.
 */
const LIST_SUMMARIES_SQL = `select concat_ws(' ', l.version, count(c.version), count(distinct c.version), coalesce(min(c.version), 0),
    coalesce(max(c.version), 0),
    round(${countOccurrencesSql('"before":null')}), round(${countOccurrencesSql('"after":null')}),
    (select count(*) from compras i where i.id_cliente = l.first_of and i.list_id = 0),
    ${EXACTLY_ONCE_WRITE_KINDS.map(kind => `sum(case when c.kind = '${kind}' and ${HAS_EFFECT_SQL} then 1 else 0 end)`).join(', ')}, a.email)
  from lists l join clientes a on a.id_cliente = l.owner_id left join changes c on c.list_id = l.id
  group by l.id, l.version, l.first_of, a.email`

/** Returns the database nodes that must have every change: all healthy Galera nodes, or the PostgreSQL primary. */
export async function findUpToDateDatabaseNodes(context: ScenarioContext): Promise<LabHostName[]> {
  const { hosts } = context.lab
  if (hosts.some(isPostgresHost)) return findPostgresPrimaries(context, POSTGRES_HOSTS)
  const nodes: LabHostName[] = []
  for (const host of hosts) if (/^(mariadb|host)\d/.test(host) && (await context.lab.isHealthy(host))) nodes.push(host)
  return nodes
}

/**
 * Reads a summary of every list's changes from one database node.
 * @throws DockerCommandError
 */
export async function readListChangeLogStats(
  { lab }: ScenarioContext,
  host: LabHostName
): Promise<ChangeLogAuditSnapshot[]> {
  const output = isPostgresHost(host)
    ? await lab.exec(host, [
        'psql',
        '-U',
        'postgres',
        '-h',
        '127.0.0.1',
        '-d',
        'carrinho',
        '-AXtqc',
        LIST_SUMMARIES_SQL
      ])
    : // wsrep_sync_wait first applies the writes that other nodes have acknowledged.
      await lab.exec(host, [
        'mariadb',
        '-N',
        '-B',
        'carrinho',
        '-e',
        `set session wsrep_sync_wait = 1; ${LIST_SUMMARIES_SQL}`
      ])
  return output
    .split('\n')
    .filter(Boolean)
    .map(line => {
      const fields = line.split(' ')
      const takeFields = (names: readonly string[]) =>
        Object.fromEntries(names.map(name => [name, Number(fields.shift())]))
      return {
        ...takeFields(COUNT_COLUMNS),
        kinds: takeFields(EXACTLY_ONCE_WRITE_KINDS),
        owner: fields.join(' ')
      } as ChangeLogAuditSnapshot
    })
}
