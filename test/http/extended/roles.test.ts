import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { before, test } from 'node:test'
import type { FastifyInstance, RouteOptions } from 'fastify'
import { createSampleBodyGenerator, type OpenApiSpecForRequests } from '../../helper/api-bodies.ts'
import { startInProcessServerWithNewDb } from '../../helper/in-process.ts'
import { createTestSmtpServer } from '../../helper/mailbox.ts'
import { startTestOpenIdProvider } from '../../helper/openid.ts'
import {
  buildMultipartForm,
  createSuiteCleanupScope,
  createTempFolder,
  createTestApiToken,
  createTestUser,
  forEachEngine,
  generateTestJpeg,
  parsePictureUploadResponse,
  SESSION_COOKIE_NAME,
  sendTestRequest,
  TestClient,
  type TestResponse,
  type TestUser,
  uploadPictureViaApi
} from '../../helper.ts'

/**
 * Every route of the site, by the lowest access level that it requires. GET implies HEAD, and the routes below
 * `/listas/:list` also exist below `/carrinho` for the user's own first list. Add every new route here.
 */
const ROUTES_BY_ACCESS = {
  public: `
    GET /
    GET /api
    GET /api/v1/openapi.json
    GET /cluster
    GET /health
    GET /health/database
    GET /health/live
    GET /health/ready
    POST /idioma
    GET POST /login
    GET /login/openid
    GET /login/openid/callback
    GET POST /login/openid/email
    GET POST /login/openid/join
    GET POST /logout
    GET /metrics
    POST /peers/hint
    GET /receber
    GET POST /recuperar
    GET /sem-ligacao
    GET /servidor
    GET POST /signup
    GET /static/*
    GET /whoami
    GET /worker.js`,
  'link holder': `
    GET POST /convite/:token
    GET POST /p/:token
    GET /p/:token/eventos
    POST /p/:token/anular
    POST /p/:token/mais
    POST /p/:token/marcar
    GET POST /recuperar/:token`,
  'signed in': `
    GET /.well-known/change-password
    GET /api/v1/account
    GET /api/v1/export
    POST /api/v1/import
    POST /api/v1/invitations/:token/accept
    GET POST /api/v1/lists
    GET /api/v1/push
    POST /api/v1/push/subscriptions
    DELETE /api/v1/push/subscriptions/:id
    POST /api/v1/recipes/read
    GET /api/v1/removed-lists
    GET PUT /api/v1/shops
    GET PUT /api/v1/shops/items
    GET /api/v1/suggestions
    POST /apagar_artigo
    GET /conta
    GET POST /conta/apagar
    GET /conta/copia.json
    GET POST /conta/desligar
    GET /conta/fotografias.zip
    POST /conta/identidade
    GET POST /conta/ligar
    GET POST /conta/openid
    GET /conta/openid/entrar
    POST /conta/openid/palavra-passe
    POST /conta/password
    POST /conta/sessoes
    GET POST /conta/tokens
    POST /conta/tokens/revogar
    POST /convites/aceitar
    POST /convites/recusar
    GET /eventos
    GET POST /listas/
    POST /listas/encher
    GET /listas/ficheiro.:type
    GET POST /listas/importar
    GET /listas/ultima
    GET /notificacoes/chave
    POST /notificacoes/desligar
    POST /notificacoes/ligar
    GET /procurar`,
  reader: `
    GET /api/v1/lists/:list
    GET /api/v1/lists/:list/changes
    GET /api/v1/lists/:list/aisles
    GET /api/v1/lists/:list/export
    GET /api/v1/lists/:list/history
    GET /api/v1/lists/:list/items
    GET /api/v1/lists/:list/items/:item
    GET /api/v1/lists/:list/items/:item/pictures
    GET /api/v1/lists/:list/items/:item/pictures/:picture
    GET /api/v1/lists/:list/items/:item/pictures/:picture/thumbnail
    GET /api/v1/lists/:list/members
    DELETE /api/v1/lists/:list/members/:member
    GET /api/v1/lists/:list/recipes
    GET /api/v1/lists/:list/dishes
    GET /api/v1/lists/:list/shops
    GET /api/v1/lists/:list/suggestions
    GET /api/v1/lists/:list/trips
    GET /listas/:list/
    GET /listas/:list/artigo/:item
    GET /listas/:list/artigo/:item/fotografias
    GET /listas/:list/corredores
    GET /listas/:list/ficheiro.:type
    GET /listas/:list/fotografia/:hash
    GET /listas/:list/fotografia/:hash/pequena
    GET /listas/:list/compras
    GET /listas/:list/historico
    GET /listas/:list/historico/:version
    GET /listas/:list/imprimir
    POST /listas/:list/lojas/aprender
    POST /listas/:list/lojas/esquecer
    POST /listas/:list/lojas/mover
    GET /listas/:list/marcados
    GET POST /listas/:list/notificacoes
    GET /listas/:list/opcoes
    GET /listas/:list/partilhar
    POST /listas/:list/partilhar/sair
    GET /listas/:list/receitas
    GET /listas/:list/receitas/:recipe
    GET /listas/:list/texto`,
  writer: `
    POST /api/v1/lists/:list/add
    POST /api/v1/lists/:list/aisles
    DELETE PATCH /api/v1/lists/:list/aisles/:id
    PUT /api/v1/lists/:list/aisles/order
    POST /api/v1/lists/:list/announcements
    POST /api/v1/lists/:list/changes/:version/undo
    POST /api/v1/lists/:list/clear
    POST /api/v1/lists/:list/copy
    POST /api/v1/lists/:list/fill
    POST /api/v1/lists/:list/items
    DELETE PATCH /api/v1/lists/:list/items/:item
    POST /api/v1/lists/:list/items/:item/adjust
    POST /api/v1/lists/:list/items/:item/pictures
    DELETE /api/v1/lists/:list/items/:item/pictures/:picture
    POST /api/v1/lists/:list/move
    POST /api/v1/lists/:list/recipes
    DELETE /api/v1/lists/:list/recipes/:id
    POST /api/v1/lists/:list/undo
    POST /listas/:list/
    POST /listas/:list/anular
    POST /listas/:list/apagar
    POST /listas/:list/artigo/:item
    POST /listas/:list/artigo/:item/fotografias
    POST /listas/:list/artigo/:item/fotografias/apagar
    POST /listas/:list/avisar
    POST /listas/:list/corredores/anular
    POST /listas/:list/corredores/apagar
    POST /listas/:list/corredores/esquecer
    POST /listas/:list/corredores/loja
    POST /listas/:list/corredores/mover
    POST /listas/:list/corredores/nome
    GET POST /listas/:list/habituais
    POST /listas/:list/habituais/anular
    POST /listas/:list/habituais/esquecer
    POST /listas/:list/habituais/repetir
    POST /listas/:list/compras/apagar
    POST /listas/:list/compras/pago
    PATCH /api/v1/lists/:list/trips/:trip
    POST /listas/:list/historico/:version/anular
    POST /listas/:list/historico/:version/repor
    POST /listas/:list/juntar
    POST /listas/:list/limpar
    POST /listas/:list/mais
    POST /listas/:list/marcar
    GET POST /listas/:list/mover
    GET /listas/:list/novo
    POST /listas/:list/preco
    POST /listas/:list/quando
    POST /listas/:list/quantidade
    POST /listas/:list/rever
    POST /listas/:list/receita
    POST /listas/:list/receitas/abrir
    POST /listas/:list/receitas/adicionar
    POST /listas/:list/receitas/anular
    GET POST /listas/:list/receitas/nova
    POST /listas/:list/receitas/rever
    POST /listas/:list/receitas/:recipe/apagar
    GET POST /listas/:list/receitas/:recipe/editar
    GET /listas/:list/sugestoes
    POST /listas/:list/retirar-receita
    POST /listas/:list/cozinhado
    POST /listas/:list/substituir-receita
    POST /listas/:list/so-aqui
    POST /listas/:list/tornar-loja`,
  owner: `
    DELETE PATCH /api/v1/lists/:list
    POST /api/v1/lists/:list/guest-links
    POST /api/v1/lists/:list/invitations
    POST /api/v1/lists/:list/restore
    POST /listas/:list/apagar-lista
    POST /listas/:list/corredores
    POST /listas/:list/moeda
    POST /listas/:list/guardar
    POST /listas/:list/modelo
    POST /listas/:list/nome
    POST /listas/:list/partilhar
    POST /listas/:list/partilhar/convidar
    GET /listas/:list/partilhar/entregar
    POST /listas/:list/partilhar/historico
    POST /listas/:list/partilhar/papel
    POST /listas/:list/partilhar/retirar
    POST /listas/:list/partilhar/revogar
    POST /listas/:list/recuperar
    POST /listas/:list/repor
    POST /listas/importar/:list/anular`
}
type AccessLevel = keyof typeof ROUTES_BY_ACCESS

interface Route {
  method: string
  url: string
  access: AccessLevel
}
const ROUTES: Route[] = Object.entries(ROUTES_BY_ACCESS).flatMap(([least, text]) =>
  text
    .trim()
    .split(/\s*\n\s*/)
    .flatMap(line => {
      const [url = '', ...methods] = line.split(' ').reverse()
      return methods.map(method => ({ method, url, access: least as AccessLevel }))
    })
)
const formatRoute = ({ method, url }: Pick<Route, 'method' | 'url'>) => `${method} ${url}`
const isRead = ({ method }: Pick<Route, 'method'>) => method === 'GET' || method === 'HEAD'
const isListRoute = ({ url }: Pick<Route, 'url'>) => url.includes('/:list')
const isApiRoute = ({ url }: Pick<Route, 'url'>) => url.startsWith('/api/v1')
/** These have their own authentication and errors. test/http/caldav/access.test.ts covers them. */
const isCalDavRoute = (route: Pick<Route, 'method' | 'url'>) =>
  / \/(dav\/|\.well-known\/caldav)|^(OPTIONS|PROPFIND) \/$/.test(formatRoute(route))
const routesWithHead = ROUTES.flatMap(route =>
  route.method === 'GET' ? [route, { ...route, method: 'HEAD' }] : [route]
)
const authenticatedRoutes = routesWithHead.filter(({ access }) => access !== 'public' && access !== 'link holder')

const ROLES = ['reader', 'writer', 'owner'] as const
type Role = (typeof ROLES)[number]

/** Text that occurs only in the list under test, so that leaks can be detected. */
const SECRET = 'Xarope de bordo'

interface SharedList {
  list: string
  item: string
  picture: string
  recipe?: string
  /** The second list, for requests that name two. */
  other?: string
  /** Each member's id in the list. */
  members: Map<TestUser, string>
}

forEachEngine('authorisation of every route', engine => {
  const scope = createSuiteCleanupScope()
  const registered: RouteOptions[] = []
  let site: Awaited<ReturnType<typeof startInProcessServerWithNewDb>>
  let document: OpenApiSpecForRequests

  before(async () => {
    // Neither is ever contacted. They are configured so that all routes get registered.
    const [provider, mailbox] = [await startTestOpenIdProvider(scope), await createTestSmtpServer()]
    const recordRoutes = (app: FastifyInstance) => app.addHook('onRoute', route => void registered.push(route))
    site = await startInProcessServerWithNewDb(
      scope,
      recordRoutes,
      { ...provider.env, ...mailbox.env, FILES_DIR: await createTempFolder(scope) },
      engine
    )
    document = (await sendTestRequest(`${site.url}/api/v1/openapi.json`)).json() as OpenApiSpecForRequests
  })

  const createUser = () => createTestUser(scope, { database: site.database, server: site })

  /** Creates a list with one item and its picture, and adds these members. */
  const createSharedList = async (
    owner: TestUser,
    invitees: [TestUser, 'reader' | 'writer'][]
  ): Promise<SharedList> => {
    const { api } = owner
    const { id: list } = (await api.post('/lists', { name: `Com ${SECRET}` })).json() as { id: string }
    const added = await api.post(`/lists/${list}/items`, { name: SECRET })
    const { id: item } = added.json() as { id: string }
    const { id: picture } = parsePictureUploadResponse(
      await uploadPictureViaApi(api, `/lists/${list}/items/${item}/pictures`, await generateTestJpeg())
    )
    const kept = await api.post(`/lists/${list}/recipes`, { title: SECRET, ingredients: [SECRET] })
    for (const [user, role] of invitees) {
      const { url } = (await api.post(`/lists/${list}/invitations`, { role, history: true })).json() as { url: string }
      assert.equal((await user.api.post(`/invitations/${url.split('/').at(-1)}/accept`)).status, 200)
    }
    const body = (await api.get(`/lists/${list}/members`)).json() as { members: { id: string }[] }
    const ids = body.members.map(({ id }) => id)
    return {
      list,
      item,
      picture,
      recipe: (kept.json() as { id: string }).id,
      members: new Map([owner, ...invitees.map(([user]) => user)].map((member, n) => [member, ids[n] ?? '']))
    }
  }

  /** Builds a valid JSON body for an API route from its OpenAPI schema. */
  const buildApiBody = ({ method, url }: Route, { list, item, other }: SharedList): string | undefined => {
    const operations = document.paths[url.replace(/:(\w+)/g, '{$1}')]
    const schema = operations?.[method.toLowerCase()]?.requestBody?.content['application/json']?.schema
    if (!schema) return undefined
    const body = createSampleBodyGenerator(document).sample(schema) as Record<string, unknown>
    if (typeof body !== 'object') return JSON.stringify(body)
    const hasItemIds = Array.isArray(body.items) && typeof body.items[0] === 'string'
    return JSON.stringify({
      ...body,
      ...('to' in body && { to: other ?? 'first' }),
      ...('from' in body && { from: other ?? list }),
      ...(hasItemIds && { items: [item] })
    })
  }

  /**
   * Builds the fields of all list forms at once, so that a route with a missing access check would change something.
   */
  const buildForm = ({ url }: Route, { list, item = '', picture = '', other }: SharedList): Record<string, string> => ({
    entry: 'sal',
    name: 'Sal',
    id: item,
    done: item,
    step: `${item}:1000`,
    hash: picture,
    version: '2',
    template: '1',
    aisles: '0',
    until: '2',
    role: 'reader',
    do: 'mover',
    from: other ?? list,
    to: other ?? 'first',
    ...(url.endsWith('/:item') && { product_type: 'Sal', quantity: '3', local: '' })
  })

  /** Sends a valid request to the route. `user` is undefined for an anonymous client. */
  const callRoute = async (
    client: TestClient,
    user: TestUser | undefined,
    route: Route,
    shared: SharedList
  ): Promise<TestResponse> => {
    const { method, url } = route
    const member = (user && shared.members.get(user)) ?? '1'
    const { list, item, picture, recipe = 'nada' } = shared
    const values: Record<string, string> = {
      list,
      item,
      picture,
      recipe,
      hash: picture,
      member,
      version: '2',
      type: 'json'
    }
    const path = url.replace(/:(\w+)/g, (_, name) => values[name] ?? 'nada').replace('*', 'main.css')
    if (isApiRoute(route)) {
      const body =
        method === 'POST' && path.endsWith('/pictures') ? await generateTestJpeg() : buildApiBody(route, shared)
      const type = path.endsWith('/pictures') ? 'image/jpeg' : 'application/json'
      const headers = {
        ...(user && { authorization: `Bearer ${user.api.token}` }),
        ...(!isRead(route) && { 'content-type': type }),
        'idempotency-key': randomUUID(),
        'if-match': '*'
      }
      return sendTestRequest(`${site.url}${path}`, { method, headers, ...(body !== undefined && { body }) })
    }
    if (isRead(route)) {
      const { page } = client
      // Request JSON, because the event stream never ends.
      const headers = url === '/eventos' ? { accept: 'application/json' } : undefined
      const response = await client.send(method, /procurar|sugestoes/.test(path) ? `${path}?q=xarope` : path, {
        headers
      })
      // A HEAD response has no body, so keep the previous page and its CSRF token.
      if (method === 'HEAD') client.page = page
      return response
    }
    const asJson = { accept: 'application/json' }
    if (!/\/(fotografias|importar)$/.test(path)) return client.post(path, buildForm(route, shared), asJson)
    const { type, body } = buildMultipartForm({ csrf_token: client.csrf() ?? '' }, [
      { bytes: await generateTestJpeg() }
    ])
    return client.send(method, path, { headers: { ...asJson, 'content-type': type }, body })
  }

  /** Calls the route as this user, and logs in again first if an earlier route has logged out. */
  const callRouteAs = async (user: TestUser, route: Route, shared: SharedList): Promise<TestResponse> => {
    if (!user.cookies.has(SESSION_COOKIE_NAME)) {
      await user.login(user.account)
      await user.get('/conta')
    }
    return callRoute(user, user, route, shared)
  }

  const getItems = async ({ api }: TestUser, { list }: SharedList) => (await api.get(`/lists/${list}/items`)).json()

  /** Returns everything that a request could change in a list: its version, items, pictures, members and links. */
  const snapshot = async (owner: TestUser, shared: SharedList) => [
    await getItems(owner, shared),
    (await owner.api.get(`/lists/${shared.list}`)).json(),
    (await owner.getJson(`/listas/${shared.list}/partilhar`)).json()
  ]

  test('the access table lists every registered route, and matches each list route’s declared role', () => {
    const routes = registered
      .flatMap(({ method, url, config }) =>
        [method].flat().map(name => ({ method: name, url, needs: config?.requiredRole }))
      )
      .filter(route => route.method !== 'HEAD' && !isCalDavRoute(route))
    const firstListRoutes = routes.filter(({ url }) => url.startsWith('/carrinho/'))
    const others = routes.filter(candidate => !firstListRoutes.includes(candidate))
    assert.deepEqual(others.map(formatRoute).sort(), ROUTES.map(formatRoute).sort())
    for (const { method, url } of firstListRoutes) {
      assert.ok(
        others.some(candidate => formatRoute(candidate) === `${method} ${url.replace('/carrinho', '/listas/:list')}`),
        url
      )
    }
    for (const candidate of others.filter(isListRoute)) {
      const { access } = ROUTES.find(route => formatRoute(route) === formatRoute(candidate)) as Route
      assert.equal(candidate.needs ?? (isRead(candidate) ? 'reader' : 'writer'), access, formatRoute(candidate))
    }
  })

  test('authenticated routes reject anonymous clients, also with a valid, revoked or expired guest link', async t => {
    const owner = await createUser()
    const shared = await createSharedList(owner, [])
    const createGuestLink = async (may: 'read' | 'write') => {
      const created = await owner.api.post(`/lists/${shared.list}/guest-links`, { may })
      const { id, url } = created.json() as { id: string; url: string }
      return { id, path: new URL(url).pathname }
    }
    const [readLink, writeLink, revoked, expired] = [
      await createGuestLink('read'),
      await createGuestLink('write'),
      await createGuestLink('write'),
      await createGuestLink('write')
    ]
    const guests = [
      { label: 'signed out', path: undefined },
      { label: 'a guest with a read-only link', path: readLink.path, getStatus: 200, postStatus: 403 },
      { label: 'a guest with a writable link', path: writeLink.path, getStatus: 200, postStatus: 303 },
      { label: 'a guest whose link was revoked', path: revoked.path, getStatus: 410, postStatus: 410 },
      { label: 'a guest whose link has expired', path: expired.path, getStatus: 410, postStatus: 410 }
    ].map(guest => ({ ...guest, client: new TestClient(t, site) }))
    for (const { client, path } of guests) assert.equal((await client.get(path ?? '/login')).status, 200)
    await owner.get(`/listas/${shared.list}/partilhar`)
    await owner.post(`/listas/${shared.list}/partilhar/revogar`, { id: revoked.id })
    await site.database.query(`update invitations set expires_at = 1 where id = '${expired.id}'`)

    for (const { label, client, path, getStatus, postStatus } of guests) {
      for (const route of authenticatedRoutes.filter(({ method }) => path === undefined || method !== 'HEAD')) {
        const { status, headers, text } = await callRoute(client, undefined, route, shared)
        const isPage = isRead(route) && !isApiRoute(route) && route.url !== '/eventos'
        const isRejected = isPage ? headers.location?.startsWith('/login?') : status === 401
        assert.ok(isRejected && !text.includes(SECRET), `${label}: ${formatRoute(route)} returned ${status}`)
      }
      if (path === undefined) continue
      const page = await client.get(path)
      assert.deepEqual([page.status, page.text.includes(SECRET)], [getStatus, getStatus === 200], label)
      const stream = await sendTestRequest(`${site.url}${path}/eventos`, { method: 'HEAD' })
      assert.equal(stream.status, getStatus, label)
      assert.equal((await client.post(path, { entry: 'sal' })).status, postStatus, label)
    }
    const { items } = (await getItems(owner, shared)) as { items: { name: string }[] }
    assert.deepEqual(items.map(({ name }) => name).sort(), [SECRET, 'sal'])
  })

  test('public routes are open to anonymous clients', async t => {
    const client = new TestClient(t, site)
    await client.get('/login')
    for (const route of routesWithHead.filter(({ access }) => access === 'public')) {
      const { status, headers } = await callRoute(client, undefined, route, {} as SharedList)
      const isDenied =
        status === 401 || status === 403 || headers.location?.endsWith(`next=${encodeURIComponent(route.url)}`)
      // The test client's requests count as forwarded, for which the metrics need a token.
      if (route.url === '/metrics') assert.equal(status, 403)
      else assert.ok(status < 500 && !isDenied, `${formatRoute(route)} returned ${status} ${headers.location}`)
    }
  })

  for (const caller of ['non-member', 'former member'] as const) {
    test(`a ${caller} gets the same status as for an unknown list, and neither sees nor changes anything`, async () => {
      const [owner, user] = [await createUser(), await createUser()]
      const shared = await createSharedList(owner, caller === 'non-member' ? [] : [[user, 'writer']])
      const member = shared.members.get(user)
      if (member) assert.equal((await owner.api.delete(`/lists/${shared.list}/members/${member}`)).status, 200)
      const before = await snapshot(owner, shared)
      for (const route of authenticatedRoutes) {
        const response = await callRouteAs(user, route, shared)
        assert.ok(
          !response.text.includes(SECRET) && !response.text.includes('.jpg'),
          `${formatRoute(route)} leaks the list`
        )
        if (route.url === '/eventos') assert.ok(!response.text.includes(`"list":${shared.list},`))
        if (!isListRoute(route)) continue
        const unknownListResponse = await callRouteAs(user, route, { ...shared, list: '999999999' })
        assert.equal(response.status, unknownListResponse.status, formatRoute(route))
        assert.ok(response.status >= 300, `${formatRoute(route)} reports success`)
        // With nothing to show, /marcados redirects to the list, which then returns 404.
        if (isRead(route)) assert.ok(response.status === 404 || route.url.endsWith('/marcados'), formatRoute(route))
      }
      assert.deepEqual(await snapshot(owner, shared), before)
    })
  }

  for (const caller of ['non-member', 'former member', 'reader'] as const) {
    test(`a ${caller} cannot reach a list, its items or its pictures through a list of their own`, async () => {
      const [owner, user] = [await createUser(), await createUser()]
      const shared = await createSharedList(
        owner,
        caller === 'non-member' ? [] : [[user, caller === 'reader' ? caller : 'writer']]
      )
      if (caller === 'former member')
        await owner.api.delete(`/lists/${shared.list}/members/${shared.members.get(user)}`)
      const before = await snapshot(owner, shared)
      const createAt = async (path: string) =>
        ((await user.api.post(path, { name: 'Sal' })).json() as { id: string }).id
      const list = await createAt('/lists')
      for (const route of ROUTES.filter(({ access }) => access === 'reader' || access === 'writer')) {
        const { status, text, headers } = await callRouteAs(user, route, { ...shared, list })
        assert.ok(
          status < 500 && !text.includes(SECRET) && headers['content-type'] !== 'image/jpeg',
          formatRoute(route)
        )
      }
      for (const route of ROUTES.filter(candidate =>
        /^POST .*(:list\/(mover?|copy|fill)|encher)$/.test(formatRoute(candidate))
      )) {
        const item = await createAt(`/lists/${list}/items`)
        const { status } = await callRouteAs(user, route, { ...shared, list, item, other: shared.list })
        assert.ok(status !== 400 && status < 500, `${formatRoute(route)} returned ${status}`)
      }
      if (caller !== 'reader') assert.ok(!(await user.api.get('/export')).text.includes(SECRET))
      assert.deepEqual(await snapshot(owner, shared), before)
    })
  }

  test('/eventos reports a list’s version to every member, by session and by token, and rejects a guest token', async () => {
    const [owner, writer, reader] = [await createUser(), await createUser(), await createUser()]
    const { list } = await createSharedList(owner, [
      [writer, 'writer'],
      [reader, 'reader']
    ])
    const getEventsWithToken = (token: string | undefined) =>
      sendTestRequest(`${site.url}/eventos`, {
        headers: { accept: 'application/json', authorization: `Bearer ${token}` }
      })
    for (const user of [owner, writer, reader]) {
      for (const { text } of [await user.getJson('/eventos'), await getEventsWithToken(user.api.token)])
        assert.ok(text.includes(`"list":${list},`))
    }
    const { url } = (await owner.api.post(`/lists/${list}/guest-links`, {})).json() as { url: string }
    assert.equal((await getEventsWithToken(url.split('/').at(-1))).status, 401)
  })

  test('an editor or viewer cannot remove other members', async () => {
    const [owner, writer, reader] = [await createUser(), await createUser(), await createUser()]
    const { list, members } = await createSharedList(owner, [
      [writer, 'writer'],
      [reader, 'reader']
    ])
    for (const user of [writer, reader]) {
      for (const [other, id] of members) {
        if (other !== user) assert.equal((await user.api.delete(`/lists/${list}/members/${id}`)).status, 403)
      }
    }
  })

  for (const role of ROLES) {
    test(`the ${role} gets 403 for exactly the routes that require a higher role`, async () => {
      const [owner, user] = [await createUser(), await createUser()]
      const shared = await createSharedList(owner, role === 'owner' ? [] : [[user, role]])
      const actor = role === 'owner' ? owner : user
      /** Sorts destructive routes last, as they leave nothing for the others to request. */
      const destructiveness = (route: Route) =>
        [
          /^(?!GET|HEAD)/,
          /guardar$|^DELETE .*:item$/,
          /apagar-lista$|^DELETE .*:list$/,
          /partilhar\/sair$|:member$/
        ].findLastIndex(pattern => pattern.test(formatRoute(route)))
      for (const route of routesWithHead
        .filter(isListRoute)
        .toSorted((a, b) => destructiveness(a) - destructiveness(b))) {
        const { status, text } = await callRouteAs(actor, route, shared)
        if (actor !== owner) assert.ok(!text.includes(owner.account.email), `${formatRoute(route)} shows an e-mail`)
        const isAllowed = ROLES.indexOf(role) >= ROLES.indexOf(route.access as Role)
        // A forbidden page is HTML, without an error code.
        const forbidden = isRead(route) && !isApiRoute(route) ? /^403 / : /^403 .*"not_allowed"/
        if (!isAllowed) assert.match(`${status} ${text}`, forbidden, formatRoute(route))
        // As a page, /sugestoes redirects to the regulars. Without a member, /entregar redirects too.
        else if (/\/(sugestoes|entregar)$/.test(route.url)) assert.equal(status, 302, formatRoute(route))
        else if (isRead(route))
          assert.ok(status === 200 || route.url.endsWith('/marcados'), `${formatRoute(route)} returned ${status}`)
        else assert.ok(![401, 403].includes(status) && status < 500, `${formatRoute(route)} returned ${status}`)
      }
    })
  }

  test('a read-only token gets 403 for exactly the API routes that write', async () => {
    const user = await createUser()
    const shared = await createSharedList(user, [])
    user.api.token = await createTestApiToken(site, user.account.email, 'read')
    for (const route of authenticatedRoutes.filter(isApiRoute)) {
      const { status } = await callRoute(user, user, route, shared)
      assert.equal(status === 403, !isRead(route), `${formatRoute(route)} returned ${status}`)
    }
  })
})
