import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { before, test } from 'node:test'
import type { FastifyInstance, RouteOptions } from 'fastify'
import { type RequestDocument, readingOf } from '../helper/api-bodies.ts'
import { serveHere } from '../helper/in-process.ts'
import { newMailbox } from '../helper/mailbox.ts'
import { startOpenIdProvider } from '../helper/openid.ts'
import {
  type Account,
  addedIn,
  Client,
  forEachEngine,
  formWith,
  Program,
  photo,
  type Reply,
  request,
  sendPicture,
  sessionCookie,
  signedIn,
  suiteScope,
  tempFolder,
  tokenFor
} from '../helper.ts'

/**
 * Each route of the site, by the least that somebody has to be. HEAD goes with GET, and what is below `/listas/:list` is at
 * `/carrinho` for one's own first list. A new route is written down here, too.
 */
const WHO_MAY = {
  anybody: `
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
    GET POST /recuperar
    GET /sem-ligacao
    GET /servidor
    GET POST /signup
    GET /static/*
    GET /whoami
    GET /worker.js`,
  'who has the link': `
    GET POST /convite/:token
    GET POST /p/:token
    POST /p/:token/marcar
    GET POST /recuperar/:token`,
  'signed in': `
    GET /.well-known/change-password
    GET /api/v1/account
    GET /api/v1/export
    POST /api/v1/import
    POST /api/v1/invitations/:token/accept
    GET POST /api/v1/lists
    GET /api/v1/removed-lists
    GET PUT /api/v1/shops
    GET PUT /api/v1/shops/items
    GET /api/v1/suggestions
    POST /apagar_artigo
    GET /conta
    GET POST /conta/apagar
    GET /conta/copia.json
    GET /conta/fotografias.zip
    POST /conta/identidade
    GET POST /conta/openid
    GET /conta/openid/entrar
    POST /conta/openid/palavra-passe
    POST /conta/password
    POST /conta/sessoes
    GET POST /conta/tokens
    POST /conta/tokens/revogar
    GET /eventos
    GET POST /listas/
    POST /listas/encher
    GET /listas/ficheiro.:type
    GET POST /listas/importar
    GET /listas/ultima
    GET /lojas
    POST /lojas/aprender
    POST /lojas/esquecer
    POST /lojas/mover
    GET /procurar
    GET /sugestoes
    POST /sugestoes/esquecer`,
  reader: `
    GET /api/v1/lists/:list
    GET /api/v1/lists/:list/changes
    GET /api/v1/lists/:list/export
    GET /api/v1/lists/:list/history
    GET /api/v1/lists/:list/items
    GET /api/v1/lists/:list/items/:item
    GET /api/v1/lists/:list/items/:item/pictures
    GET /api/v1/lists/:list/items/:item/pictures/:picture
    GET /api/v1/lists/:list/items/:item/pictures/:picture/thumbnail
    GET /api/v1/lists/:list/members
    DELETE /api/v1/lists/:list/members/:member
    GET /api/v1/lists/:list/shops
    GET /listas/:list/
    GET /listas/:list/artigo/:item
    GET /listas/:list/artigo/:item/fotografias
    GET /listas/:list/ficheiro.:type
    GET /listas/:list/fotografia/:hash
    GET /listas/:list/fotografia/:hash/pequena
    GET /listas/:list/historico
    GET /listas/:list/historico/:version
    GET /listas/:list/imprimir
    GET /listas/:list/marcados
    GET /listas/:list/opcoes
    GET /listas/:list/partilhar
    POST /listas/:list/partilhar/sair
    GET /listas/:list/texto`,
  writer: `
    POST /api/v1/lists/:list/add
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
    POST /api/v1/lists/:list/undo
    POST /listas/:list/
    POST /listas/:list/anular
    POST /listas/:list/apagar
    POST /listas/:list/artigo/:item
    POST /listas/:list/artigo/:item/fotografias
    POST /listas/:list/artigo/:item/fotografias/apagar
    GET POST /listas/:list/habituais
    POST /listas/:list/habituais/esquecer
    POST /listas/:list/historico/:version/anular
    POST /listas/:list/historico/:version/repor
    POST /listas/:list/idioma
    POST /listas/:list/limpar
    POST /listas/:list/mais
    POST /listas/:list/marcar
    GET POST /listas/:list/mover
    GET /listas/:list/novo
    POST /listas/:list/quantidade
    POST /listas/:list/sair`,
  owner: `
    DELETE PATCH /api/v1/lists/:list
    POST /api/v1/lists/:list/guest-links
    POST /api/v1/lists/:list/invitations
    POST /api/v1/lists/:list/restore
    POST /listas/:list/apagar-lista
    POST /listas/:list/guardar
    POST /listas/:list/modelo
    POST /listas/:list/nome
    POST /listas/:list/partilhar
    POST /listas/:list/partilhar/papel
    POST /listas/:list/partilhar/revogar
    POST /listas/:list/recuperar
    POST /listas/:list/repor
    POST /listas/importar/:list/anular`
}
type Least = keyof typeof WHO_MAY

interface Route {
  method: string
  url: string
  least: Least
}
const ROUTES: Route[] = Object.entries(WHO_MAY).flatMap(([least, text]) =>
  text
    .trim()
    .split(/\s*\n\s*/)
    .flatMap(line => {
      const [url = '', ...methods] = line.split(' ').reverse()
      return methods.map(method => ({ method, url, least: least as Least }))
    })
)
const nameOf = ({ method, url }: Pick<Route, 'method' | 'url'>) => `${method} ${url}`
const isRead = ({ method }: Pick<Route, 'method'>) => method === 'GET' || method === 'HEAD'
const isOfList = ({ url }: Pick<Route, 'url'>) => url.includes('/:list')
const isOfApi = ({ url }: Pick<Route, 'url'>) => url.startsWith('/api/v1')
const withHeads = ROUTES.flatMap(route => (route.method === 'GET' ? [route, { ...route, method: 'HEAD' }] : [route]))
const forMembers = withHeads.filter(({ least }) => least !== 'anybody' && least !== 'who has the link')

const ROLES = ['reader', 'writer', 'owner'] as const
type Role = (typeof ROLES)[number]

/** Of the list that is tried, and of nothing else. */
const SECRET = 'Xarope de bordo'

interface Person {
  client: Client & { account: Account }
  program: Program
}
interface Shared {
  list: string
  item: string
  picture: string
  /** The other list of a request that names two. */
  other?: string
  /** By which the list's members are named. */
  members: Map<Person, string>
}

forEachEngine('who may what', engine => {
  const scope = suiteScope()
  const registered: RouteOptions[] = []
  let site: Awaited<ReturnType<typeof serveHere>>
  let document: RequestDocument

  before(async () => {
    // Neither is asked anything: with them all routes are there.
    const [provider, mailbox] = [await startOpenIdProvider(scope), await newMailbox()]
    const note = (app: FastifyInstance) => app.addHook('onRoute', route => void registered.push(route))
    site = await serveHere(scope, note, { ...provider.env, ...mailbox.env, FILES_DIR: await tempFolder(scope) }, engine)
    document = (await request(`${site.url}/api/v1/openapi.json`)).json() as RequestDocument
  })

  const newPerson = async (): Promise<Person> => {
    const client = await signedIn(scope, site)
    return { client, program: new Program(site, await tokenFor(site, client.account.email, 'write')) }
  }

  /** A list with an item and its picture, and these people on it. */
  const share = async (owner: Person, people: [Person, 'reader' | 'writer'][]): Promise<Shared> => {
    const { program } = owner
    const { id: list } = (await program.post('/lists', { name: `Com ${SECRET}` })).json() as { id: string }
    const added = await program.post(`/lists/${list}/items`, { name: SECRET })
    const { id: item } = added.json() as { id: string }
    const { id: picture } = addedIn(await sendPicture(program, `/lists/${list}/items/${item}/pictures`, await photo()))
    for (const [person, role] of people) {
      const { url } = (await program.post(`/lists/${list}/invitations`, { role })).json() as { url: string }
      assert.equal((await person.program.post(`/invitations/${url.split('/').at(-1)}/accept`)).status, 200)
    }
    const answer = (await program.get(`/lists/${list}/members`)).json() as { members: { id: string }[] }
    const ids = answer.members.map(({ id }) => id)
    return {
      list,
      item,
      picture,
      members: new Map([owner, ...people.map(([person]) => person)].map((one, n) => [one, ids[n] ?? '']))
    }
  }

  /** What a program could send there. */
  const bodyOf = ({ method, url }: Route, { list, item, other }: Shared): string | undefined => {
    const operations = document.paths[url.replace(/:(\w+)/g, '{$1}')]
    const schema = operations?.[method.toLowerCase()]?.requestBody?.content['application/json']?.schema
    if (!schema) return undefined
    const body = readingOf(document).sample(schema) as Record<string, unknown>
    if (typeof body !== 'object') return JSON.stringify(body)
    const isOfItems = Array.isArray(body.items) && typeof body.items[0] === 'string'
    return JSON.stringify({
      ...body,
      ...('to' in body && { to: other ?? 'first' }),
      ...('from' in body && { from: other ?? list }),
      ...(isOfItems && { items: [item] })
    })
  }

  /** The fields of all forms of a list at once: a route that let the wrong person in would change something. */
  const formOf = ({ url }: Route, { list, item = '', picture = '', other }: Shared): Record<string, string> => ({
    ...{ entry: 'sal', name: 'Sal', id: item, done: item, step: `${item}:1000`, hash: picture, version: '2' },
    ...{ template: '1', role: 'reader', do: 'mover', from: other ?? list, to: other ?? 'first' },
    ...(url.endsWith('/:item') && { product_type: 'Sal', quantity: '3', local: '' })
  })

  /** Sends what the route takes. `person` is undefined for somebody who is signed out. */
  const ask = async (client: Client, person: Person | undefined, route: Route, of: Shared): Promise<Reply> => {
    const { method, url } = route
    const member = (person && of.members.get(person)) ?? '1'
    const { list, item, picture } = of
    const values: Record<string, string> = { list, item, picture, hash: picture, member, version: '2', type: 'json' }
    const path = url.replace(/:(\w+)/g, (_, name) => values[name] ?? 'nada').replace('*', 'main.css')
    if (isOfApi(route)) {
      const body = method === 'POST' && path.endsWith('/pictures') ? await photo() : bodyOf(route, of)
      const type = path.endsWith('/pictures') ? 'image/jpeg' : 'application/json'
      const headers = {
        ...(person && { authorization: `Bearer ${person.program.token}` }),
        ...(!isRead(route) && { 'content-type': type }),
        'idempotency-key': randomUUID(),
        'if-match': '*'
      }
      return request(`${site.url}${path}`, { method, headers, ...(body !== undefined && { body }) })
    }
    if (isRead(route)) {
      const { page } = client
      // As JSON, because a stream has no end.
      const headers = url === '/eventos' ? { accept: 'application/json' } : undefined
      const reply = await client.send(method, /procurar|sugestoes/.test(path) ? `${path}?q=xarope` : path, { headers })
      // Nothing is a page without a form's token.
      if (method === 'HEAD') client.page = page
      return reply
    }
    const asJson = { accept: 'application/json' }
    if (!/\/(fotografias|importar)$/.test(path)) return client.post(path, formOf(route, of), asJson)
    const { type, body } = formWith({ csrf_token: client.csrf() ?? '' }, [{ bytes: await photo() }])
    return client.send(method, path, { headers: { ...asJson, 'content-type': type }, body })
  }

  /** One of the routes signs out. */
  const askSignedIn = async (person: Person, route: Route, of: Shared): Promise<Reply> => {
    const { client } = person
    if (!client.cookies.has(sessionCookie)) {
      await client.login(client.account)
      await client.get('/conta')
    }
    return ask(client, person, route, of)
  }

  const itemsOf = async ({ program }: Person, { list }: Shared) => (await program.get(`/lists/${list}/items`)).json()

  /** All that a request could change of a list: its version, items, pictures, members and links. */
  const stateOf = async (owner: Person, shared: Shared) => [
    await itemsOf(owner, shared),
    (await owner.program.get(`/lists/${shared.list}`)).json(),
    (await owner.client.getJson(`/listas/${shared.list}/partilhar`)).json()
  ]

  test('is written down for each route, and is what the route says', () => {
    const found = registered
      .flatMap(({ method, url, config }) => [method].flat().map(one => ({ method: one, url, needs: config?.needs })))
      .filter(({ method }) => method !== 'HEAD')
    const ofFirst = found.filter(({ url }) => url.startsWith('/carrinho/'))
    const others = found.filter(one => !ofFirst.includes(one))
    assert.deepEqual(others.map(nameOf).sort(), ROUTES.map(nameOf).sort())
    for (const { method, url } of ofFirst) {
      assert.ok(
        others.some(one => nameOf(one) === `${method} ${url.replace('/carrinho', '/listas/:list')}`),
        url
      )
    }
    for (const one of others.filter(isOfList)) {
      const { least } = ROUTES.find(route => nameOf(route) === nameOf(one)) as Route
      assert.equal(one.needs ?? (isRead(one) ? 'reader' : 'writer'), least, nameOf(one))
    }
  })

  test('lets nobody in who is signed out, whatever link for guests they have or had', async t => {
    const owner = await newPerson()
    const shared = await share(owner, [])
    const linkFor = async (may: 'read' | 'write') => {
      const made = await owner.program.post(`/lists/${shared.list}/guest-links`, { may })
      const { id, url } = made.json() as { id: string; url: string }
      return { id, path: new URL(url).pathname }
    }
    const [reads, writes, revoked, ended] = [
      await linkFor('read'),
      await linkFor('write'),
      await linkFor('write'),
      await linkFor('write')
    ]
    const guests = [
      { who: 'signed out', path: undefined },
      { who: 'a guest who may see the list', path: reads.path, sees: 200, sends: 403 },
      { who: 'a guest who may change it', path: writes.path, sees: 200, sends: 303 },
      { who: 'a guest whose link was revoked', path: revoked.path, sees: 410, sends: 410 },
      { who: 'a guest whose link has ended', path: ended.path, sees: 410, sends: 410 }
    ].map(guest => ({ ...guest, client: new Client(t, site) }))
    for (const { client, path } of guests) assert.equal((await client.get(path ?? '/login')).status, 200)
    await owner.client.get(`/listas/${shared.list}/partilhar`)
    await owner.client.post(`/listas/${shared.list}/partilhar/revogar`, { id: revoked.id })
    await site.database.query(`update invitations set expires_at = 1 where id = '${ended.id}'`)

    for (const { who, client, path, sees, sends } of guests) {
      for (const route of forMembers.filter(({ method }) => path === undefined || method !== 'HEAD')) {
        const { status, headers, text } = await ask(client, undefined, route, shared)
        const isPage = isRead(route) && !isOfApi(route) && route.url !== '/eventos'
        const isRefused = isPage ? headers.location?.startsWith('/login?') : status === 401
        assert.ok(isRefused && !text.includes(SECRET), `${who}: ${nameOf(route)} is ${status}`)
      }
      if (path === undefined) continue
      const page = await client.get(path)
      assert.deepEqual([page.status, page.text.includes(SECRET)], [sees, sees === 200], who)
      assert.equal((await client.post(path, { entry: 'sal' })).status, sends, who)
    }
    const { items } = (await itemsOf(owner, shared)) as { items: { name: string }[] }
    assert.deepEqual(items.map(({ name }) => name).sort(), [SECRET, 'sal'])
  })

  test('lets anybody have what needs no account', async t => {
    const client = new Client(t, site)
    await client.get('/login')
    for (const route of withHeads.filter(({ least }) => least === 'anybody')) {
      const { status, headers } = await ask(client, undefined, route, {} as Shared)
      const isSentAway =
        status === 401 || status === 403 || headers.location?.endsWith(`next=${encodeURIComponent(route.url)}`)
      assert.ok(status < 500 && !isSentAway, `${nameOf(route)} is ${status} ${headers.location}`)
    }
  })

  for (const who of ['stranger', 'former member'] as const) {
    test(`answers a ${who} as it does where there is no such list`, async () => {
      const [owner, person] = [await newPerson(), await newPerson()]
      const shared = await share(owner, who === 'stranger' ? [] : [[person, 'writer']])
      const member = shared.members.get(person)
      if (member) assert.equal((await owner.program.delete(`/lists/${shared.list}/members/${member}`)).status, 200)
      const before = await stateOf(owner, shared)
      for (const route of forMembers) {
        const here = await askSignedIn(person, route, shared)
        assert.ok(!here.text.includes(SECRET) && !here.text.includes('.jpg'), `${nameOf(route)} shows it`)
        if (route.url === '/eventos') assert.ok(!here.text.includes(`"list":${shared.list},`))
        if (!isOfList(route)) continue
        const nowhere = await askSignedIn(person, route, { ...shared, list: '999999999' })
        assert.equal(here.status, nowhere.status, nameOf(route))
        // What has nothing to show leads on to the list, which is not there.
        if (isRead(route)) assert.ok(here.status === 404 || route.url.endsWith('/marcados'), nameOf(route))
      }
      assert.deepEqual(await stateOf(owner, shared), before)
    })
  }

  for (const who of ['stranger', 'former member', 'reader'] as const) {
    test(`lets no ${who} reach a list, its items or its pictures by way of a list of their own`, async () => {
      const [owner, person] = [await newPerson(), await newPerson()]
      const shared = await share(owner, who === 'stranger' ? [] : [[person, who === 'reader' ? who : 'writer']])
      if (who === 'former member')
        await owner.program.delete(`/lists/${shared.list}/members/${shared.members.get(person)}`)
      const before = await stateOf(owner, shared)
      const idOf = async (path: string) =>
        ((await person.program.post(path, { name: 'Sal' })).json() as { id: string }).id
      const list = await idOf('/lists')
      for (const route of ROUTES.filter(({ least }) => least === 'reader' || least === 'writer')) {
        const { status, text, headers } = await askSignedIn(person, route, { ...shared, list })
        assert.ok(status < 500 && !text.includes(SECRET) && headers['content-type'] !== 'image/jpeg', nameOf(route))
      }
      for (const route of ROUTES.filter(one => /^POST .*(:list\/(mover?|copy|fill)|encher)$/.test(nameOf(one)))) {
        const item = await idOf(`/lists/${list}/items`)
        const { status } = await askSignedIn(person, route, { ...shared, list, item, other: shared.list })
        assert.ok(status !== 400 && status < 500, `${nameOf(route)} is ${status}`)
      }
      if (who !== 'reader') assert.ok(!(await person.program.get('/export')).text.includes(SECRET))
      assert.deepEqual(await stateOf(owner, shared), before)
    })
  }

  test('tells each member of a list’s versions, by session and by token, and no guest', async () => {
    const [owner, writer, reader] = [await newPerson(), await newPerson(), await newPerson()]
    const { list } = await share(owner, [
      [writer, 'writer'],
      [reader, 'reader']
    ])
    const withToken = (token: string | undefined) =>
      request(`${site.url}/eventos`, { headers: { accept: 'application/json', authorization: `Bearer ${token}` } })
    for (const { client, program } of [owner, writer, reader]) {
      for (const { text } of [await client.getJson('/eventos'), await withToken(program.token)])
        assert.ok(text.includes(`"list":${list},`))
    }
    const { url } = (await owner.program.post(`/lists/${list}/guest-links`, {})).json() as { url: string }
    assert.equal((await withToken(url.split('/').at(-1))).status, 401)
  })

  test('lets a member take nobody else off a list', async () => {
    const [owner, writer, reader] = [await newPerson(), await newPerson(), await newPerson()]
    const { list, members } = await share(owner, [
      [writer, 'writer'],
      [reader, 'reader']
    ])
    for (const person of [writer, reader]) {
      for (const [other, id] of members) {
        if (other !== person) assert.equal((await person.program.delete(`/lists/${list}/members/${id}`)).status, 403)
      }
    }
  })

  for (const role of ROLES) {
    test(`refuses the ${role} what needs more, and nothing else`, async () => {
      const [owner, person] = [await newPerson(), await newPerson()]
      const shared = await share(owner, role === 'owner' ? [] : [[person, role]])
      const who = role === 'owner' ? owner : person
      /** What would leave nothing to ask for comes last. */
      const ends = (route: Route) =>
        [
          /^(?!GET|HEAD)/,
          /guardar$|^DELETE .*:item$/,
          /apagar-lista$|^DELETE .*:list$/,
          /partilhar\/sair$|:member$/
        ].findLastIndex(one => one.test(nameOf(route)))
      for (const route of withHeads.filter(isOfList).toSorted((a, b) => ends(a) - ends(b))) {
        const { status, text } = await askSignedIn(who, route, shared)
        if (who !== owner) assert.ok(!text.includes(owner.client.account.email), `${nameOf(route)} shows an e-mail`)
        const isAllowed = ROLES.indexOf(role) >= ROLES.indexOf(route.least as Role)
        // A page that one may not see says so in words.
        const refused = isRead(route) && !isOfApi(route) ? /^403 / : /^403 .*"not_allowed"/
        if (!isAllowed) assert.match(`${status} ${text}`, refused, nameOf(route))
        else if (isRead(route))
          assert.ok(status === 200 || route.url.endsWith('/marcados'), `${nameOf(route)} is ${status}`)
        else assert.ok(![401, 403].includes(status) && status < 500, `${nameOf(route)} is ${status}`)
      }
    })
  }

  test('is less for a program whose token only reads', async () => {
    const { client, program } = await newPerson()
    const shared = await share({ client, program }, [])
    const reads = { client, program: new Program(site, await tokenFor(site, client.account.email, 'read')) }
    for (const route of forMembers.filter(isOfApi)) {
      const { status } = await ask(client, reads, route, shared)
      assert.equal(status === 403, !isRead(route), `${nameOf(route)} is ${status}`)
    }
  })
})
