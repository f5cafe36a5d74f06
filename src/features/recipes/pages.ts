import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { listLabel, requireExistingList } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getInputLanguage } from '../../http/request/language.ts'
import { formIdempotencyKey, rejectAction, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { presentThisWeek } from '../../http/response/this-week.ts'
import type { Language, MessageKey } from '../../i18n/index.ts'
import { cacheByLanguage } from '../../i18n/languages.ts'
import { hasRole } from '../../lists/access.ts'
import { type ChangeApplied, isSuccess } from '../../lists/changes/results.ts'
import type { HistoryService } from '../../lists/history/service.ts'
import { parseListVersion } from '../../lists/ids.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { computeRecipeDigest, findListedDishes } from '../../lists/recipes/keeping.ts'
import { recipeForm, validateRecipe } from '../../lists/recipes/schema.ts'
import type { KeptRecipeService } from '../../lists/recipes/service.ts'
import { MAX_METHOD_LENGTH } from '../../model/limits.ts'
import type { KeptRecipe } from '../../model/recipes/recipe.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { mapYielding } from '../../shared/event-loop.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { memoize } from '../../shared/memoize.ts'
import { readIngredients } from '../../text/recipes/ingredients.ts'

const PATH = '/receitas'
const MAX_SUMMARIZED_LINES = 10
const MAX_CACHED_SUMMARIES = 1000
const buttonForm: AnyFormDefinition = { fields: {}, hidden: ['operation', 'version'] }

type RecipeRoute = { Params: { recipe?: string }; Querystring: RawFormValues }

interface RecipePageDeps {
  keptRecipeService: KeptRecipeService
  historyService: HistoryService
  itemService: ItemService
}

const toFormValues = ({ title, url, servings, ingredients, method }: KeptRecipe): RawFormValues => ({
  title,
  url,
  servings,
  method,
  ingredients: ingredients.join('\n')
})

/** The names depend on the reader's language and on the release, so they are not stored. */
const getProductNamer = cacheByLanguage(language =>
  memoize(text => readIngredients(text.split('\n'), language).entries.map(({ name }) => name), MAX_CACHED_SUMMARIES)
)

/** Names the products of a recipe's first lines, without their amounts. */
function summarizeIngredients({ ingredients }: KeptRecipe, language: Language): string {
  const names = new Set(getProductNamer(language)(ingredients.slice(0, MAX_SUMMARIZED_LINES).join('\n')))
  return [...names, ...(ingredients.length > MAX_SUMMARIZED_LINES ? ['…'] : [])].join(', ')
}

/** Returns to the list of recipes with a message and an Undo. */
function confirm(reply: FastifyReply, result: ChangeApplied<{ recipe: KeptRecipe }>, key: MessageKey): unknown {
  const { status, version, recipe } = result
  const url = reply.request.list.base + PATH
  return sendRedirect(reply, {
    redirectTo: url,
    flash: { kind: 'success', key, params: { title: recipe.title }, undo: { path: `${url}/anular`, version } },
    json: { status, version, id: recipe.id }
  })
}

/** @param stored the recipe that the form edits. `isConflict` shows it beside what the user typed. */
const renderForm = (
  reply: FastifyReply,
  values: RawFormValues,
  formErrors: FormErrors,
  stored?: KeptRecipe,
  isConflict = false
) =>
  reply.page('recipes/edit', {
    ...formErrors,
    base: reply.request.list.base,
    stored: stored ?? null,
    isConflict,
    seen: (!isConflict && rawValue(values, 'seen')) || (stored ? computeRecipeDigest(stored) : ''),
    values: recipeForm.rawValues({ method: stored?.method, ...values }),
    maxMethodLength: MAX_METHOD_LENGTH,
    fields: recipeForm.fields,
    operation: generateRandomId()
  })

/** Registers the pages that list, create, edit and delete a list's recipes. ../items/recipes/ adds their ingredients. */
export function registerRecipePageRoutes(scope: FastifyInstance, deps: RecipePageDeps): void {
  const { keptRecipeService, historyService, itemService } = deps
  const buttonConfig = { form: buttonForm, page: scope.prefix + PATH }

  scope.get(PATH, async (request, reply) => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    if (!view) throw notFoundError()
    const recipes = await keptRecipeService.findAll(db, list)
    const listed = findListedDishes(recipes, view.items)
    const { week, others } = presentThisWeek(
      await keptRecipeService.findThisWeek(db, list, view),
      recipes,
      getInputLanguage(request)
    )
    const rows = await mapYielding(others, recipe => ({
      products: summarizeIngredients(recipe, getInputLanguage(request)),
      ...recipe
    }))
    return reply.page('recipes/index', {
      base: list.base,
      name: listLabel(request, view.list),
      mayWrite: hasRole(list.role, 'writer'),
      week,
      hasRecipes: recipes.length > 0,
      listedIds: listed.flatMap(({ id }) => id ?? []),
      otherDishes: listed.filter(({ id, title }) => id === undefined && !week.some(dish => dish.title === title)),
      version: view.list.version,
      operation: generateRandomId(),
      recipes: rows.sort((a, b) => a.title.localeCompare(b.title, list.language))
    })
  })

  async function showForm(request: FastifyRequest<RecipeRoute>, reply: FastifyReply) {
    await requireExistingList(request)
    const { db, list, params, query } = request
    const stored = await keptRecipeService.find(db, list, params.recipe)
    if (params.recipe !== undefined && !stored) throw notFoundError()
    // Input from before a login arrives in the query string.
    return renderForm(reply, { ...(stored && toFormValues(stored)), ...query }, NO_ERRORS, stored)
  }

  async function save(request: FastifyRequest<RecipeRoute>, reply: FastifyReply) {
    await requireExistingList(request)
    const { db, list } = request
    const { recipe: id } = request.params
    const fields = getFormBody(request)
    // What was typed for a recipe that has been deleted meanwhile is offered for a new one.
    const renderWith = (isConflict: boolean) => async (errors: FormErrors) =>
      renderForm(reply, fields, errors, await keptRecipeService.find(db, list, id), isConflict)
    const checked = validateRecipe(fields)
    if (!checked.ok)
      return sendRejection(reply, { status: 400, error: 'invalid', errors: checked.errors, page: renderWith(false) })
    const recipe = checked.value
    const key = formIdempotencyKey(fields, 'save recipe', computeRecipeDigest(recipe))
    const result = await (id === undefined
      ? keptRecipeService.add(db, list, recipe, key)
      : keptRecipeService.edit(db, list, { id, seen: rawValue(fields, 'seen') }, recipe, key))
    if (isSuccess(result)) return confirm(reply, result, 'recipes.saved')
    const page = renderWith(result.status === 'recipeChanged')
    return rejectForm(reply, result.status, { page, ...(result.status === 'recipeLinkTaken' && { field: 'url' }) })
  }

  for (const path of [`${PATH}/nova`, `${PATH}/:recipe/editar`]) {
    scope.get<RecipeRoute>(path, { config: { requiredRole: 'writer' } }, showForm)
    scope.post<RecipeRoute>(path, { compress: false, config: { form: recipeForm, page: scope.prefix + path } }, save)
  }

  scope.post<RecipeRoute>(`${PATH}/:recipe/apagar`, { config: buttonConfig }, async (request, reply) => {
    const { db, list } = request
    const { recipe: id = '' } = request.params
    const key = formIdempotencyKey(getFormBody(request), 'remove recipe', id)
    const result = await keptRecipeService.remove(db, list, id, key)
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo: list.base + PATH })
    return confirm(reply, result, 'recipes.deleted')
  })

  scope.post(`${PATH}/anular`, { config: { ...buttonConfig, readsHistory: true } }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const [version, redirectTo] = [parseListVersion(fields.version), list.base + PATH]
    if (version === undefined) throw badRequestError('bad_field')
    const result = await historyService.undo(db, list, version, formIdempotencyKey(fields, 'undo', version))
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
    const json = { status: result.status, version: result.version }
    return sendRedirect(reply, { redirectTo, flash: { kind: 'success', key: 'undo.done' }, json })
  })
}
