/** Builds sites whose families have shopped for up to a year, through the routes that they would use. */
import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { mock } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { createTestApiToken } from '../../test/helper/api.ts'
import { IF_MATCH_ANY_OPTIONS } from '../../test/helper/api-responses.ts'
import { type TestAccountDetails, TestClient } from '../../test/helper/client.ts'
import type { TestDatabase } from '../../test/helper/databases.ts'
import { startInProcessServerWithNewDb } from '../../test/helper/in-process.ts'
import { TestList } from '../../test/helper/lists.ts'
import { cook, keepRecipe } from '../../test/helper/recipes.ts'
import type { TestCleanupScope } from '../../test/helper/scope.ts'
import { shareListViaApi } from '../../test/helper/sharing.ts'
import { createListViaApi, type TestUser } from '../../test/helper/users.ts'
import { BENCH_PASSWORD } from '../fill.ts'
import { NO_LIMITS, runCliForBench } from '../processes.ts'
import { runWithCleanup } from '../scope.ts'
import { buildRecipe, listTripProducts } from './products.ts'

export interface SiteAge {
  name: string
  trips: number
  recipes: number
}

/** History expires after a year, so the oldest site is ten times as busy. */
export const SITE_AGES = [
  { name: 'fresh', trips: 1, recipes: 1 },
  { name: 'a year', trips: 52, recipes: 19 },
  { name: 'ten times that', trips: 520, recipes: 190 }
] as const satisfies SiteAge[]

export const FAMILY_LIST_NAME = 'Home'
const HISTORY_MS = 360 * DAY_MS
const LAST_TRIP_AGE_MS = 2 * DAY_MS
const ITEMS_PER_ADDITION = 3
const TICK_INTERVAL_MS = 30_000

export interface Site {
  url: string
  database: Pick<TestDatabase, 'env'>
}

export const getFamilyAccount = (name: 'Ana' | 'Rui', family: number): TestAccountDetails => ({
  name,
  email: `${name.toLowerCase()}-${family}@example.org`,
  password: BENCH_PASSWORD
})

/** Logs in, and creates an API token. */
export async function signIn(scope: TestCleanupScope, site: Site, account: TestAccountDetails): Promise<TestUser> {
  const client = new TestClient(scope, site)
  await client.login(account)
  client.api.token = await createTestApiToken(site, account.email, 'write')
  const [, id] = /data-user="(\d+)"/.exec((await client.get('/carrinho/')).text) ?? []
  return Object.assign(client, { account, id: Number(id) })
}

/** Ana plans a dinner and lists the products. Rui ticks them one by one, and clears the basket. */
async function goShopping(ana: TestList, rui: TestList, trip: number, recipeId: string): Promise<void> {
  await cook(ana, recipeId)
  const products = listTripProducts(trip)
  while (products.length > 0) await ana.post('/add', { items: products.splice(0, ITEMS_PER_ADDITION), merge: true })
  for (const { id } of await rui.getItems()) {
    mock.timers.tick(TICK_INTERVAL_MS)
    await rui.user.api.patch(`${rui.apiPath}/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
  }
  await rui.buy()
}

/** Signs up a family, and lets it shop until two days ago. */
export async function createFamily(scope: TestCleanupScope, site: Site, age: SiteAge, family: number): Promise<void> {
  const end = Date.now() - LAST_TRIP_AGE_MS
  const getTripTime = (trip: number) => end - Math.round((trip * HISTORY_MS) / age.trips)
  const accounts = [getFamilyAccount('Ana', family), getFamilyAccount('Rui', family)] as const
  const signInBoth = async () =>
    [await signIn(scope, site, accounts[0]), await signIn(scope, site, accounts[1])] as const
  mock.timers.enable({ apis: ['Date'], now: getTripTime(age.trips - 1) })
  try {
    for (const account of accounts) await new TestClient(scope, site).signup(account)
    let [ana, rui] = await signInBoth()
    const id = await shareListViaApi(ana, await createListViaApi(ana, FAMILY_LIST_NAME), rui, 'writer', {
      history: true
    })
    await ana.api.patch(`/lists/${id}`, { currency: 'GBP' }, IF_MATCH_ANY_OPTIONS)
    const recipeIds: string[] = []
    while (recipeIds.length < age.recipes)
      recipeIds.push((await keepRecipe(new TestList(ana, id), buildRecipe(recipeIds.length))).id)
    for (let trip = age.trips - 1; trip >= 0; trip--) {
      mock.timers.setTime(Math.max(Date.now(), getTripTime(trip)))
      if ((await ana.api.get('/account')).status !== 200 || !(await ana.isSignedIn())) [ana, rui] = await signInBoth()
      await goShopping(new TestList(ana, id), new TestList(rui, id), trip, recipeIds[trip % age.recipes] as string)
    }
  } finally {
    mock.timers.reset()
  }
}

/**
 * Returns the path of a site archive with `families` families of this age. It is kept for the day, because the oldest
 * takes minutes to build.
 */
export async function getAgedSiteArchive(age: SiteAge, families: number): Promise<string> {
  const folder = new URL('../../node_modules/.cache/carrinho/', import.meta.url).pathname
  const file = `${folder}site-${new Date().toISOString().slice(0, 10)}-${age.trips}-${families}.zip`
  if (existsSync(file)) return file
  await mkdir(folder, { recursive: true })
  await runWithCleanup(async scope => {
    const site = await startInProcessServerWithNewDb(scope, () => {}, { ...NO_LIMITS, LOG_LEVEL: 'error' })
    for (let family = 0; family < families; family++) await createFamily(scope, site, age, family)
    await runCliForBench(['dump', file], site.database.env as Record<string, string>)
  })
  return file
}
