/** Calls the routes that need no more than their parameters, so that a new page is measured without further code. */
import { parsePictureUploadResponse, uploadPictureViaApi } from '../../test/helper/api-pictures.ts'
import { TestTaskApp } from '../../test/helper/caldav.ts'
import { ENGLISH, getRecipes } from '../../test/helper/recipes.ts'
import { sendTestRequest } from '../../test/helper/requests.ts'
import { createShareTokenViaApi } from '../../test/helper/sharing.ts'
import { generateTestJpeg } from '../../test/helper/uploads.ts'
import { findRowId, type Household, readBody } from './household.ts'
import { buildRecipe, LISTED_PRODUCTS } from './products.ts'
import { fillRouteParameters, formatRoute, type Route } from './route-table.ts'
import { Tab } from './tab.ts'

/** Queries by the end of a route. Each but the first gets its own row. */
const QUERIES: Record<string, string[]> = {
  procurar: ['?q=egg', '?q=e'],
  sugestoes: ['?q=ch', '?q=', '?q=zzz'],
  suggestions: ['?q=ch', ''],
  habituais: ['', '?q=ch', '?loja=Lidl'],
  'listas/:list/': ['', '?loja=Lidl'],
  changes: ['?since=0'],
  historico: ['', '?q=egg'],
  export: ['?format=csv'],
  'shops/items': ['?shop=Lidl']
}
const ACCEPT: Record<string, string> = {
  'GET /eventos': 'application/json',
  'GET /p/:token/eventos': 'text/event-stream',
  'GET /listas/:list/sugestoes': 'application/json'
}
/** An activity in accounts.ts requests these, at the moment when they work. */
const IS_STEP_OF_LOGIN = /openid\/|^\/login\/openid|^\/recuperar\/|^\/convite/
const IS_CALDAV = /^\/dav\/|caldav$/

async function prepareParameters({ ana }: Household): Promise<Record<string, string>> {
  const { api } = ana.user
  const { id: item, name, version } = await ana.getItem(LISTED_PRODUCTS[1]?.name as string)
  const upload = await uploadPictureViaApi(api, `${ana.apiPath}/items/${item}/pictures`, await generateTestJpeg())
  const picture = parsePictureUploadResponse(upload).id
  return {
    ':list': ana.id,
    ':item': item,
    rowId: await findRowId(ana, name),
    ':version': String(version),
    ':picture': picture,
    ':hash': picture,
    ':recipe': (await getRecipes(ana)).find(({ title }) => title === buildRecipe(0).title)?.id as string,
    ':type': 'csv',
    ':token': await createShareTokenViaApi(ana.user, ana.id, { may: 'read', days: 1 }, 'guest-links'),
    '*': /\/static\/([\w.]+)/.exec(await ana.getPage())?.[1] as string
  }
}

function get({ ana: { user } }: Household, route: Route, path: string) {
  // A forwarded request for the metrics would need a token.
  if (path === '/metrics') return sendTestRequest(user.url + path)
  const accept = ACCEPT[formatRoute(route)]
  if (path.startsWith('/api/v1/')) return user.get(path, { ...ENGLISH, authorization: `Bearer ${user.api.token}` })
  return user.get(path, { ...ENGLISH, ...(accept && { accept }) })
}

export async function readEveryPage(household: Household): Promise<void> {
  const parameters = await prepareParameters(household)
  const pageParameters = { ...parameters, ':item': parameters.rowId as string }
  for (const route of household.routes) {
    if (route.method !== 'GET' || IS_CALDAV.test(route.url) || IS_STEP_OF_LOGIN.test(route.url)) continue
    const [, queries = ['']] = Object.entries(QUERIES).find(([end]) => route.url.endsWith(`/${end}`)) ?? []
    for (const [index, query] of queries.entries()) {
      const path = fillRouteParameters(route, route.url.startsWith('/api/') ? parameters : pageParameters) + query
      const send = () => get(household, route, path)
      const { status } = await (index === 0
        ? send()
        : household.meter.asVariant(formatRoute(route), query || '?', send))
      if (status >= 400) throw new Error(`GET ${path} returned ${status}`)
    }
  }
}

/** The same pages, where they take another path through the code. */
export async function readSpecialCases({ ana, meter }: Household): Promise<void> {
  const tab = new Tab(ana.user, ana.base)
  await meter.asVariant('GET /listas/:list/historico/:version', 'as it first was', () => tab.open('historico/2'))
  await meter.asVariant('GET /listas/:list/', 'a private list', () => tab.open('/carrinho/'))
  await meter.asVariant('GET /listas/:list/habituais', 'a private list', () => tab.open('/carrinho/habituais'))
  await meter.asVariant('GET /listas/:list/sugestoes', 'a private list', () =>
    ana.user.getJson('/carrinho/sugestoes?q=ch')
  )
  const since = await ana.add('saffron')
  await meter.asVariant('GET /api/v1/lists/:list/changes', 'one change', () =>
    readBody(ana.user.api.get(`${ana.apiPath}/changes?since=${since - 1}`))
  )
}

const PROPERTY_UPDATE =
  '<propertyupdate xmlns="DAV:"><set><prop><displayname>Home</displayname></prop></set></propertyupdate>'

/** Calls CalDAV's routes without a body. Most of them only describe a resource, or refuse. */
export async function probeCalDav({ ana, routes }: Household): Promise<void> {
  const app = new TestTaskApp(ana)
  await app.sync()
  const parameters = { ':list': ana.id, '*': [...app.cache.keys()][0]?.split('/').at(-1) as string }
  for (const route of routes) {
    const { method, url } = route
    const isCalDav = IS_CALDAV.test(url) || method === 'OPTIONS' || method === 'PROPFIND'
    const isSentByApp = /^(PUT|DELETE) .*\*$|^REPORT .*:list/.test(formatRoute(route))
    if (!isCalDav || isSentByApp) continue
    const body = method === 'PROPPATCH' ? PROPERTY_UPDATE : ''
    const { status } = await app.send(method, fillRouteParameters(route, parameters), body, { depth: '1' })
    if (status >= 500) throw new Error(`${formatRoute(route)} returned ${status}`)
  }
}
