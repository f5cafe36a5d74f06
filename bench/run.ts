/**
 * `npm run bench`: the figures of docs/performance.md. Processor time counts, as other work on the machine makes it little longer,
 * while it makes everything else wait; what is a ratio compares two things of the same run.
 */
import { get } from 'node:http'
import { brotliDecompressSync } from 'node:zlib'
import argon2 from 'argon2'
import autocannon from 'autocannon'
// @ts-expect-error: plain JavaScript, as npm test needs it before anything is installed
import { startServers } from '../scripts/servers.mjs'
import { hashLanes } from '../src/config/config.ts'
import { clockOf, untilIdle, usedSince } from './cpu.ts'
import { freshDatabase } from './database.ts'
import { EMAIL, fillOwn, fillPostgres, GUESTS, PASSWORD, PHONE_EMAIL } from './fill.ts'
import { startGuide } from './flask-baseline.ts'
import { measureImports } from './imports.ts'
import { measurePhone } from './phone.ts'
import { type Running, start } from './processes.ts'
import { allHold, figure, median, printTable, report } from './results.ts'
import { openMariadb } from './scale-fill.ts'
import { measureTogether } from './shared-lists.ts'
import { Visitor } from './visitor.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5)
const SECONDS = Number(process.env.BENCH_SECONDS ?? 4)
const CONNECTIONS = 16
const PAGES = 2000
const OTHERS_ITEMS = 1_000_000
const LIST_PAGE = 'a signed-in page of 20 items: processor time of the web server'
/** `npm run bench -- list login` measures these parts only. */
const PARTS = ['list', 'together', 'imports', 'login', 'memory', 'visit', 'phone', 'others', 'postgres'] as const
const asked = process.argv.slice(2)
// On their own: they fill databases for minutes.
if (asked[0] === 'scale') {
  const { measureScale } = await import('./scale.ts')
  await measureScale(asked.slice(1))
  process.exit()
}
if (asked[0] === 'lists') {
  const { measureLists } = await import('./lists.ts')
  await measureLists(asked.slice(1))
  printTable()
  process.exit(allHold() ? 0 : 1)
}
if (asked[0] === 'inputs') {
  const { measureInputs } = await import('./inputs.ts')
  await measureInputs()
  printTable()
  process.exit(allHold() ? 0 : 1)
}
if (asked[0] === 'before') {
  const { measureBefore } = await import('./compare-builds.ts')
  await measureBefore(asked.slice(1))
  printTable()
  process.exit(allHold() ? 0 : 1)
}
for (const name of asked) {
  if (!PARTS.some(part => part === name))
    throw new Error(`no part ${name}: there are ${PARTS.join(', ')}, lists, inputs, before, scale`)
}
const isAsked = (part: (typeof PARTS)[number]) => asked.length === 0 || asked.includes(part)
const SECRET = 'only for the bench and never elsewhere'

interface Load {
  perSecond: number
  p99Ms: number
}

async function load(options: autocannon.Options): Promise<Load> {
  const result = await autocannon({ connections: CONNECTIONS, duration: SECONDS, ...options })
  if (result.non2xx > 0 || result.errors > 0) throw new Error(`errors under load at ${options.url}`)
  return { perSecond: result.requests.average, p99Ms: result.latency.p99 }
}

async function main() {
  const servers = await startServers({ wanted: ['mariadb', 'postgres', 'chromium'] })
  const running: Running[] = []
  const cleanups: (() => Promise<unknown>)[] = []
  try {
    const { url: mariadb, drop } = await freshDatabase(servers.env.CARRINHO_TEST_MARIADB, 'bench')
    cleanups.push(drop)
    const serve = async (url: string) => {
      const env = { DB_HOST: url, SESSION_SECRET: SECRET, DRAIN_MS: '0', SIGNUP_LIMIT: '1000' }
      const app = await start(env)
      running.push(app)
      return app
    }
    await fillOwn(mariadb)

    const app = await serve(mariadb)
    report('start to ready, schema in place', `${figure(app.readyMs)} ms`, 'at most 800 ms', app.readyMs <= 800)

    const visitor = new Visitor(app.url)
    await visitor.logIn(EMAIL, PASSWORD)
    if (isAsked('list')) {
      const guide = await startGuide(mariadb)
      try {
        await measureList(app, visitor, guide)
      } finally {
        await guide?.stop()
      }
    }
    if (isAsked('together')) await measureTogether(app, await serve(mariadb))
    if (isAsked('imports')) await measureImports(() => serve(mariadb))
    if (isAsked('login')) await measureLogin(app, visitor)
    if (isAsked('memory')) reportMemory(app, 'MariaDB')
    if (isAsked('visit')) await measureFirstVisit(app, visitor)
    if (isAsked('phone')) {
      const phone = new Visitor(app.url)
      await phone.logIn(PHONE_EMAIL, PASSWORD)
      await measurePhone(phone, servers.env.CARRINHO_TEST_CHROMIUM)
    }
    if (isAsked('others')) await measureOthers(app, visitor, mariadb)
    if (isAsked('postgres')) {
      const postgres = await freshDatabase(servers.env.CARRINHO_TEST_POSTGRES, 'bench')
      cleanups.push(postgres.drop)
      const app = await serve(postgres.url)
      const visitor = new Visitor(app.url)
      await visitor.signUp('Ana Martins', EMAIL, PASSWORD)
      await fillPostgres(postgres.url)
      const [ms = 0] = await pageMs({ visitor, pids: [app.pid] })
      report(`${LIST_PAGE}, on PostgreSQL`, `${figure(ms)} ms`, 'told, no aim', true)
      reportMemory(app, 'PostgreSQL')
    }
  } finally {
    await Promise.all(running.map(process => process.stop()))
    for (const cleanup of cleanups) await cleanup()
    await servers.stop()
  }
  printTable()
  process.exitCode = allHold() ? 0 : 1
}

function reportMemory(app: Running, engine: string): void {
  const mb = app.residentMb()
  report(`resident memory after this load, ${engine}`, `${figure(mb)} MB`, 'at most 150 MB', mb <= 150)
}

/** Who opens the list, and the processes that count, each with its children. */
interface Side {
  visitor: Visitor
  pids: number[]
}

/** What a signed-in page of the list costs each side in processor time: medians of rounds that take turns, after one that warms up. */
async function pageMs(...sides: Side[]): Promise<number[]> {
  for (const { visitor } of sides) {
    if (!(await visitor.open('/carrinho/')).includes('Produto número 19'))
      throw new Error('the page has not all 20 items')
  }
  const costs = sides.map((): number[] => [])
  for (let round = 0; round <= ROUNDS; round++) {
    for (const [which, side] of sides.entries()) costs[which]?.push(await roundMs(side))
  }
  return costs.map(each => median(each.slice(1)))
}

async function roundMs({ visitor, pids }: Side): Promise<number> {
  const before = pids.map(clockOf)
  const result = await autocannon({
    url: `${visitor.url}/carrinho/`,
    headers: { cookie: visitor.cookie },
    connections: CONNECTIONS,
    amount: PAGES
  })
  if (result['2xx'] !== PAGES) throw new Error('not every page came')
  const used = pids.map((pid, which) => usedSince(before[which] ?? new Map(), clockOf(pid)))
  return used.reduce((sum, ms) => sum + ms, 0) / PAGES
}

/** @param guide the lab guide's application on the same database, if it can run here */
async function measureList(app: Running, visitor: Visitor, guide: Running | undefined): Promise<void> {
  const ours = { visitor, pids: [app.pid] }
  if (!guide) {
    const [ms = 0] = await pageMs(ours)
    return report(LIST_PAGE, `${figure(ms)} ms`, 'told, no aim', true)
  }
  const guest = new Visitor(guide.url)
  await guest.logIn(EMAIL, PASSWORD)
  const [ms = 0, guideMs = 0] = await pageMs(ours, { visitor: guest, pids: [guide.pid] })
  report(
    LIST_PAGE,
    `${figure(ms)} ms; the guide's Flask application ${figure(guideMs)} ms: ${figure(ms / guideMs)}`,
    "at most a quarter of the guide's Flask application",
    ms <= guideMs / 4
  )
}

/** Whether a page costs more, on the web server and in the database, once other people have many items. */
async function measureOthers(app: Running, visitor: Visitor, url: string): Promise<void> {
  const db = await openMariadb(url)
  const pid = await db.pid()
  const pids = [app.pid, ...(pid === undefined ? [] : [pid])]
  const [before = 0] = await pageMs({ visitor, pids })
  await db.addAccounts(1000, OTHERS_ITEMS / 20)
  await db.addItems(1000, OTHERS_ITEMS / 20, OTHERS_ITEMS)
  await db.end()
  if (pid !== undefined) await untilIdle(pid)
  const [after = 0] = await pageMs({ visitor, pids })
  report(
    'the same page, database included, beside a million items of others: processor time to that before',
    `${figure(after / before)} (${figure(after)} to ${figure(before)} ms)`,
    'at most 1.1',
    after / before <= 1.1
  )
}

async function measureLogin(app: Running, signedIn: Visitor): Promise<void> {
  const hash = await argon2.hash(PASSWORD, { memoryCost: 19_456, timeCost: 2, parallelism: 1 })
  // Capacity, not latency: one login after the other would measure the client's round trips as well. The guests keep the
  // server's one lane for hashing filled, and the comparison hashes one at a time, too.
  const guests = GUESTS.slice(0, 4).map(email => ({ email, visitor: new Visitor(app.url) }))
  const perSecond = async (work: () => Promise<unknown>, lanes: number) => {
    const end = performance.now() + 1000 * SECONDS
    let count = 0
    const lane = async () => {
      for (; performance.now() < end; count++) await work()
    }
    await Promise.all(Array.from({ length: lanes }, lane))
    return count / SECONDS
  }
  const logins: number[] = []
  const hashes: number[] = []
  for (let round = 0; round < ROUNDS; round++) {
    hashes.push(await perSecond(() => argon2.verify(hash, PASSWORD), hashLanes))
    const idle = [...guests]
    logins.push(
      await perSecond(async () => {
        const guest = idle.pop() as (typeof guests)[number]
        await guest.visitor.reset()
        await guest.visitor.timeLogin(guest.email, PASSWORD)
        idle.push(guest)
      }, guests.length)
    )
  }
  const cost = median(hashes) / median(logins)
  report(
    "what a login costs, to argon2's own cost",
    `${figure(cost)} (${figure(median(logins))} logins to ${figure(median(hashes))} hashes/s)`,
    'at most 1.15',
    cost <= 1.15
  )

  let busy = true
  const crowd = GUESTS.map(async email => {
    const one = new Visitor(app.url)
    while (busy) {
      await one.reset()
      await one.timeLogin(email, PASSWORD)
    }
  })
  // A person's pace, not a flood: what is asked is how long a page waits for other people's logins.
  const { p99Ms } = await load({
    url: `${app.url}/carrinho/`,
    headers: { cookie: signedIn.cookie },
    connections: 4,
    overallRate: 100,
    duration: 3 * SECONDS
  })
  busy = false
  await Promise.all(crowd)
  report('other requests while 8 logins run at once: p99', `${p99Ms} ms`, 'under 50 ms', p99Ms < 50)
}

async function measureFirstVisit(app: Running, visitor: Visitor): Promise<void> {
  const headers = { cookie: visitor.cookie, 'accept-encoding': 'br' }
  const transferred = (path: string) => rawFetch(app.url + path, headers)
  const page = await transferred('/carrinho/')
  const html = page.encoding === 'br' ? brotliDecompressSync(page.body).toString() : page.body.toString()
  // But for what is fetched when somebody begins to write.
  const assets = new Set(html.match(/\/static\/(?!hints\.)[\w.]+/g))
  let bytes = page.body.length
  for (const asset of assets) bytes += (await transferred(asset)).body.length
  const kb = bytes / 1024
  report('first visit of the list, all it loads, brotli', `${figure(kb)} KB`, 'under 36 KB', kb < 36)
}

function rawFetch(url: string, headers: Record<string, string>): Promise<{ body: Buffer; encoding: string }> {
  return new Promise((resolve, reject) => {
    get(url, { headers }, response => {
      const chunks: Buffer[] = []
      response.on('data', chunk => chunks.push(chunk))
      response.on('end', () =>
        resolve({ body: Buffer.concat(chunks), encoding: String(response.headers['content-encoding']) })
      )
    }).on('error', reject)
  })
}

await main()
