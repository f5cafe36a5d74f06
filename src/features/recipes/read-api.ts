import type { FastifyInstance } from 'fastify'
import Type, { type Static } from 'typebox'
import { getApiCaller } from '../../http/api/bearer.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem } from '../../http/api/problem.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { createDisconnectSignal } from '../../http/request/disconnect-signal.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { MAX_INGREDIENT_LENGTH, MAX_INGREDIENTS } from '../../model/limits.ts'
import { MAX_INGREDIENTS_KB, MAX_PAGE_MB } from '../../recipe-links/recipe.ts'
import type { RecipeService } from '../../recipe-links/service.ts'

// It has no example, because clients and tests that send the examples would make the server contact that site.
const bodySchema = Type.Object(
  { url: Type.String({ description: 'The HTTP or HTTPS URL of a public page.' }) },
  { additionalProperties: false }
)

const recipeSchema = Type.Object(
  {
    title: Type.String({ description: 'The name of the recipe, or else the title of its page. It may be empty.' }),
    ingredients: Type.Array(Type.String(), { description: 'One line of plain text for each, in the page’s order.' }),
    servings: Type.Union([Type.Integer(), Type.Null()], {
      description: 'The servings or pieces that it makes; of a range, the lower end. Null if the page gives no count.'
    })
  },
  {
    $id: 'Recipe',
    description: 'A recipe that was read from a page.',
    examples: [{ title: 'Arroz doce', ingredients: ['200 g de arroz', '1 l de leite', '3 ovos'], servings: 4 }]
  }
)

const customErrors = {
  400: {
    description:
      'The request is invalid, its URL is invalid (`invalid_link`), or the URL or a redirect leads to a place that is not allowed (`link_not_allowed`).'
  },
  422: {
    description: `The page has no recipe (\`no_recipe\`), or one with more than ${MAX_INGREDIENTS} ingredients, ${MAX_INGREDIENT_LENGTH} characters in one or ${MAX_INGREDIENTS_KB} KiB in all (\`recipe_too_long\`).`
  },
  429: {
    description: 'This token made too many requests, or its account read too many links in an hour (`recipe_limit`).',
    headers: { 'Retry-After': { type: 'integer', description: 'Seconds to wait.' } }
  },
  502: {
    description: `The site refused the request, has no such page, failed, or sent more than ${MAX_PAGE_MB} MB; \`code\` says which.`
  },
  504: {
    description:
      'The site did not respond in time (`site_timeout`), or only another web server can reach the database (`database_elsewhere`).'
  }
}

export function registerRecipeReadApiRoute(
  api: FastifyInstance,
  { recipeService }: { recipeService: RecipeService }
): void {
  api.addSchema(recipeSchema)
  const operations = createOperationGroup(api, 'recipes')
  operations.post<{ Body: Static<typeof bodySchema> }>(
    '/recipes/read',
    {
      operationId: 'readRecipe',
      summary: 'Read a recipe from a link',
      description:
        'The server fetches the page. It stores nothing, and so needs no Idempotency-Key. To put the ingredients on a list, send them as the `text` of an addition.',
      config: { ignoresIdempotencyKey: true },
      body: bodySchema,
      success: { description: 'The recipe.', body: createSchemaRef('Recipe') },
      customErrors
    },
    async (request, reply) => {
      const result = await recipeService.read(
        request.db,
        getApiCaller(request).account.id,
        request.body.url,
        createDisconnectSignal(reply),
        request.headers['accept-language']
      )
      if (result.status === 'done') return result.recipe
      if (result.status !== 'tooManyRecipes') throw problemForReason(result.status)
      throw new ApiProblem('recipe_limit', { headers: { 'retry-after': String(result.retryAfterSeconds) } })
    }
  )
}
