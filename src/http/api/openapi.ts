import swagger from '@fastify/swagger'
import type { FastifyInstance } from 'fastify'

const API_DESCRIPTION = `Lists, their items and their history, as on the web pages.

**Tokens.** \`Authorization: Bearer carrinho_…\`, created on the account page or with \`carrinho token add\`. Scope \`read\` may
only GET; scope \`write\` may use every method. No cookie is set or read.

**Writes** carry \`Idempotency-Key\`: a key that the client chooses. A request that is retried with the same key is
applied only once and gets the same response, even if its resource has since been deleted. A different request with that key
gets 422. While the first request is in progress, a retry waits for up to two seconds, and then gets 409 \`in_progress\` with
\`Retry-After\`. A rejected request does not use up its key. Keys are scoped to the account and stored for a year.

**Versions.** Every write increments its list's \`version\` and returns the version of its change. \`changes?since=\` lists what
happened since a version. Lists and items have an \`ETag\`; a write that could overwrite another user's change requires it in \`If-Match\`.

**Limits.** Each web server counts a token's requests separately and reports them in the \`RateLimit-*\` headers; over the limit, it returns 429 with \`Retry-After\`.
An account's writes are limited in the same way, across all its tokens and sessions.

**Problems** follow RFC 9457, in the language of \`Accept-Language\`, with a machine-readable \`code\`.`

/**
 * Serves the OpenAPI document, built from the schemas of the routes that are registered afterwards. Returns a function
 * that gives the document once the application is ready.
 */
export async function registerOpenApi(scope: FastifyInstance): Promise<() => object> {
  await scope.register(swagger, {
    openapi: {
      openapi: '3.1.0',
      info: {
        title: 'carrinho',
        version: '1',
        summary: 'Shopping lists',
        description: API_DESCRIPTION,
        license: { name: 'MIT', identifier: 'MIT' }
      },
      servers: [{ url: '/', description: 'The server of this document.' }],
      tags: [
        { name: 'account', description: 'The account that a token acts for.' },
        { name: 'lists', description: 'Lists of the account.' },
        { name: 'items', description: 'Items of a list.' },
        { name: 'files', description: 'Export and import of lists.' },
        { name: 'pictures', description: 'Pictures of items.' },
        { name: 'aisles', description: 'The aisles of a list, and their order in each shop.' },
        { name: 'shops', description: "The order of the account's shops, and of the items within each shop." },
        { name: 'members', description: 'The members of a list, and invitations to it.' },
        { name: 'notifications', description: 'Web Push, unless the operator has turned it off.' },
        { name: 'changes', description: 'The history of a list, and undo.' },
        { name: 'suggestions', description: "Suggestions from the account's past purchases." },
        { name: 'recipes', description: 'The recipes that a list keeps, and those on other sites.' }
      ],
      components: {
        securitySchemes: {
          token: { type: 'http', scheme: 'bearer', bearerFormat: 'carrinho_…', description: 'A personal token.' }
        }
      },
      security: [{ token: [] }]
    },
    hideUntagged: true,
    refResolver: { buildLocalReference: (json, _base, _fragment, i) => String(json.$id ?? `schema-${i}`) }
  })
  let cachedJson: string | undefined
  scope.get('/openapi.json', (_request, reply) => {
    cachedJson ??= JSON.stringify(scope.swagger())
    return reply.type('application/json; charset=utf-8').header('cache-control', 'public, no-cache').send(cachedJson)
  })
  return () => scope.swagger()
}
