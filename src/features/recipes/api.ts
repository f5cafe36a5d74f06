import type { FastifyInstance } from 'fastify'
import Type, { type Static } from 'typebox'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import { toListIdAndVersionJson } from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { requestListStillExists } from '../../http/auth/list-access.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { validateRecipe } from '../../lists/recipes/schema.ts'
import type { KeptRecipeService } from '../../lists/recipes/service.ts'
import {
  MAX_INGREDIENT_LENGTH,
  MAX_INGREDIENTS,
  MAX_METHOD_LENGTH,
  MAX_RECIPE_LINK_LENGTH,
  MAX_SERVINGS
} from '../../model/limits.ts'
import type { KeptRecipe } from '../../model/recipes/recipe.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

const RECIPES_ROUTE = '/lists/:list/recipes'
const EXAMPLE = { title: 'Arroz doce', ingredients: ['200 g de arroz', '1 l de leite', '3 ovos'], servings: 4 }
const EXAMPLE_ID = '1a2b3c4d5e6f7a8b'

const title = Type.String({ minLength: 1, maxLength: MAX_TEXT_FIELD_LENGTH, description: 'Its name.' })
const ingredients = Type.Array(Type.String({ maxLength: MAX_INGREDIENT_LENGTH }), {
  minItems: 1,
  maxItems: MAX_INGREDIENTS,
  description: 'One line of text for each, with its amount for `servings`.'
})
const createServingsSchema = (description: string) =>
  Type.Unsafe<number | null>({ type: ['integer', 'null'], minimum: 1, maximum: MAX_SERVINGS, description })
const servings = createServingsSchema('The servings that the ingredients make; null if unknown.')
const url = Type.Unsafe<string | null>({
  type: ['string', 'null'],
  maxLength: MAX_RECIPE_LINK_LENGTH,
  description: 'Its HTTP or HTTPS link, which is not fetched; null for none.'
})
const method = Type.Optional(
  Type.String({ maxLength: MAX_METHOD_LENGTH, description: 'How it is made, as plain text. Absent if it has none.' })
)

const newRecipeSchema = Type.Object(
  { title, ingredients, method, servings: Type.Optional(servings), url: Type.Optional(url) },
  { $id: 'NewRecipe', additionalProperties: false, description: 'A recipe to keep.', examples: [EXAMPLE] }
)
const keptRecipeSchema = Type.Object(
  {
    id: Type.String({ description: 'The id of the recipe.' }),
    title,
    ingredients,
    method,
    servings,
    url,
    chosenServings: createServingsSchema('The servings that were chosen last time; null for its own.'),
    unchecked: Type.Array(Type.String(), { description: 'The ingredients that were left out last time.' }),
    version: Type.Optional(Type.Integer({ description: 'After a write, the change that kept the recipe.' }))
  },
  {
    $id: 'KeptRecipe',
    description: 'A recipe that a list keeps.',
    examples: [{ id: EXAMPLE_ID, ...EXAMPLE, url: null, chosenServings: 6, unchecked: ['3 ovos'] }]
  }
)
const keptRecipesSchema = Type.Object(
  { recipes: Type.Array(createSchemaRef('KeptRecipe'), { description: 'The one that was used last comes first.' }) },
  { $id: 'KeptRecipes', description: 'All recipes of a list.' }
)
const dishSchema = Type.Object({
  title: Type.String({ description: 'Its name.' }),
  recipeId: Type.Unsafe<string | null>({
    type: ['string', 'null'],
    description: 'The id of its recipe; null if the list does not keep it.'
  }),
  state: Type.Unsafe<string>({
    type: 'string',
    enum: ['toBuy', 'bought'],
    description: '`toBuy` while any of its items is not ticked.'
  })
})
const dishesSchema = Type.Object(
  { dishes: Type.Array(dishSchema, { description: 'The one that was added first comes first.' }) },
  {
    $id: 'Dishes',
    description: 'This week’s dishes.',
    examples: [{ dishes: [{ title: EXAMPLE.title, recipeId: EXAMPLE_ID, state: 'toBuy' }] }]
  }
)
const pathParamsSchema = Type.Object({
  id: Type.String({ description: 'The id of a recipe.', examples: [EXAMPLE_ID] })
})

const toJson = (recipe: KeptRecipe) => ({ ...recipe, url: recipe.url || null })

export function registerKeptRecipeApiRoutes(
  api: FastifyInstance,
  { keptRecipeService, itemService }: { keptRecipeService: KeptRecipeService; itemService: ItemService }
): void {
  for (const schema of [newRecipeSchema, keptRecipeSchema, keptRecipesSchema, dishesSchema]) api.addSchema(schema)
  const operations = createOperationGroup(api, 'recipes')

  operations.get(
    RECIPES_ROUTE,
    {
      operationId: 'listRecipes',
      summary: 'The recipes that a list keeps',
      success: { description: 'The recipes.', body: createSchemaRef('KeptRecipes') }
    },
    async request => {
      if (!(await requestListStillExists(request))) throw new ApiProblem('not_found')
      return { recipes: (await keptRecipeService.findAll(request.db, request.list)).map(toJson) }
    }
  )

  operations.get(
    '/lists/:list/dishes',
    {
      operationId: 'listDishes',
      summary: 'This week’s dishes',
      description:
        'The dishes that are on the list, or were bought in the last seven days, unless they were cooked or taken off.',
      success: { description: 'The dishes.', body: createSchemaRef('Dishes') }
    },
    async ({ db, list }) => {
      const view = await itemService.findListView(db, list)
      if (!view) throw new ApiProblem('not_found')
      const week = await keptRecipeService.findThisWeek(db, list, view)
      return { dishes: week.map(({ title, recipe, state }) => ({ title, recipeId: recipe?.id ?? null, state })) }
    }
  )

  operations.post<{ Body: Static<typeof newRecipeSchema> }>(
    RECIPES_ROUTE,
    {
      operationId: 'keepRecipe',
      summary: 'Keep a recipe',
      description: 'It adds no items. If the list has exactly this recipe already, the response is that one.',
      body: createSchemaRef('NewRecipe'),
      success: { status: 201, description: 'The recipe.', body: createSchemaRef('KeptRecipe') }
    },
    async (request, reply) => {
      const checked = validateRecipe(request.body)
      if (!checked.ok) {
        const problems = Object.entries(checked.errors).flatMap(([field, error]) =>
          error ? ({ field, in: 'body', pointer: `/${field}`, error } as const) : []
        )
        throw createInvalidFieldsProblem(...problems)
      }
      const result = await keptRecipeService.add(request.db, request.list, checked.value, getIdempotencyKey(request))
      if (!isSuccess(result)) throw problemForReason(result.status)
      setHeaderIfReplayed(reply, result.status)
      return reply.status(201).send({ ...toJson(result.recipe), version: result.version })
    }
  )

  operations.delete<{ Params: Static<typeof pathParamsSchema> }>(
    `${RECIPES_ROUTE}/:id`,
    {
      operationId: 'removeRecipe',
      summary: 'Delete a recipe, whose items stay on the list',
      params: pathParamsSchema,
      success: { description: 'The change, which can be undone.', body: createSchemaRef('Change') }
    },
    async (request, reply) => {
      const { db, list, params } = request
      const result = await keptRecipeService.remove(db, list, params.id, getIdempotencyKey(request))
      if (!isSuccess(result)) throw problemForReason(result.status)
      setHeaderIfReplayed(reply, result.status)
      return toListIdAndVersionJson(result)
    }
  )
}
