/** The scenarios of `npm run bench -- stalls` in which a list is full, or has a long history. */
import { buildDavXml, DAV_DATA_PROPERTIES } from '../test/helper/caldav.ts'
import { BENCH_PASSWORD } from './fill.ts'
import type { StallClient } from './stall-client.ts'
import { buildCsvWithNotes, buildOrdinaryFile } from './stall-inputs.ts'
import { measureSteps, type Scenario, type Site } from './stall-site.ts'

const UNDO_REDO_COUNT = 59
const TRIP_SIZE = 40
const IDS_PER_REQUEST = 500

const FIRST_SYNC = buildDavXml('D:sync-collection', `<D:sync-token/>${DAV_DATA_PROPERTIES}`)

const undoLatest = async (ana: StallClient, list: string, refusals?: number[]) =>
  ana.post(`/lists/${list}/changes/${await ana.getVersion(list)}/undo`, undefined, refusals)

async function clearBasket(ana: StallClient, list: string): Promise<void> {
  const { items } = JSON.parse(String(await ana.get(`/lists/${list}/items?limit=${IDS_PER_REQUEST}`)))
  const seen = items.map(({ id, version }: { id: string; version: number }) => ({ id, version }))
  await ana.post(`/lists/${list}/clear`, { items: seen })
}

/** Measures every request that reads or changes a whole list or its history, and then deletes the account. */
async function measureWholeList({ app, ana }: Site, list: string) {
  const [page, api] = [`/listas/${list}`, `/lists/${list}`]
  const version = await ana.getVersion(list)
  return measureSteps(app, {
    'first version': () => ana.getPage(`${page}/historico/1`),
    'first version as JSON': () => ana.getPage(`${page}/historico/1`, 'application/json'),
    'latest version': () => ana.getPage(`${page}/historico/${version}`),
    'changes in the API': () => ana.get(`${api}/changes?since=1`),
    'history in the API': () => ana.get(`${api}/history`),
    history: () => ana.getPage(`${page}/historico`),
    'data copy': () => ana.getPage('/conta/copia.json'),
    page: () => ana.getPage(`${page}/`),
    'page as JSON': () => ana.getPage(`${page}/`, 'application/json'),
    'page for moving': () => ana.getPage(`${page}/mover`),
    print: () => ana.getPage(`${page}/imprimir`),
    text: () => ana.getPage(`${page}/texto`),
    'CSV export': () => ana.get(`${api}/export?format=csv`),
    'JSON export': () => ana.get(`${api}/export?format=json`),
    'Markdown export': () => ana.get(`${api}/export?format=md`),
    'CalDAV sync': () => ana.report(list, FIRST_SYNC),
    search: () => ana.getPage('/procurar?q=pro'),
    purchases: () => ana.getPage(`${page}/compras`),
    trips: () => ana.get(`${api}/trips`),
    Pick: () => ana.getPage(`${page}/habituais`),
    'copy of all': async () => ana.post(`/lists/${await ana.createList()}/fill`, { from: list }),
    'return to the first version': () => ana.post(`${api}/undo`, { since: 1 }, [409]),
    // A return that changed nothing cannot be undone.
    'undo of the latest change': () => undoLatest(ana, list, [404]),
    'deletion of the list': () => ana.postForm(`${page}/apagar-lista`),
    'restoring the list': () => ana.post(`${api}/restore`),
    'deletion of the account': () => ana.postForm('/conta/apagar', { password: BENCH_PASSWORD })
  })
}

async function measureFullList(site: Site, file: string) {
  const { app, ana } = site
  const list = await ana.createList()
  const delays = await measureSteps(app, { import: () => ana.post(`/import?to=${list}`, file) })
  return { ...delays, ...(await measureWholeList(site, list)) }
}

/** Makes one trip, and repeats its changes in the database. */
async function createListAfterTrips({ ana, database }: Site, tripCount: number): Promise<string> {
  const list = await ana.createList()
  await ana.post(`/import?to=${list}`, buildOrdinaryFile(TRIP_SIZE))
  for (let n = 0; n < TRIP_SIZE; n++) {
    const id = await database.queryNumber(
      `select id_compras as n from compras where list_id = ${list} and done_at is null`
    )
    await ana.postForm(`/listas/${list}/marcar`, { done: String(id) })
  }
  await clearBasket(ana, list)
  const changeCount = (await ana.getVersion(list)) - 1
  await database.run(`with recursive trips (n) as (select 1 union all select n + 1 from trips where n < ${tripCount - 1})
    insert into changes (list_id, version, account_id, change_key, digest, kind, item_id, detail, at)
    select list_id, version + n * ${changeCount}, account_id, hex(randomblob(16)), digest, kind, item_id, detail, at
    from trips, changes where list_id = ${list} and version > 1`)
  await database.run(`update lists set version = ${1 + tripCount * changeCount} where id = ${list}`)
  return list
}

export const LIST_SCENARIOS: Record<string, Scenario> = {
  async 'a long history of undos'(site, scale) {
    const { ana } = site
    const list = await ana.createList()
    await ana.post(`/import?to=${list}`, buildOrdinaryFile(200 * scale))
    for (let n = 0; n < 2 * UNDO_REDO_COUNT; n++) await undoLatest(ana, list)
    return measureWholeList(site, list)
  },
  'a long history of trips': async (site, scale) =>
    measureWholeList(site, await createListAfterTrips(site, 260 * scale)),
  'a full list of ordinary items': (site, scale) => measureFullList(site, buildOrdinaryFile(1000 * scale)),
  'a full list with long notes': (site, scale) => measureFullList(site, buildCsvWithNotes(1000 * scale))
}
