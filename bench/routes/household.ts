/** What the benchmark's activities act on. */
import { IF_MATCH_ANY_OPTIONS } from '../../test/helper/api-responses.ts'
import { TestList } from '../../test/helper/lists.ts'
import { createTestSmtpServer } from '../../test/helper/mailbox.ts'
import { startTestOpenIdProvider } from '../../test/helper/openid.ts'
import { startTestPushService } from '../../test/helper/push-service.ts'
import { startMockRecipeSite } from '../../test/helper/recipe-site.ts'
import type { TestResponse } from '../../test/helper/requests.ts'
import type { TestCleanupScope } from '../../test/helper/scope.ts'
import { FAMILY_LIST_NAME, getFamilyAccount, type Site, signIn } from './aged-site.ts'
import type { Meter } from './meter.ts'
import { LISTED_PRODUCTS } from './products.ts'
import type { Route } from './route-table.ts'

export type OutsideServices = Awaited<ReturnType<typeof startOutsideServices>>

/** Starts a mock of everything that the application contacts. With `env`, it registers all its routes. */
export async function startOutsideServices(scope: TestCleanupScope) {
  const mailbox = await createTestSmtpServer()
  await mailbox.open(scope)
  const provider = await startTestOpenIdProvider(scope)
  const push = await startTestPushService(scope)
  const recipeSite = await startMockRecipeSite(scope)
  const OUTBOUND_ALLOW = [push, recipeSite].map(({ env }) => env.OUTBOUND_ALLOW).join()
  const env = { ...mailbox.env, ...provider.env, OUTBOUND_ALLOW } as Record<string, string>
  return { mailbox, provider, push, recipeSite, env }
}

export interface Setting {
  scope: TestCleanupScope
  site: Site
  meter: Meter
  routes: readonly Route[]
  outside: OutsideServices
}

/** Ana owns the family's list, and Rui writes to it. */
export interface Household extends Setting {
  ana: TestList
  rui: TestList
}

/** Returns the body of an API response. @throws Error if the request was refused */
export async function readBody<Body = { id: string; version: number }>(request: Promise<TestResponse>): Promise<Body> {
  const { status, text } = await request
  if (status >= 400) throw new Error(`the API returned ${status}: ${text}`)
  return (text === '' ? undefined : JSON.parse(text)) as Body
}

/** Returns the number by which the forms refer to an item. */
export async function findRowId(list: TestList, name: string): Promise<string> {
  const { items } = await readBody<{ items: { id: number; tipo: string }[] }>(list.user.getJson(`${list.base}/`))
  return String(items.find(({ tipo }) => tipo === name)?.id)
}

export async function openHousehold(setting: Setting, family: number): Promise<Household> {
  const ana = await signIn(setting.scope, setting.site, getFamilyAccount('Ana', family))
  const rui = await signIn(setting.scope, setting.site, getFamilyAccount('Rui', family))
  const { lists } = await readBody<{ lists: { id: string; name: string }[] }>(ana.api.get('/lists'))
  const { id = '' } = lists.find(({ name }) => name === FAMILY_LIST_NAME) ?? {}
  return { ...setting, ana: new TestList(ana, id), rui: new TestList(rui, id) }
}

/** Leaves the same 20 items on every family's list. */
export async function resetItems({ ana }: Household): Promise<void> {
  for (const { id } of await ana.getItems())
    await readBody(ana.user.api.delete(`${ana.apiPath}/items/${id}`, IF_MATCH_ANY_OPTIONS))
  await ana.post('/add', { items: LISTED_PRODUCTS })
}
