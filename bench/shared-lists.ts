/** `npm run bench -- together`: what it costs that several people use a list, and have it open. */
import { setTimeout as sleep } from 'node:timers/promises'
import autocannon from 'autocannon'
import { Browser } from '../lab/workload/browser.ts'
import { getForm } from '../lab/workload/forms.ts'
import { LIST, ListPage } from '../lab/workload/list-page.ts'
import { signUp } from '../lab/workload/sign-up.ts'
import { clockOf, usedSince } from './cpu.ts'
import type { Running } from './processes.ts'
import { figure, median, report } from './results.ts'
import { openStreams, STREAMS } from './streams.ts'

const PEOPLE = 10
const ITEMS = 20
const ROUNDS = 9
const PAGES = 1000
const QUIET_MS = 10_000

let accounts = 0
async function newPerson(site: string): Promise<Browser> {
  accounts += 1
  const browser = new Browser(site)
  const email = `pessoa${accounts}@example.org`
  await signUp(browser, { name: `Pessoa ${accounts}`, email, password: 'uma palavra-passe longa' })
  return browser
}

/** Somebody with a list of 20 items. */
async function withList(site: string): Promise<Browser> {
  const owner = await newPerson(site)
  for (let n = 0; n < ITEMS; n += 1) {
    const page = new ListPage((await owner.get(LIST)).body, true)
    await page.add({ name: `Produto ${n}`, quantity: 1 + n, unit: '', shop: 'Mercado' }, false)?.send(owner)
  }
  return owner
}

async function join(owner: Browser, site: string): Promise<{ guest: Browser; path: string }> {
  const action = '/carrinho/partilhar'
  const made = await owner.post(getForm((await owner.get(action)).body, action).press({}))
  const link = /\/convite\/[\w-]+/.exec(made.body)?.[0] ?? ''
  const guest = await newPerson(site)
  const { headers } = await guest.post(getForm((await guest.get(link)).body, link).press())
  return { guest, path: String(headers.location) }
}

/** Half of the list is ticked off, each time by the next of these. */
async function tickHalf(people: readonly { guest: Browser; path: string }[]): Promise<void> {
  for (let n = 0; n < ITEMS / 2; n += 1) {
    const { guest, path } = people[n % people.length] as (typeof people)[number]
    const page = new ListPage((await guest.get(path)).body, true)
    const row = page.rows.find(({ done }) => !done)
    if (row) await page.tick(row, true)?.send(guest)
  }
}

async function comparePages(app: Running): Promise<void> {
  const [alone, owner] = [await withList(app.url), await withList(app.url)]
  const others = []
  while (others.length < PEOPLE - 1) others.push(await join(owner, app.url))
  await tickHalf([{ guest: alone, path: LIST }])
  await tickHalf(others)
  const cost = async (browser: Browser) => {
    const before = clockOf(app.pid)
    const headers = { cookie: browser.cookie }
    const { non2xx, errors } = await autocannon({ url: app.url + LIST, headers, connections: 8, amount: PAGES })
    if (non2xx + errors > 0) throw new Error('not every page came')
    return usedSince(before, clockOf(app.pid)) / PAGES
  }
  await cost(alone)
  const ratios: number[] = []
  for (let round = 0; round < ROUNDS; round += 1) {
    const one = await cost(alone)
    ratios.push((await cost(owner)) / one)
  }
  const ratio = median(ratios)
  report(
    `the page of a list that ${PEOPLE} people use, to that of one person`,
    figure(ratio),
    'at most 1.1',
    ratio <= 1.1
  )
}

async function measureStreams(app: Running): Promise<void> {
  const people: Browser[] = []
  while (people.length < STREAMS) people.push(await newPerson(app.url))
  await sleep(QUIET_MS)
  const before = app.residentMb()
  const close = await openStreams(
    app.url,
    people.map(({ cookie }) => cookie)
  )
  await sleep(5_000)
  const clock = clockOf(app.pid)
  await sleep(QUIET_MS)
  const share = usedSince(clock, clockOf(app.pid)) / QUIET_MS
  const mb = app.residentMb() - before
  close()
  report(`${STREAMS} open streams: memory more`, `${figure(mb)} MB`, 'at most 40 MB', mb <= 40)
  report(
    `${STREAMS} open streams while nothing happens: of one processor`,
    `${figure(100 * share)} %`,
    'under 2 %',
    share < 0.02
  )
}

/** @param fresh a server that has done nothing yet, so that what it needs is the streams' */
export async function measureTogether(app: Running, fresh: Running): Promise<void> {
  await comparePages(app)
  await measureStreams(fresh)
}
