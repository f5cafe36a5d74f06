/** `npm run bench -- together`: measures the cost of a list with several members, and of open live update streams. */
import { setTimeout as sleep } from 'node:timers/promises'
import { SimulatedBrowser } from '../lab/workload/browser.ts'
import { getHtmlFormByAction } from '../lab/workload/forms.ts'
import { FIRST_LIST_URL_PATH, ScrapedListPage } from '../lab/workload/list-page.ts'
import { signUpSimulatedBrowser } from '../lab/workload/sign-up.ts'
import { measureCpuCost } from './cpu.ts'
import { requestListPages } from './page-load.ts'
import type { BenchServerProcess } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { BENCH_EVENT_STREAM_COUNT, openBenchEventStreams } from './streams.ts'

const MEMBER_COUNT = 10
const ITEMS = 20
const ROUNDS = 9
const PAGES = 1000
const IDLE_MS = 10_000

let accounts = 0
async function signUpUser(site: string): Promise<SimulatedBrowser> {
  accounts += 1
  const browser = new SimulatedBrowser(site)
  const email = `pessoa${accounts}@example.org`
  await signUpSimulatedBrowser(browser, { name: `Pessoa ${accounts}`, email, password: 'uma palavra-passe longa' })
  return browser
}

/** Signs up a user and adds 20 items to their list. */
async function signUpUserWithList(site: string): Promise<SimulatedBrowser> {
  const owner = await signUpUser(site)
  for (let n = 0; n < ITEMS; n += 1) {
    const page = new ScrapedListPage((await owner.get(FIRST_LIST_URL_PATH)).body, true)
    await page.add({ name: `Produto ${n}`, quantity: 1 + n, unit: '', shop: 'Mercado' }, false)?.send(owner)
  }
  return owner
}

async function addMember(owner: SimulatedBrowser, site: string): Promise<{ member: SimulatedBrowser; path: string }> {
  const action = '/carrinho/partilhar'
  const response = await owner.post(getHtmlFormByAction((await owner.get(action)).body, action).buildSubmission({}))
  const link = /\/convite\/[\w-]+/.exec(response.body)?.[0] ?? ''
  const member = await signUpUser(site)
  const { headers } = await member.post(getHtmlFormByAction((await member.get(link)).body, link).buildSubmission())
  return { member, path: String(headers.location) }
}

/** Ticks half of the list, rotating through the members. */
async function tickHalf(members: readonly { member: SimulatedBrowser; path: string }[]): Promise<void> {
  for (let n = 0; n < ITEMS / 2; n += 1) {
    const { member, path } = members[n % members.length] as (typeof members)[number]
    const page = new ScrapedListPage((await member.get(path)).body, true)
    const row = page.rows.find(({ done }) => !done)
    if (row) await page.tick(row, true)?.send(member)
  }
}

async function comparePages(app: BenchServerProcess): Promise<void> {
  const [soleOwner, owner] = [await signUpUserWithList(app.url), await signUpUserWithList(app.url)]
  const members = []
  while (members.length < MEMBER_COUNT - 1) members.push(await addMember(owner, app.url))
  await owner.get(FIRST_LIST_URL_PATH)
  await tickHalf([{ member: soleOwner, path: FIRST_LIST_URL_PATH }])
  await tickHalf(members)
  // The load generator keeps no new cookies, so each of its requests is the first since the members' ticks.
  const measurePageCpuMs = async ({ cookie }: SimulatedBrowser) => {
    const requestPages = () => requestListPages({ url: app.url, cookie }, PAGES, { connections: 8 })
    return (await measureCpuCost({ webPid: app.pid }, PAGES, requestPages)).webMs
  }
  await measurePageCpuMs(soleOwner)
  const ratios: number[] = []
  for (let round = 0; round < ROUNDS; round += 1) {
    const singleUserCost = await measurePageCpuMs(soleOwner)
    ratios.push((await measurePageCpuMs(owner)) / singleUserCost)
  }
  const ratio = median(ratios)
  recordBenchResult(
    `the page of a list that ${MEMBER_COUNT} members use, relative to a list of one user`,
    formatBenchNumber(ratio),
    'at most 1.1',
    ratio <= 1.1
  )
}

async function measureStreams(app: BenchServerProcess): Promise<void> {
  const users: SimulatedBrowser[] = []
  while (users.length < BENCH_EVENT_STREAM_COUNT) users.push(await signUpUser(app.url))
  await sleep(IDLE_MS)
  const before = app.residentMb()
  const close = await openBenchEventStreams(
    app.url,
    users.map(({ cookie }) => cookie)
  )
  await sleep(5_000)
  const cpuShare = (await measureCpuCost({ webPid: app.pid }, 1, () => sleep(IDLE_MS))).webMs / IDLE_MS
  const mb = app.residentMb() - before
  close()
  recordBenchResult(
    `${BENCH_EVENT_STREAM_COUNT} open streams: additional memory`,
    `${formatBenchNumber(mb)} MB`,
    'at most 40 MB',
    mb <= 40
  )
  recordBenchResult(
    `${BENCH_EVENT_STREAM_COUNT} open streams while idle: share of one CPU`,
    `${formatBenchNumber(100 * cpuShare)} %`,
    'under 2 %',
    cpuShare < 0.02
  )
}

/**
 * Reports the page cost of a shared list and the cost of idle streams.
 * @param idleApp a server that has handled no requests yet, so that its resource use can be attributed to the streams
 */
export async function benchmarkSharedLists(app: BenchServerProcess, idleApp: BenchServerProcess): Promise<void> {
  await comparePages(app)
  await measureStreams(idleApp)
}
