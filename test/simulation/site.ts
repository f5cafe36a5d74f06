import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from '@photostructure/sqlite'
import { readConfig } from '../../src/config/config.ts'
import type { ChangeDetail } from '../../src/lists/changes/diff.ts'
import { parseChangeDetail } from '../../src/lists/frozen-formats.ts'
import { openStore } from '../../src/open-store.ts'
import { advanceCountersAfterRestore } from '../../src/store/after-restore.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import '../helper/light-hashes.mjs'
import { DEFAULT_TEST_SERVER_ENV } from '../helper/processes.ts'
import { buildMultipartForm, generateTestJpeg } from '../helper/uploads.ts'
import { SIMULATED_SITE_ORIGIN, type SimulatedRequest, SimulatedResponse } from './http.ts'

type Row = Record<string, string | number | null>
export type SimulationDatabaseBackup = Map<string, Row[]>

export interface SimulationDbItem {
  id: number
  listId: number
  name: string
  quantity: number
  shop: string
  isTicked: boolean
}

export interface SimulationDbChange {
  listId: number
  version: number
  kind: string
  detail: ChangeDetail
}

export type SimulatedSite = Awaited<ReturnType<typeof startSimulatedSite>>

/** Starts the built server in this process, on a SQLite database that the simulation can read and restore. */
export async function startSimulatedSite() {
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'carrinho-simulation-'))
  const config = readConfig({ ...DEFAULT_TEST_SERVER_ENV, DATA_DIR: folder, LOGIN_LIMIT: '10000', LOG_LEVEL: 'error' })
  const { createWebServer }: typeof import('../../src/server.ts') = await import(
    import.meta.resolve('../../dist/server.js')
  )
  const { app, serverState, close } = await createWebServer(config, process.stderr)
  await app.ready()
  serverState.markServing()
  const store = await openStore(config, NOOP_STORE_EVENTS)
  const database = new DatabaseSync(join(folder, 'carrinho.db'))
  const picture = await generateTestJpeg({ width: 16, height: 16 })

  const query = (sql: string, ...params: (string | number | null)[]): Row[] => database.prepare(sql).all(...params)
  // The server's heartbeats are not part of a run. `sqlite_sequence` comes last, because inserts advance its counters.
  const tables = query(
    `select name from sqlite_master where type = 'table' and name not in ('servers', 'file_folders')
     order by name = 'sqlite_sequence'`
  ).map(({ name }) => String(name))

  function encode(body: SimulatedRequest['body']): { type: string; body: string | Buffer } | undefined {
    if (!(body instanceof FormData)) return body && { type: 'application/x-www-form-urlencoded', body: String(body) }
    const fields = [...body].flatMap(([name, value]) => (typeof value === 'string' ? [[name, value]] : []))
    return buildMultipartForm(Object.fromEntries(fields), [{ bytes: picture }])
  }

  return {
    query,

    async handle({ url, method, headers, body }: SimulatedRequest, cookie: string, userAgent: string) {
      const encoded = encode(body)
      const reply = await app.inject({
        method: method as 'GET' | 'POST',
        url: url.slice(SIMULATED_SITE_ORIGIN.length),
        headers: {
          'accept-language': 'en',
          'user-agent': userAgent,
          ...Object.fromEntries(headers),
          ...(cookie && { cookie }),
          ...(encoded && { 'content-type': encoded.type })
        },
        payload: encoded?.body
      })
      const lines = Object.entries(reply.headers).flatMap(([name, values]) =>
        [values].flat().map((value): [string, string] => [name, String(value)])
      )
      return new SimulatedResponse(reply.body, { status: reply.statusCode, headers: lines })
    },

    items: (): SimulationDbItem[] =>
      query(
        `select id_compras, lists.id, tipo, quantidade, local, done_at from compras
         join lists on lists.id = list_id or (list_id = 0 and first_of = id_cliente)`
      ).map(row => ({
        id: Number(row.id_compras),
        listId: Number(row.id),
        name: String(row.tipo),
        quantity: Number(row.quantidade),
        shop: String(row.local),
        isTicked: row.done_at !== null
      })),

    /** Runs `work`, and returns the changes that it committed. */
    async recordChanges(work: () => Promise<void>): Promise<SimulationDbChange[]> {
      const [{ last = 0 } = {}] = query('select coalesce(max(rowid), 0) as last from changes')
      await work()
      return query('select list_id, version, kind, item_id, detail from changes where rowid > ?', last).map(row => ({
        listId: Number(row.list_id),
        version: Number(row.version),
        kind: String(row.kind),
        detail: parseChangeDetail({
          kind: String(row.kind),
          itemId: row.item_id as number | null,
          detail: row.detail as string | null
        })
      }))
    },

    backUp: (): SimulationDatabaseBackup => new Map(tables.map(table => [table, query(`select * from ${table}`)])),

    restore(backup: SimulationDatabaseBackup): void {
      database.exec('pragma foreign_keys = off; begin immediate')
      for (const [table, rows] of backup) {
        database.exec(`delete from ${table}`)
        for (const row of rows) {
          const values = Object.values(row)
          database.prepare(`insert into ${table} values (${values.map(() => '?')})`).run(...values)
        }
      }
      database.exec('commit')
    },

    /** Runs the step that the manual prescribes after a restore. */
    migrateAfterRestore: () => advanceCountersAfterRestore(store.dialect, () => {}),

    async close(): Promise<void> {
      database.close()
      await store.dialect.close(0)
      await close()
      rmSync(folder, { recursive: true })
    }
  }
}
