import type { IncomingMessage, OutgoingHttpHeaders, RequestListener } from 'node:http'
import { before } from 'node:test'
import { startMockHttpServer } from './mock-http.ts'
import { createSuiteCleanupScope, type TestCleanupScope } from './scope.ts'

export interface MockRecipeSite {
  /** The variables with which a web server may contact this site. */
  env: { OUTBOUND_ALLOW: string }
  /** The requests received so far. */
  requests: IncomingMessage[]
  /** Counts the requests for one page. The tests of a browser suite run at once, and share the site. */
  countRequests(url: string): number
  /** Adds a page with its own handler, and returns its URL. */
  handle(listener: RequestListener): string
  /** Adds a page, by default as HTML with status 200, and returns its URL. */
  serve(body: string | Buffer, response?: { status?: number; headers?: OutgoingHttpHeaders }): string
  /** Adds a page with a `Recipe` that has these properties, and returns its URL. */
  serveRecipe(properties?: object): string
}

/** The properties of the default recipe. */
export const SAMPLE_RECIPE = {
  name: 'Arroz doce',
  recipeYield: '4 porções',
  recipeIngredient: ['200 g de arroz', '1 l de leite', '3 ovos']
}

export const renderJsonLdPage = (data: unknown): string =>
  `<!doctype html><title>Receitas</title><script type="application/ld+json">${JSON.stringify(data)}</script>`

/** Starts a web site on loopback. Its unknown paths return 404. */
export async function startMockRecipeSite(scope: TestCleanupScope): Promise<MockRecipeSite> {
  const listeners = new Map<string, RequestListener>()
  const { host } = await startMockHttpServer(scope, (request, response) => {
    site.requests.push(request)
    const listener = listeners.get(request.url?.split('?', 1)[0] ?? '')
    if (listener) listener(request, response)
    else response.writeHead(404).end()
  })
  const site: MockRecipeSite = {
    env: { OUTBOUND_ALLOW: host },
    requests: [],
    countRequests: url => site.requests.filter(request => request.url === new URL(url).pathname).length,
    handle(listener) {
      const path = `/receita-${listeners.size + 1}`
      listeners.set(path, listener)
      return `http://${host}${path}`
    },
    serve: (body, { status = 200, headers } = {}) =>
      site.handle((_request, response) => {
        response.writeHead(status, { 'content-type': 'text/html', ...headers }).end(body)
      }),
    serveRecipe: properties =>
      site.serve(
        renderJsonLdPage({ '@context': 'https://schema.org', '@type': 'Recipe', ...SAMPLE_RECIPE, ...properties })
      )
  }
  return site
}

/** Starts a site before a suite's tests, and adds its variables to `env`. Call it before the web server is set up. */
export function setUpSuiteRecipeSite(env: object): MockRecipeSite {
  const scope = createSuiteCleanupScope()
  const site = {} as MockRecipeSite
  before(async () => {
    Object.assign(site, await startMockRecipeSite(scope))
    Object.assign(env, site.env)
  })
  return site
}
